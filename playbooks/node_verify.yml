---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Prints network, time source and offset, and disks of each node: -e target=GROUP. Fails unless all prerequisites of the role node work.
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ target | default('node') }}"

- name: Health of the nodes
  hosts: *hosts
  become: true
  gather_facts: true
  tasks:
    - name: Run the health checks
      ansible.builtin.include_role:
        name: steadfast.ha.node
        tasks_from: verify
