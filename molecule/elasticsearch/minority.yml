---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A partition isolates the elected master from the other nodes. It must notice that, and refuse the documents of the client.
- name: Cut the elected master off
  hosts: localhost
  connection: local
  gather_facts: false
  tasks:
    - name: Find the elected master
      steadfast.ha.elasticsearch_info:
      register: scenario_before
      delegate_to: node1

    - name: Cut the master off from the other nodes, but not from the client
      ansible.builtin.command:
        argv:
          - "{{ lab_driver }}"
          - partition
          - "{{ scenario_before.master }}"
          - "{{ groups.elasticsearch | reject('in', [scenario_before.master]) | list | join(',') }}"
          - --lab
          - "{{ lab_name }}"
      changed_when: true

    # Until the master notices the partition, it acknowledges nothing. An acknowledged document fails this task.
    - name: Wait until the old master refuses a document
      ansible.builtin.command:
        argv: [python3, -c, "{{ scenario_no_master_script }}", "{{ hostvars[scenario_before.master].lab_addresses.service }}"]
      register: scenario_write
      until: scenario_write.rc == 0 or 'acknowledged' in scenario_write.stderr
      retries: 60
      delay: 1
      changed_when: false
      delegate_to: client

    - name: Wait until the other nodes have elected a new master
      steadfast.ha.elasticsearch_info:
      register: scenario_after
      until: scenario_after.master | length > 0 and scenario_after.master != scenario_before.master
      retries: 60
      delay: 1
      delegate_to: "{{ groups.elasticsearch | reject('in', [scenario_before.master]) | list | first }}"

    - name: Heal the partition
      ansible.builtin.command:
        argv: ["{{ lab_driver }}", heal, --lab, "{{ lab_name }}"]
      changed_when: true

    - name: Wait until the old master has joined again
      steadfast.ha.elasticsearch_info:
        wait: 120
      delegate_to: "{{ scenario_before.master }}"

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_verify
