---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A snapshot into the directory that all share, and the proof that it can be restored.
- name: Write something to find again
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Write a hundred documents
      ansible.builtin.command:
        argv: [python3, -c, "{{ scenario_writes }}", "{{ hostvars.node1.lab_addresses.service }}"]
      changed_when: true

- name: Take a snapshot
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_snapshot
  vars: &disk {elasticsearch_repository: disk}

- name: Prove that it can be restored
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_restore_drill
  vars: *disk

- name: Look at what was proven
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Prove it again, by the module
      steadfast.ha.elasticsearch_snapshot:
        repository: disk
        state: proven
      register: scenario_proven
      run_once: true

    - name: Look for what the proof has left behind, and for the index that the template made
      ansible.builtin.uri:
        url: "http://{{ lab_addresses.service }}:9200/_cat/indices?h=index,pri,rep&s=index"
        return_content: true
      register: scenario_indices
      run_once: true

    - name: Fail unless a hundred documents came back, and nothing stayed but the index itself
      ansible.builtin.assert:
        that:
          - scenario_proven.documents['logs-scenario'] == scenario_count
          - "'logs-scenario 3 1' in scenario_indices.content"
          - "'restore-drill' not in scenario_indices.content"
        fail_msg: "{{ scenario_proven.documents }}; {{ scenario_indices.content }}"
        quiet: true
      vars:
        scenario_count: {restored: 100, living: 100}

    - name: Remove the index
      ansible.builtin.uri:
        url: "http://{{ lab_addresses.service }}:9200/logs-scenario"
        method: DELETE
      run_once: true
