---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Makes a former primary a standby of the present one. A drill calls it, and starts Pacemaker afterwards. By hand:
#
#   ansible-playbook -i inventory.yml rebuild.yml -e lost_node=db1
#   ansible-playbook -i inventory.yml steadfast.ha.pacemaker
- name: Rebuild a node
  hosts: "{{ lost_node | default('all') }}"
  become: true
  gather_facts: false
  tasks:
    - name: Check that one node is named
      ansible.builtin.assert:
        that: lost_node | default('') in groups.pacemaker
        fail_msg: "Name the node that needs a rebuild: -e lost_node=HOST"
        quiet: true

    - name: Check that Pacemaker is stopped there
      ansible.builtin.command: pgrep --exact pacemakerd
      register: daemon
      changed_when: false
      failed_when: daemon.rc != 1

    - name: Copy the database
      ansible.builtin.import_tasks: tasks/copy_database.yml
      vars:
        primary: "{{ database_vip }}"
