---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Asks every member and fails unless the cluster is quorate, all nodes are online, everything runs where it may, and a fence device runs.
- name: Hosts to check
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Fail if the target group has no hosts
      ansible.builtin.include_tasks: tasks/hosts_to_check.yml
      vars:
        hosts_to_check: "{{ target | default('pacemaker') }}"

- name: Health of the pacemaker cluster
  hosts: "{{ target | default('pacemaker') }}"
  become: true
  gather_facts: false
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.pacemaker
        tasks_from: verify
