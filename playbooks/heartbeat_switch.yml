---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Hands all groups, or one (-e group=KEY), to a node: ansible-playbook steadfast.ha.heartbeat_switch -e node=web2
- name: Planned move
  # With an unknown name, Ansible would skip the play and report success.
  hosts: "{{ node if node is defined and query('ansible.builtin.inventory_hostnames', node) else 'localhost' }}"
  become: true
  gather_facts: false
  tasks:
    - name: Fail unless the variable 'node' names one host
      steadfast.ha.cluster_stop:
        msg: Name the new holder with -e node=NAME. NAME has to be a host of the inventory.
      when: node is not defined or query('ansible.builtin.inventory_hostnames', node) | length == 0

    - name: Move the groups to the target node
      steadfast.ha.heartbeat_switch:
        node: "{{ hostvars[node].heartbeat_node_name | default(node) }}"
        group: "{{ group | default('all') }}"
      register: moved
      failed_when: false  # The next task prints the reason once.

    - name: Fail if the groups did not move
      steadfast.ha.cluster_stop:
        msg: "{{ moved.msg }}"
      when: moved.after is not defined

    - name: Show the holder of each group
      ansible.builtin.debug:
        msg: "{{ moved.after }}"
