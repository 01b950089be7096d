---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Prints network, time source and offset, and disks of each node: -e target=GROUP. Fails unless all prerequisites of the role node work.
- name: Hosts to check
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Fail if the target group has no hosts
      ansible.builtin.include_tasks: tasks/hosts_to_check.yml
      vars:
        hosts_to_check: "{{ target | default('node') }}"

- name: Health of the nodes
  hosts: "{{ target | default('node') }}"
  become: true
  gather_facts: false
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.node
        tasks_from: verify
