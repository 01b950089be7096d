---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A declared replica is missing. A run fails if a filter is the cause. If the other nodes are drained, only verify fails.

- name: Keep a replica unassigned
  hosts: elasticsearch
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Pin an index with a replica to one node
          requests:
            - {method: PUT, path: pinned, body: {settings: {number_of_replicas: 1, routing.allocation.require._name: node1}}}
        - {name: Run the role with the filter, refusal: "shard pinned.*index.routing.allocation.require.*Only one copy exists"}
        - name: Drain the other nodes, and remove the filter
          requests:
            - {method: PUT, path: _cluster/settings, body: {transient: {cluster.routing.allocation.exclude._name: "node2,node3"}}}
            - {method: PUT, path: pinned/_settings, body: {index.routing.allocation.require._name: null}}
            - {path: "_cluster/health?wait_for_no_relocating_shards=true&timeout=80s", pattern: yellow}
        - {name: Run the role with the drained nodes, playbook: elasticsearch}
        - {name: Verify with the drained nodes, playbook: elasticsearch_verify, fails: true}
        - name: End the drain
          requests:
            - {method: DELETE, path: pinned}
            - {method: PUT, path: _cluster/settings, body: {transient: {cluster.routing.allocation.exclude._name: null}}}
            - {path: "_cluster/health?wait_for_status=green&wait_for_no_relocating_shards=true&timeout=80s", pattern: green}
