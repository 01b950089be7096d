---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Removes the constraints that moves and bans of a resource have left, also those of pcs and crm_resource:
#   ansible-playbook steadfast.ha.pacemaker_clear -e ha_resource=web
- name: Remove the location constraints that moves of a resource have left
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
        operation: clear
