---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Asks every member and fails unless all are active, agree on one holder per group and run the same configuration.
- name: Hosts to check
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Fail if the target group has no hosts
      ansible.builtin.include_tasks: tasks/hosts_to_check.yml
      vars:
        hosts_to_check: "{{ target | default('heartbeat') }}"

- name: Health of the heartbeat cluster
  hosts: "{{ target | default('heartbeat') }}"
  become: true
  gather_facts: false
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.heartbeat
        tasks_from: verify
