---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Stops and starts qnetd. Two of three votes remain, and nothing moves.

- name: Watch the loss of qnetd
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: qnetd

- name: Stop the quorum server
  hosts: pacemaker_qnetd
  gather_facts: false
  tasks:
    - name: Stop qnetd
      ansible.builtin.systemd_service:
        name: corosync-qnetd.service
        state: stopped

- name: Check that the nodes keep their quorum
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Wait until the device has no vote any more
      ansible.builtin.command:
        argv: [corosync-quorumtool, -s]
      register: pair_quorum
      until: pair_quorum.stdout is search('Total votes:\s+2')
      retries: 90
      delay: 1
      changed_when: false
      failed_when: pair_quorum.stdout is not search('Quorate:\s+Yes')

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: qnetd
    watch_title: Loss of the third party
    watch_text: qnetd was stopped, two of three votes are left
    watch_budgets: "{{ drill_allowed.untouched }}"

- name: Start the quorum server
  hosts: pacemaker_qnetd
  gather_facts: false
  tasks:
    - name: Start qnetd
      ansible.builtin.systemd_service:
        name: corosync-qnetd.service
        state: started

- name: Wait for the vote of the quorum device
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Wait until there are three votes
      ansible.builtin.command:
        argv: [corosync-quorumtool, -s]
      register: pair_quorum
      until: pair_quorum.stdout is search('Total votes:\s+3')
      retries: 90
      delay: 1
      changed_when: false
