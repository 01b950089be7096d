---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Starts or ends maintenance mode, for the whole cluster or for one node:
#   ansible-playbook steadfast.ha.pacemaker_maintenance
#   ansible-playbook steadfast.ha.pacemaker_maintenance -e ha_node=db2
#   ansible-playbook steadfast.ha.pacemaker_maintenance -e maintenance=false
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'pacemaker') }}"
    __target_is_single: true

- name: Switch maintenance mode
  hosts: *hosts
  become: true
  gather_facts: true
  tasks:
    - name: Run the Pacemaker operation, and check the health of the cluster
      ansible.builtin.import_tasks: tasks/pacemaker_operate.yml
      vars:
        operation: "{{ __playbook.variables.maintenance | default(true) | ternary('maintenance', 'unmaintenance') }}"
        operation_names: [maintenance]
