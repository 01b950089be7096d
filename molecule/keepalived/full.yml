---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What make test leaves out. Each part leaves the group as it found it.

- name: Ask for what can't work
  ansible.builtin.import_playbook: refusals.yml

- name: Ask for virtual servers
  ansible.builtin.import_playbook: lvs.yml

- name: Change what needs a restart
  ansible.builtin.import_playbook: restart.yml

- name: Drain the master and end that
  ansible.builtin.import_playbook: drain.yml

- name: Track a check with a weight
  ansible.builtin.import_playbook: weight.yml

- name: Keep clients from being served
  ansible.builtin.import_playbook: clients.yml

- name: Work beside an operator
  ansible.builtin.import_playbook: operators.yml

- name: Take over a node that somebody has set up by hand
  ansible.builtin.import_playbook: by_hand.yml

- name: Have ufw and firewalld beside it
  ansible.builtin.import_playbook: firewalls.yml

- name: Change what all nodes have to agree on
  ansible.builtin.import_playbook: synchronized_reload.yml

- name: Break what is behind HAProxy's address
  ansible.builtin.import_playbook: balancer.yml

- name: Run the game day
  ansible.builtin.import_playbook: ../lab/gameday.yml

- name: Run the playbook again
  ansible.builtin.import_playbook: again.yml
