---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A declared replica is missing. That fails if a filter is the cause, and passes if the other nodes are drained.

- name: Pin an index with a replica to one node
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {method: PUT, path: pinned, body: {settings: {number_of_replicas: 1, routing.allocation.require._name: node1}}}

- name: Expect that a run with nothing to do fails
  hosts: elasticsearch
  tasks:
    - name: Expect the shard and the setting
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        asked: {words: "shard pinned.*index.routing.allocation.require.*Only one copy exists"}

- name: Drain the other nodes, and remove the filter
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {method: PUT, path: _cluster/settings, body: {transient: {cluster.routing.allocation.exclude._name: "node2,node3"}}}
      - {method: PUT, path: pinned/_settings, body: {index.routing.allocation.require._name: null}}
      - {path: "_cluster/health?wait_for_no_relocating_shards=true&timeout=80s", pattern: yellow}

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_verify

- name: End the drain
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {method: DELETE, path: pinned}
      - {method: PUT, path: _cluster/settings, body: {transient: {cluster.routing.allocation.exclude._name: null}}}
      - {path: "_cluster/health?wait_for_status=green&wait_for_no_relocating_shards=true&timeout=80s", pattern: green}
