---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Changes a setting of the quorum device while the pair serves. corosync reloads, then corosync-qdevice restarts on one node at a time. The
# next part of the full list restores the setting.
- name: Predict another timeout of the device
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Remove the prediction of an earlier run
      ansible.builtin.file:
        path: "{{ scenario_proof }}/predicted"
        state: absent

    - name: Run the playbook in check mode
      ansible.builtin.command:
        argv: >-
          {{ [ansible_playbook_python | dirname ~ '/ansible-playbook'] + ansible_inventory_sources | map('regex_replace', '^', '--inventory=')
          + ['steadfast.ha.pacemaker', '--check', '--extra-vars', 'scenario_device_timeout=2500'] }}
      environment: {STEADFAST_RUNS: "{{ scenario_proof }}/predicted"}
      changed_when: false

- name: Check that check mode has changed nothing
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Fail unless corosync-qdevice has the old timeout
      ansible.builtin.command: &device
        argv: [corosync-qdevice-tool, -s, -v]
      register: device_status
      changed_when: false
      failed_when: device_status.stdout is not search('HB interval:\s+2000ms')

- name: Watch another timeout of the device
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: device

- name: Change the timeout
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: &other
    scenario_device_timeout: 2500

- name: Check that corosync-qdevice has the new timeout
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the status of corosync-qdevice
      ansible.builtin.command: *device
      register: device_status
      changed_when: false
      failed_when: device_status.stdout is not search('HB interval:\s+2500ms') or device_status.stdout is not search('State:\s+Connected')

    - name: Wait until there are three votes
      ansible.builtin.command:
        argv: [corosync-quorumtool, -s]
      register: pair_quorum
      until: pair_quorum.stdout is search('Total votes:\s+3')
      retries: 90
      delay: 1
      changed_when: false

- name: Run the playbook again with that timeout
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *other

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: device
    watch_title: Another timeout of the quorum device
    watch_text: corosync was reloaded, and corosync-qdevice restarted one node at a time
    watch_budgets: "{{ drill_allowed.untouched }}"
