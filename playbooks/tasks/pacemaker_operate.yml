---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Variable: operation, an action of the module pacemaker_node. It is also done in a cluster that is not healthy.

- name: Validate the variable node
  ansible.builtin.assert:
    that:
      - node is defined or operation not in ['move', 'standby', 'unstandby']
      - node is not defined or query('ansible.builtin.inventory_hostnames', node) | length == 1
    fail_msg: Name one node with -e node=NAME. NAME has to be a host of the inventory.
    quiet: true

- name: Read the state of the node
  steadfast.ha.pacemaker_info:
  register: operation_state

# The first node does it. The others find it done.
- name: Ask the cluster for {{ operation }}
  steadfast.ha.pacemaker_node:
    action: "{{ operation }}"
    resource: "{{ resource | default('') }}"
    node: "{{ (hostvars[operation_host].pacemaker_node_name | default(operation_host)) if node is defined else '' }}"
    wait_timeout: "{{ pacemaker_operation_timeout | default(omit) }}"
  vars:
    operation_host: "{{ query('ansible.builtin.inventory_hostnames', node) | first }}"
  throttle: 1
  when: operation_state.running

- name: Check the health of the cluster
  ansible.builtin.import_tasks: pacemaker_health.yml
