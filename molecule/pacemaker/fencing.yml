---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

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
