---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The cluster is green, and refuses writes.

- name: Let every disk count as full
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {method: PUT, path: flooded, body: {settings: {number_of_replicas: 1}}}
      - {path: "_cluster/health?wait_for_status=green", pattern: green}
      - method: PUT
        path: _cluster/settings
        body:
          transient:
            cluster.routing.allocation.disk.watermark: {low: 1000pb, high: 1000pb, flood_stage: 1000pb}
            cluster.info.update.interval: 10s

- name: Expect that a run with nothing to do fails
  hosts: elasticsearch
  tasks:
    - name: Wait until the index is blocked
      steadfast.ha.elasticsearch_info:
      register: scenario_view
      until: "'flooded' in scenario_view.flooded_indices"
      retries: 60
      delay: 1

    - name: Expect the index and the cause
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        asked: {words: "writes to .* are refused, because a disk is or was too full"}

- name: Make room, and make the cluster read-only
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - method: PUT
        path: _cluster/settings
        body: {transient: {"cluster.routing.allocation.disk.watermark.*": null, cluster.info.update.interval: null}}
      - {method: PUT, path: "*/_settings?expand_wildcards=all", body: {index.blocks.read_only_allow_delete: null}}
      - {method: DELETE, path: flooded}
      - {method: PUT, path: _cluster/settings, body: {transient: {cluster.blocks.read_only: true}}}

- name: Expect that it fails again
  hosts: elasticsearch
  tasks:
    - name: Expect the setting
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        asked: {words: "all writes are refused. Remove the cluster setting cluster.blocks.read_only"}

- name: Allow writes
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {method: PUT, path: _cluster/settings, body: {transient: {cluster.blocks.read_only: null}}}

- name: Expect that it fails while only old connections between the nodes work
  hosts: elasticsearch
  tasks:
    - name: Refuse new connections to the transport port
      ansible.builtin.command: nft -f -
      args:
        stdin: |
          add table inet scenario_new
          add chain inet scenario_new input { type filter hook input priority 0; }
          add rule inet scenario_new input tcp dport 9300 tcp flags syn / syn,ack drop
      changed_when: true

    - name: Expect the port
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        asked: {words: "cannot open a new connection to node1 .*:9300"}

    - name: Open the port
      ansible.builtin.command: nft delete table inet scenario_new
      changed_when: true

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_verify
