---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# What make test leaves out. Each part leaves the cluster as it found it.

- name: Ask for what can't be, and for what somebody made by hand
  ansible.builtin.import_playbook: scopes.yml

- name: Bring one of each thing that there may be
  ansible.builtin.import_playbook: everything.yml

- name: Change it while somebody else does
  ansible.builtin.import_playbook: race.yml

- name: Put the serving node on standby and back
  ansible.builtin.import_playbook: standby.yml

- name: Renew the key
  ansible.builtin.import_playbook: rotate.yml

- name: Change what all have to share
  ansible.builtin.import_playbook: together.yml

- name: Change what restarts pacemaker, one node at a time
  ansible.builtin.import_playbook: environment.yml

- name: Bring newer packages
  ansible.builtin.import_playbook: upgrade.yml

- name: Work on nodes
  ansible.builtin.import_playbook: members.yml

- name: Rename a host
  ansible.builtin.import_playbook: renamed.yml

- name: Change addresses and links
  ansible.builtin.import_playbook: addresses.yml

- name: Add machines with leftovers
  ansible.builtin.import_playbook: leftovers.yml

- name: Work beside an operator
  ansible.builtin.import_playbook: operators.yml

- name: Leave alone what an operator has stopped
  ansible.builtin.import_playbook: stopped.yml

- name: Let members log in on each other
  ansible.builtin.import_playbook: trust.yml

- name: Kill the service until it moves
  ansible.builtin.import_playbook: threshold.yml

- name: Kill each daemon
  ansible.builtin.import_playbook: daemons.yml

- name: Run the game day
  ansible.builtin.import_playbook: ../lab/gameday.yml

- name: Change a timer
  ansible.builtin.import_playbook: reload.yml

- name: Run the playbook with that again
  ansible.builtin.import_playbook: again.yml
  vars:
    scenario_totem: {token: 1500, token_coefficient: 500, token_retransmits_before_loss_const: 8}
