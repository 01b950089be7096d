---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What make test leaves out. It ends with other resources than it began with, so nothing that asks for these may follow.

- name: Go back to the role's template
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Lose the third party
  ansible.builtin.import_playbook: third_party.yml

- name: Leave alone what an operator has stopped
  ansible.builtin.import_playbook: stopped_helpers.yml

- name: Give the third party more time
  ansible.builtin.import_playbook: device.yml

- name: Do without the third party for a while
  ansible.builtin.import_playbook: without_device.yml

- name: Play the common faults on a pair without the third party
  ansible.builtin.import_playbook: common_faults.yml

- name: Lose the only link
  ansible.builtin.import_playbook: one_link.yml

- name: Rename a host
  ansible.builtin.import_playbook: ../pacemaker/renamed.yml

- name: Export storage that both nodes reach
  ansible.builtin.import_playbook: nfs.yml

- name: Go the way up from a heartbeat pair
  ansible.builtin.import_playbook: migration.yml
