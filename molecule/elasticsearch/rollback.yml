---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Roll back a failed change, then stop and start the whole cluster
  hosts: elasticsearch
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      vars:
        elasticsearch_node_roles: "{{ step.roles | default(none) }}"
        elasticsearch_data_dir: "{{ '/srv/shared/' ~ inventory_hostname if step.moves_data | default(false) else '/var/lib/elasticsearch' }}"
      loop:
        - name: Write a document that has no replica
          requests:
            - {method: PUT, path: alone, body: {settings: {number_of_replicas: 0, number_of_shards: 6}}}
            - {method: PUT, path: alone/_doc/1, body: {text: kept}}
        # The empty test node starts with these roles. A node with shards does not, and by then its data is on another file system.
        - name: Remove the data role from nodes that have shards
          roles: [master]
          moves_data: true
          refusal: TAKEN BACK.*does not have the data role but has shard data.*The former state serves again
        - name: Simulate an interrupted run and a disk that is not mounted
          at: "{{ groups.elasticsearch }}"
          shell: |
            touch /run/steadfast-stopped-elasticsearch.service
            systemctl stop elasticsearch
            mv /var/lib/elasticsearch /var/lib/away
        - {name: Check that no second cluster is formed, refusal: "has been in a cluster, but no node has data now"}
        - {name: Restore the data, at: "{{ groups.elasticsearch }}", shell: mv --no-target-directory /var/lib/away /var/lib/elasticsearch}
        - name: Start the cluster with another data directory, and a plugin
          playbook: elasticsearch
          with: {elasticsearch_data_dir: /srv/elasticsearch, elasticsearch_plugins: "{{ scenario_plugins }}"}
        - name: Read the document, and use the plugin
          requests:
            - {path: alone/_doc/1, pattern: kept}
            - {method: DELETE, path: alone}
            - {method: POST, path: _analyze, body: {tokenizer: standard, filter: [lab_reverse], text: live}, pattern: evil}

- name: Restore the data directory and the plugins of the inventory
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
