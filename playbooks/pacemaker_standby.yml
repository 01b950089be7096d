---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Moves everything off a node, or lets it run resources again:
#   ansible-playbook steadfast.ha.pacemaker_standby -e node=db2
#   ansible-playbook steadfast.ha.pacemaker_standby -e node=db2 -e standby=false
- name: Standby of one node
  # With an unknown name, Ansible would skip the play and report success.
  hosts: "{{ node if node is defined and query('ansible.builtin.inventory_hostnames', node) else 'localhost' }}"
  become: true
  gather_facts: false
  tasks:
    - name: Refuse without a target
      ansible.builtin.assert:
        that:
          - node is defined and query('ansible.builtin.inventory_hostnames', node) | length > 0
          - ansible_play_hosts_all | length == 1
        fail_msg: Say which one node is meant, -e node=NAME. NAME has to be a host of the inventory.
        quiet: true

    - name: Ask for it
      steadfast.ha.pacemaker_node:
        action: "{{ standby | default(true) | bool | ternary('standby', 'unstandby') }}"
        node: "{{ pacemaker_node_name | default(inventory_hostname) }}"
