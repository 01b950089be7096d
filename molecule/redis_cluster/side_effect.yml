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

# A run after failovers must change nothing and move nothing. The tests check its changes.
- name: Read the shards after the failovers
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.redis_cluster_info: &query
        nodes: "{{ groups.redis_cluster | map('extract', hostvars, 'scenario_nodes') | flatten }}"
        password_file: /etc/steadfast-redis/password
      register: before
      run_once: true

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster

- name: Record the shards before and after the run
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Read the cluster state again
      steadfast.ha.redis_cluster_info: *query
      register: after
      run_once: true

    - name: Save both states for the tests
      ansible.builtin.import_tasks: ../lab/tasks/record.yml
      vars: {record_name: rerun, record_data: {before: "{{ before.cluster.shards }}", after: "{{ after.cluster.shards }}"}}

- name: Spread the masters again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_spread
