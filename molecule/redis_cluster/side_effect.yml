---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Break it on purpose, run the playbook again. What the drills ask and how they switch power is in the demo's drill set,
# which the inventory brings along.

- name: Break the cluster on purpose
  ansible.builtin.import_playbook: steadfast.ha.drill
  vars:
    drill_confirm: true
    drill_report_dir: "{{ scenario_proof }}"

# A run after failovers changes nothing and moves nothing; the verify that follows looks at what it changed.
- name: Note who leads what
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Ask the cluster
      steadfast.ha.redis_cluster_info: &ask
        nodes: "{{ groups.redis_cluster | map('extract', hostvars, 'scenario_nodes') | flatten }}"
        password_file: /etc/steadfast-redis/password
      register: before
      run_once: true

- name: Run the playbook again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster

- name: Compare
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Ask the cluster again
      steadfast.ha.redis_cluster_info: *ask
      register: after
      run_once: true

    - name: Fail if anything moved
      ansible.builtin.assert:
        that: after.cluster.shards == before.cluster.shards
        fail_msg: "{{ before.cluster.shards }} became {{ after.cluster.shards }}"
        quiet: true
      run_once: true

- name: Spread the masters again
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_spread
