---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A replica that knows nobody, an interrupted move of a slot: what a creation or a move leaves behind that was killed.
- name: Take it half apart
  hosts: redis_cluster
  gather_facts: false
  tasks:
    - name: Ask the cluster
      steadfast.ha.redis_cluster_info:
        nodes: "{{ groups.redis_cluster | map('extract', hostvars, 'scenario_nodes') | flatten }}"
        password_file: /etc/steadfast-redis/password
      register: found
      run_once: true

    - name: Let a replica forget everybody
      ansible.builtin.shell:
        cmd: >-
          export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password);
          $(command -v valkey-cli || command -v redis-cli) -s /run/steadfast-redis/{{ scenario_lost.split(':')[1] }}/socket cluster reset hard
      changed_when: true
      when: inventory_hostname == scenario_lost.split(':')[0]

    - name: Leave the move of a slot unfinished
      ansible.builtin.shell:
        cmd: >-
          export REDISCLI_AUTH=$(cat /etc/steadfast-redis/password);
          $(command -v valkey-cli || command -v redis-cli) -s /run/steadfast-redis/{{ scenario_giver.split(':')[1] }}/socket
          cluster setslot {{ found.cluster.shards[0].ranges.split('-')[0] }} migrating {{ found.cluster.nodes[found.cluster.shards[1].master].id }}
      changed_when: true
      when: inventory_hostname == scenario_giver.split(':')[0]
  vars:
    scenario_lost: "{{ found.cluster.shards[2].replicas[0] }}"
    scenario_giver: "{{ found.cluster.shards[0].master }}"

- name: Repair it
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_fix

- name: Ask the cluster whether all is well
  ansible.builtin.import_playbook: steadfast.ha.redis_cluster_verify
