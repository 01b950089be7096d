---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Takes a node out of a cluster: moves everything off it, stops it for good, lets the others forget it.
#   ansible-playbook steadfast.ha.pacemaker_remove_node -e node=db3
# Then take it out of the inventory group: as long as it is there, the next run of the role would have it join again. A node that is down is
# forgotten all the same, once the cluster knows it for certain, by fencing.
- name: Go on without a node
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('pacemaker') }}:!{{ node | default('localhost') }}"
    pacemaker_members: "{{ query('ansible.builtin.inventory_hostnames', __target) }}"
    pacemaker_removed_member: "{{ node }}"
  vars_files: [vars/target.yml]
  become: true
  pre_tasks:
    - name: Refuse without a target
      ansible.builtin.assert:
        that: node | default('') in groups['all']
        fail_msg: Say which node leaves, -e node=NAME. NAME has to be a host of the inventory.
        quiet: true
  roles:
    - role: steadfast.ha.node
      vars:
        node_members: "{{ pacemaker_members }}"
    - role: steadfast.ha.pacemaker
