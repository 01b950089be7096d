---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Move the service to the node that will be renamed
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_move
  vars: {ha_resource: web, ha_node: node2}

- name: Rename a host in the inventory, and back
  ansible.builtin.import_playbook: steps.yml
  vars:
    watch_id: renamed
    watch_title: The serving host is renamed
    renamed: "{{ scenario_proof }}/renamed.yml"
    steps:
      - name: Tie the service to its node by hand
        at: node2
        shell: pcs constraint location add by-hand web node2 50
      - name: Rename the host in the inventory
        shell: umask 077; sed -E 's/^( *"?)node2("?:)/\1node2new\2/' {{ scenario_inventory }} > {{ renamed }}
      - name: Rename the node
        inventory: "{{ renamed }}"
        prints: name of node 2 is node2, will be node2new.*node2new holds web-vip
      - name: Check that the constraint has followed
        at: node1
        shell: cibadmin --query --xpath '//rsc_location[@node="node2new"]'; if crm_node --list | grep -w node2; then exit 1; fi
      - name: Give the machine that name, too
        inventory: "{{ renamed }}"
        with: {node_manage_hostname: true}
        prints: "Nothing to do.*Not declared, and left alone: .*by-hand"
      - name: Rename node and machine back
        with: {node_manage_hostname: true, pacemaker_absent: [by-hand]}
        prints: node2 holds web-vip
