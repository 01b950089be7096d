---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Gives the real role variables that its argument spec refuses, which it does before its first task.
- name: Run the role keepalived with invalid variables
  hosts: all
  connection: local
  gather_facts: false
  tasks:
    - name: Run the role and catch its refusal
      block:
        - name: Include the role
          ansible.builtin.include_role:
            name: steadfast.ha.keepalived
      rescue:
        - name: Record the failed task and its message
          ansible.builtin.copy:
            dest: "{{ out }}/{{ inventory_hostname }}"
            content: "{{ {'task': ansible_failed_task.name, 'message': ansible_failed_result.msg} | to_json }}"
            mode: "0600"
