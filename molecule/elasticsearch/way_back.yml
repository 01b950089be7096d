---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Write a document that has no replica
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {method: PUT, path: alone, body: {settings: {number_of_replicas: 0, number_of_shards: 6}}}
      - {method: PUT, path: alone/_doc/1, body: {text: kept}}

- name: Fail after the stop, then stop the whole cluster
  hosts: elasticsearch
  tasks:
    # The empty test node starts like this. A node with shards does not, and its data has moved to another file system by then.
    - name: Take the data role from nodes that have shards
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        asked:
          words: does not have the data role but has shard data.*previous files back, and is in the cluster again
          roles: [master]
          data_dir: /srv/shared/{{ inventory_hostname }}

    - name: Let the stop count as that of an interrupted run
      ansible.builtin.file:
        path: /run/steadfast-stopped-elasticsearch.service
        state: touch
        mode: "0644"

    - name: Stop the node
      ansible.builtin.systemd_service:
        name: elasticsearch.service
        state: stopped

    - name: Take the data away, as a disk that is not mounted
      ansible.builtin.command:
        cmd: mv /var/lib/elasticsearch /var/lib/away
        creates: /var/lib/away

    - name: See that no second cluster is formed
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        asked: {words: "has been in a cluster, but no node has data now"}

    - name: Bring the data back
      ansible.builtin.command:
        cmd: mv --no-target-directory /var/lib/away /var/lib/elasticsearch
        removes: /var/lib/away

- name: Start the stopped cluster with another data directory, and a plugin
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_data_dir: /srv/elasticsearch
    elasticsearch_plugins: "{{ scenario_plugins }}"

- name: Find the document, and use the plugin
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {path: alone/_doc/1, pattern: kept}
      - {method: DELETE, path: alone}
      - {method: PUT, path: prices, body: {mappings: {properties: {price: {type: scaled_float, scaling_factor: 100}}}}}
      - {method: PUT, path: prices/_doc/1, body: {price: 4.25}}
