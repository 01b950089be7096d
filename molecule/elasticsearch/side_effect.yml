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
    # Each start of a node takes long. So the master is killed and stopped only in the long list, by process_faults.yml.
    drill_series: "{{ hostvars.client.drill_series | rejectattr('fault', 'in', ['process_kill', 'service_stop']) | list }}"

- name: Check that a minority refuses writes
  ansible.builtin.import_playbook: minority.yml

# A run after elections must change nothing and move nothing. The tests check that.
- name: Read the state after the elections
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.elasticsearch_info:
      register: before
      run_once: true

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch

- name: Record the states before and after the run
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Read the cluster state again
      steadfast.ha.elasticsearch_info:
      register: after
      run_once: true

    - name: Save both states for the tests
      ansible.builtin.import_tasks: ../lab/tasks/record.yml
      vars: {record_name: rerun, record_data: {before: "{{ before }}", after: "{{ after }}"}}

- name: Change a cluster that is always yellow
  ansible.builtin.import_playbook: yellow.yml
