---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Removes the constraints that moves and bans of a resource have left, also those of pcs and crm_resource:
#   ansible-playbook steadfast.ha.pacemaker_clear -e ha_resource=web
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'pacemaker') }}"
    __target_is_single: true

- name: Remove the location constraints that moves of a resource have left
  hosts: *hosts
  become: true
  gather_facts: true
  tasks:
    - name: Run the Pacemaker operation, and check the health of the cluster
      ansible.builtin.import_tasks: tasks/pacemaker_operate.yml
      vars:
        operation: clear
        operation_names: [ha_resource]
