---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The parts that `make test` leaves out. Each part restores the group at its end.

- name: Try invalid variables
  ansible.builtin.import_playbook: refusals.yml

- name: Validate virtual servers
  ansible.builtin.import_playbook: lvs.yml

- name: Make a change that needs a restart
  ansible.builtin.import_playbook: restart.yml

- name: Drain the master, and end the drain
  ansible.builtin.import_playbook: drain.yml

- name: Track a check with a weight
  ansible.builtin.import_playbook: weight.yml

- name: Break the service for clients
  ansible.builtin.import_playbook: clients.yml

- name: Run the playbooks after manual changes
  ansible.builtin.import_playbook: operators.yml

- name: Take over a node that was set up by hand
  ansible.builtin.import_playbook: by_hand.yml

- name: Run the group with ufw and firewalld
  ansible.builtin.import_playbook: firewalls.yml

- name: Make a change that all nodes must load at the same time
  ansible.builtin.import_playbook: synchronized_reload.yml

- name: Drill the VIP of HAProxy
  ansible.builtin.import_playbook: balancer.yml

- name: Run the game day
  ansible.builtin.import_playbook: ../lab/gameday.yml

- name: Run the playbook again
  ansible.builtin.import_playbook: again.yml
  vars: {rerun_id: gameday_rerun}
