---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Starts or ends maintenance mode, for the whole cluster or for one node:
#   ansible-playbook steadfast.ha.pacemaker_maintenance
#   ansible-playbook steadfast.ha.pacemaker_maintenance -e ha_node=db2
#   ansible-playbook steadfast.ha.pacemaker_maintenance -e maintenance=false
- name: Switch maintenance mode
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('pacemaker') }}"
  vars_files: [vars/target.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Run the Pacemaker operation, and check the health of the cluster
      ansible.builtin.import_tasks: tasks/pacemaker_operate.yml
      vars:
        operation: "{{ maintenance | default(true) | bool | ternary('maintenance', 'unmaintenance') }}"
