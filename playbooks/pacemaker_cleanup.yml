---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Cleans up failed actions, so that the cluster tries again:
#   ansible-playbook steadfast.ha.pacemaker_cleanup [-e ha_resource=web] [-e ha_node=db2]
- name: Check the inventory
  ansible.builtin.import_playbook: plays/check_hosts.yml
  vars:
    __target: &hosts "{{ query('steadfast.ha.cluster_hosts', 'pacemaker') }}"
    __target_is_single: true

- name: Clean up failed actions
  hosts: *hosts
  become: true
  gather_facts: true
  tasks:
    - name: Run the Pacemaker operation, and check the health of the cluster
      ansible.builtin.import_tasks: tasks/pacemaker_operate.yml
      vars:
        operation: cleanup
        operation_names: [ha_resource]
