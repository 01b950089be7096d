---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A planned move, as an operator does it before work on a node.

- name: Record the state before the drain
  ansible.builtin.import_playbook: record.yml
  vars: {record_name: before_drain}

- name: Find the master
  hosts: keepalived
  gather_facts: false
  tasks:
    - name: Put the master into a group of its own
      ansible.builtin.group_by:
        key: "{{ 'scenario_master' if 'web' in scenario_state.held_here else 'scenario_backup' }}"
      changed_when: false

- name: Watch the drain
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: drain

- name: Drain the master
  ansible.builtin.import_playbook: steadfast.ha.keepalived_drain
  vars:
    ha_node: "{{ groups.scenario_master[0] }}"

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: drain
    watch_title: Drain of the master
    watch_text: The maintenance file made the master give up its addresses
    watch_budgets:
      "*": "{{ drill_room | float * drill_promised.web.clean_stop }}"
      page: {outage_ms: "{{ drill_room | float * drill_promised.web.clean_stop }}", moves: 1}

- name: Record the state after the drain
  ansible.builtin.import_playbook: record.yml
  vars: {record_name: drained}

- name: Watch the end of the drain
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: undrain

- name: Undrain the node
  ansible.builtin.import_playbook: steadfast.ha.keepalived_undrain
  vars:
    ha_node: "{{ groups.scenario_master[0] }}"

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: undrain
    watch_title: End of the drain
    watch_text: The maintenance file is gone, the node is a backup
    watch_budgets: {"*": 150, page: {outage_ms: 150, moves: 0, blind_ms: 500}}
