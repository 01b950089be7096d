---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The cluster is green, and refuses writes.

- name: Block writes, and expect that a run with nothing to do fails
  hosts: elasticsearch
  tasks:
    - name: Simulate full disks
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      vars:
        step:
          name: Create an index, and raise the watermarks
          requests:
            - {method: PUT, path: flooded, body: {settings: {number_of_replicas: 1}}}
            - {path: "_cluster/health?wait_for_status=green", pattern: green}
            - method: PUT
              path: _cluster/settings
              body:
                transient:
                  cluster.routing.allocation.disk.watermark: {low: 1000pb, high: 1000pb, flood_stage: 1000pb}
                  cluster.info.update.interval: 10s

    - name: Wait until the index is blocked
      steadfast.ha.elasticsearch_info:
      register: scenario_state
      until: "'flooded' in scenario_state.flooded_indices"
      retries: 60
      delay: 1

    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - {name: Run the role with full disks, refusal: "writes to .* are refused, because a disk is or was too full"}
        - name: Reset the watermarks, and make the cluster read-only
          requests:
            - method: PUT
              path: _cluster/settings
              body: {transient: {"cluster.routing.allocation.disk.watermark.*": null, cluster.info.update.interval: null}}
            - {method: PUT, path: "*/_settings?expand_wildcards=all", body: {index.blocks.read_only_allow_delete: null}}
            - {method: DELETE, path: flooded}
            - {method: PUT, path: _cluster/settings, body: {transient: {cluster.blocks.read_only: true}}}
        - {name: Run the role on the read-only cluster, refusal: all writes are refused. Remove the cluster setting cluster.blocks.read_only}
        - name: Allow writes
          requests:
            - {method: PUT, path: _cluster/settings, body: {transient: {cluster.blocks.read_only: null}}}

        # As a firewall in front of the node would. In a chain of the hook input, the role opens its ports.
        - name: Drop new connections to the transport port
          at: "{{ groups.elasticsearch }}"
          shell: nft 'table inet scenario_new { chain pre { type filter hook prerouting priority 0; tcp dport 9300 tcp flags syn / syn,ack drop; }; }'
        - {name: Run the role while only old connections work, refusal: "cannot open a new connection to node1 .*:9300"}
        - {name: Open the port, at: "{{ groups.elasticsearch }}", shell: nft delete table inet scenario_new}

- name: Verify the cluster
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch_verify
