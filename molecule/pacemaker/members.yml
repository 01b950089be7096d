---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Work on nodes, as playbooks of day two do it: a planned move, maintenance, a node that goes, comes, and is replaced.

- name: Watch a planned move
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: move

- name: Move the service to the first node
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_move
  vars: {resource: web, node: node1}

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: move
    watch_title: A planned move
    watch_text: The service was asked to go to node1
    # a stop and a start; none if it is there already
    watch_budgets: "{{ drill_allowed.moved }}"

- name: Watch nodes come and go
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: members

- name: Leave resources alone
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_maintenance

- name: See that it does
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Ask
      steadfast.ha.pacemaker_info:
      register: members_held

    - name: Fail unless the cluster is in maintenance
      ansible.builtin.assert:
        that: members_held.maintenance_mode and not members_held.resources['web-server'].managed
        quiet: true

- name: Have it as a run that was interrupted leaves it
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Leave the mark of a run
      ansible.builtin.command:
        argv: [crm_attribute, --type=crm_config, --name=maintenance-mode, --id=steadfast-maintenance-mode, --update=true]
      changed_when: true

- name: Ask for it once more
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_maintenance

- name: See that it is the operator's now
  hosts: pacemaker[0]
  gather_facts: false
  tasks:
    - name: Look for the mark of a run
      ansible.builtin.command:
        argv: [crm_attribute, --type=crm_config, --name=maintenance-mode, --id=steadfast-maintenance-mode, --query, --quiet, --default=unset]
      register: members_mark
      changed_when: false
      failed_when: members_mark.stdout != 'unset'

    - name: Ask the cluster
      steadfast.ha.pacemaker_info:
      register: members_held
      failed_when: not members_held.maintenance_mode

- name: End it
  ansible.builtin.import_playbook: steadfast.ha.pacemaker_maintenance
  vars: {maintenance: false}

- name: Take a node out
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: {target: "node1,node2", pacemaker_members: [node1, node2], pacemaker_removed_members: [node3]}

- name: See that the others have forgotten it
  hosts: pacemaker:!node3
  gather_facts: false
  tasks:
    - name: Ask
      steadfast.ha.pacemaker_info:
        expected_nodes: [node1, node2]
        wait: 60
      register: members_left

    - name: Fail unless only they are left
      ansible.builtin.assert:
        that:
          - members_left.nodes.keys() | sort == ['node1', 'node2']
          - members_left.problems | length == 0
        fail_msg: "{{ members_left.nodes.keys() | list }}; {{ members_left.problems }}"
        quiet: true

- name: Let it join again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Lose a machine for good
  hosts: node3
  gather_facts: false
  tasks:
    - name: Stop it
      ansible.builtin.systemd_service:
        name: "{{ item }}"
        state: stopped
      loop: [pacemaker.service, corosync.service, pcsd.service]

    # what a new machine has: packages at most, and nothing of the cluster
    - name: Forget the cluster
      ansible.builtin.shell:
        cmd: rm -rf /etc/corosync/corosync.conf /etc/corosync/authkey /var/lib/corosync/* /var/lib/pacemaker/cib/* /var/lib/pcsd/*
      changed_when: true

- name: Replace it
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: members
    watch_title: Nodes that come and go
    watch_text: Maintenance and its end; a node was taken out, let in again, lost and replaced
    watch_budgets: "{{ drill_allowed.untouched }}"
