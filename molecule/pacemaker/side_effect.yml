---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the drills, and runs the playbook again. The inventory links to the drill set of the demo, which defines the probes and the power
# commands.

- name: Run the drills
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

- name: Cut the serving node off
  ansible.builtin.import_playbook: partition.yml

# The journals show when each fencing started and ended. The tests compare that with the outages.
- name: Collect the logs of the fencers
  hosts: pacemaker
  gather_facts: false
  tasks:
    - name: Read the journal
      ansible.builtin.command:
        argv:
          - journalctl
          - --unit=pacemaker.service
          - --no-pager
          - --output=json
          - --output-fields=MESSAGE
          - --grep=(Requesting peer fencing|Operation 'off' targeting)
      register: fencing_journal
      changed_when: false
      failed_when: fencing_journal.rc not in [0, 1]

    - name: Save the journal for the tests
      ansible.builtin.copy:
        content: "{{ fencing_journal.stdout }}\n"
        dest: "{{ scenario_proof }}/fencing-{{ inventory_hostname }}.jsonl"
        mode: "0644"
      delegate_to: localhost
      changed_when: false

- name: Record the state before the second run
  ansible.builtin.import_playbook: record_state.yml
  vars: {record_name: drills_rerun_before}

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.pacemaker

- name: Record the state after the second run
  ansible.builtin.import_playbook: record_state.yml
  vars: {record_name: drills_rerun_after}
