---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Takes a snapshot into the shared directory, and tests its restore.
- name: Write test documents
  hosts: lab_clients
  gather_facts: false
  tasks:
    - name: Write a hundred documents
      ansible.builtin.command:
        argv: [python3, -c, "{{ scenario_write_script }}", "{{ hostvars.node1.lab_addresses.service }}"]
      changed_when: true

- name: Take a snapshot
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_backup
  vars: {ha_backup: disk}

- name: Record the result of a test restore
  hosts: node1
  gather_facts: false
  tasks:
    - name: Run a test restore with the module
      steadfast.ha.elasticsearch_snapshot:
        repository: disk
        state: proven
      register: scenario_restore

    - name: List the indices
      ansible.builtin.uri:
        url: "http://{{ lab_addresses.service }}:9200/_cat/indices?h=index,pri,rep&s=index"
        return_content: true
      register: scenario_indices

    - name: Save both results for the tests
      ansible.builtin.import_tasks: ../lab/tasks/record.yml
      vars:
        record_name: restore
        record_data: {documents: "{{ scenario_restore.documents }}", indices: "{{ scenario_indices.content }}"}

    - name: Remove the index
      ansible.builtin.uri:
        url: "http://{{ lab_addresses.service }}:9200/logs-scenario"
        method: DELETE
