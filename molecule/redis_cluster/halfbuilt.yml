---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Simulates an interrupted creation and an interrupted move: a replica knows no other member, and a slot is left migrating.
- name: Break the topology
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Read the cluster state
      steadfast.ha.redis_cluster_info:
        nodes: "{{ groups.redis_cluster | map('extract', hostvars, 'scenario_nodes') | flatten }}"
        password_file: /etc/steadfast-redis/password
      register: state
      run_once: true

    - name: Reset a replica
      ansible.builtin.shell:
        cmd: >-
          export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password);
          $(command -v valkey-cli || command -v redis-cli) -s /run/steadfast-redis/{{ scenario_replica.split(':')[1] }}/socket cluster reset hard
      changed_when: true
      when: inventory_hostname == scenario_replica.split(':')[0]

    - name: Leave the move of a slot unfinished
      ansible.builtin.shell:
        cmd: >-
          export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password);
          $(command -v valkey-cli || command -v redis-cli) -s /run/steadfast-redis/{{ scenario_source_master.split(':')[1] }}/socket
          cluster setslot {{ state.cluster.shards[0].ranges.split('-')[0] }} migrating {{ state.cluster.nodes[state.cluster.shards[1].master].id }}
      changed_when: true
      when: inventory_hostname == scenario_source_master.split(':')[0]
  vars:
    scenario_replica: "{{ state.cluster.shards[2].replicas[0] }}"
    scenario_source_master: "{{ state.cluster.shards[0].master }}"

- name: Repair the cluster
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_fix

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_verify
