---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The parts that `make test` leaves out. Each part restores the cluster at its end.

- name: Try invalid resources, and each scope with an undeclared resource
  ansible.builtin.import_playbook: scopes.yml

- name: Declare one CIB object of each kind
  ansible.builtin.import_playbook: everything.yml

- name: Change the CIB while another writer does
  ansible.builtin.import_playbook: race.yml

- name: Put the serving node on standby and back
  ansible.builtin.import_playbook: standby.yml

- name: Renew the key
  ansible.builtin.import_playbook: rotate.yml

- name: Change settings that must be equal on all nodes
  ansible.builtin.import_playbook: together.yml

- name: Make a change that restarts Pacemaker
  ansible.builtin.import_playbook: environment.yml

- name: Upgrade the packages
  ansible.builtin.import_playbook: upgrade.yml

- name: Remove, add and replace a node
  ansible.builtin.import_playbook: members.yml

- name: Rename a host
  ansible.builtin.import_playbook: renamed.yml

- name: Change addresses and links
  ansible.builtin.import_playbook: addresses.yml

- name: Add machines with leftovers
  ansible.builtin.import_playbook: leftovers.yml

- name: Run the playbooks after manual changes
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

- name: Run the playbook again with that timer
  ansible.builtin.import_playbook: again.yml
  vars:
    scenario_totem: {token: 1500, token_coefficient: 500, token_retransmits_before_loss_const: 8}
