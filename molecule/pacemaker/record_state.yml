---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Saves the cluster state that each node sees, for the tests. Variable: record_name.
- name: "Record the state: {{ record_name | default('') }}"
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.pacemaker_info:
      register: record_state

    - name: Record the states of all nodes
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_data: "{{ ansible_play_hosts_all | map('extract', hostvars, 'record_state') | list }}"
