---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Saves the state of each node for the tests. Variable: record_name.
- name: "Record the state: {{ record_name | default('') }}"
  hosts: keepalived
  gather_facts: false
  tasks:
    - name: Read the state of keepalived
      steadfast.ha.keepalived_info:
      register: scenario_state

    - name: Save the states
      ansible.builtin.import_tasks: ../lab/tasks/record.yml
      vars:
        record_data: "{{ dict(ansible_play_hosts | zip(ansible_play_hosts | map('extract', hostvars, 'scenario_state'))) }}"
