---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Moves everything off a node, or lets it run resources again:
#   ansible-playbook steadfast.ha.pacemaker_standby -e node=db2
#   ansible-playbook steadfast.ha.pacemaker_standby -e node=db2 -e standby=false
- name: Switch the standby of a node
  # With an unknown name, Ansible would skip the play and report success.
  hosts: "{{ node if node is defined and query('ansible.builtin.inventory_hostnames', node) else 'localhost' }}"
  become: true
  gather_facts: false
  tasks:
    - name: Run the Pacemaker operation, and check the health of the cluster
      ansible.builtin.import_tasks: tasks/pacemaker_operate.yml
      vars:
        operation: "{{ standby | default(true) | bool | ternary('standby', 'unstandby') }}"
