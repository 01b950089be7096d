---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Moves a resource, or the group that it belongs to, to a node:
#   ansible-playbook steadfast.ha.pacemaker_move -e resource=web -e node=db2
# The constraint that moves it is removed afterwards.
- name: Move a resource
  # With an unknown name, Ansible would skip the play and report success.
  hosts: "{{ node if node is defined and query('ansible.builtin.inventory_hostnames', node) else 'localhost' }}"
  become: true
  gather_facts: false
  tasks:
    - name: Run the Pacemaker operation, and check the health of the cluster
      ansible.builtin.import_tasks: tasks/pacemaker_operate.yml
      vars:
        operation: move
