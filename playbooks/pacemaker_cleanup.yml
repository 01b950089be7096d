---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Cleans up failed actions, so that the cluster tries again:
#   ansible-playbook steadfast.ha.pacemaker_cleanup [-e ha_resource=web] [-e ha_node=db2]
- name: Clean up failed actions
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
        operation: cleanup
