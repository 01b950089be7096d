---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The quorum device gets another setting while the pair serves: a reload, then its clients restart one node at a time. The run of the next part, which
# knows nothing of it, brings the former setting back.
- name: Predict another timeout of the device
  hosts: localhost
  gather_facts: false
  tasks:
    - name: Forget what an earlier run has predicted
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

- name: See that nothing was changed by it
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Ask the device's client
      ansible.builtin.command: &device
        argv: [corosync-qdevice-tool, -s, -v]
      register: device_told
      changed_when: false
      failed_when: device_told.stdout is not search('HB interval:\s+2000ms')

- name: Watch another timeout of the device
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars:
    watch_id: device

- name: Change it
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: &other
    scenario_device_timeout: 2500

- name: See that the device's clients run with it
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Ask them
      ansible.builtin.command: *device
      register: device_told
      changed_when: false
      failed_when: device_told.stdout is not search('HB interval:\s+2500ms') or device_told.stdout is not search('State:\s+Connected')

    - name: Wait until there are three votes
      ansible.builtin.command:
        argv: [corosync-quorumtool, -s]
      register: pair_quorum
      until: pair_quorum.stdout is search('Total votes:\s+3')
      retries: 90
      delay: 1
      changed_when: false

- name: Run the playbook with it again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker
  vars: *other

- name: Judge it like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: device
    watch_title: Another timeout of the quorum device
    watch_text: corosync was reloaded, and corosync-qdevice restarted one node at a time
    watch_budgets: "{{ drill_allowed.untouched }}"
