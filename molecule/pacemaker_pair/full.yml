---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The parts that `make test` leaves out. The last part renames the resources, so nothing after it may use the old names.

- name: Go back to the role's template
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Stop, change, remove and add the quorum device
  ansible.builtin.import_playbook: quorum_device.yml

- name: Inject the common faults into a pair without a quorum device
  ansible.builtin.import_playbook: common_faults.yml

- name: Lose the only link
  ansible.builtin.import_playbook: one_link.yml

- name: Rename a host
  ansible.builtin.import_playbook: ../pacemaker/renamed.yml

- name: Export storage that both nodes reach
  ansible.builtin.import_playbook: nfs.yml

- name: Migrate a heartbeat pair to Pacemaker
  ansible.builtin.import_playbook: migration.yml
