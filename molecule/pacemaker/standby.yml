---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A planned move, as an operator does it before work on a node.

- name: Find the node that serves
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.pacemaker_info:
      register: standby_state

    - name: Put the serving node into a group of its own
      ansible.builtin.group_by:
        key: "{{ 'scenario_serving' if inventory_hostname in standby_state.resources['web-vip'].nodes else 'scenario_waiting' }}"
      changed_when: false

- name: Watch the standby
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: standby

- name: Put the node on standby
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_drain
  vars:
    ha_node: "{{ groups.scenario_serving[0] }}"

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: standby
    watch_title: Standby of the serving node
    watch_text: Everything moves off the node
    # a stop and a start
    watch_budgets: "{{ drill_allowed.moved }}"

- name: Watch the end of the standby
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: unstandby

- name: End the standby
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_undrain
  vars:
    ha_node: "{{ groups.scenario_serving[0] }}"

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: unstandby
    watch_title: End of the standby
    watch_text: The node may run resources again, and what has moved stays where it is
    watch_budgets: "{{ drill_allowed.untouched }}"
