---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Day-two operations: maintenance mode, and the removal, return and replacement of a node.

- name: Move the service to the first node
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_move
  vars: {ha_resource: web, ha_node: node1}

- name: Watch nodes come and go
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: members

- name: Enable maintenance mode
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_maintenance

- name: Record the state in maintenance mode
  ansible.builtin.import_playbook: record_state.yml
  vars: {record_name: maintenance}

- name: Simulate an interrupted run
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Set maintenance mode with the id that the role uses
      ansible.builtin.command:
        argv: [crm_attribute, --type=crm_config, --name=maintenance-mode, --id=steadfast-maintenance-mode, --update=true]
      changed_when: true

- name: Enable maintenance mode again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_maintenance

- name: Check that maintenance mode now belongs to the operator
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Fail if the id of the role is still set
      ansible.builtin.command:
        argv: [crm_attribute, --type=crm_config, --name=maintenance-mode, --id=steadfast-maintenance-mode, --query, --quiet, --default=unset]
      register: members_mark
      changed_when: false
      failed_when: members_mark.stdout != 'unset'

    - name: Read the cluster state
      steadfast.ha.pacemaker_info:
      register: members_state
      failed_when: not members_state.maintenance_mode

- name: Disable maintenance mode
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_maintenance
  vars: {maintenance: false}

- name: Remove node3
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: {target: "node1,node2", pacemaker_members: [node1, node2], pacemaker_removed_members: [node3]}

- name: Record the state without node3
  hosts: pacemaker:!node3
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.pacemaker_info:
        expected_nodes: [node1, node2]
        wait: 60
      register: members_remaining

    - name: Record the states of the remaining nodes
      ansible.builtin.include_tasks: ../lab/tasks/record.yml
      vars:
        record_name: node_removed
        record_data: "{{ ansible_play_hosts_all | map('extract', hostvars, 'members_remaining') | list }}"

- name: Add node3 again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Simulate the permanent loss of node3
  hosts: node3
  gather_facts: false
  tasks:
    - name: Stop the cluster daemons
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: stopped
      loop: [pacemaker.service, corosync.service, pcsd.service]

    # A new machine may have the packages, but has no cluster files.
    - name: Delete the cluster files
      ansible.builtin.shell:
        cmd: rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /var/lib/pacemaker/cib/* /var/lib/pcsd/*
      changed_when: true

- name: Replace node3
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: members
    watch_title: A node is removed, added and replaced
    watch_text: Maintenance and its end; a node was removed, added again, lost and replaced
    watch_budgets: "{{ drill_allowed.untouched }}"
