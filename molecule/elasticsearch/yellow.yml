---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# A cluster that can never be green is changed. node1 gets two other data directories, with the only copy of an index in them.
- name: Make an index with too many replicas, and one without any
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {method: PUT, path: many, body: {settings: {number_of_replicas: 3}}}
      - {method: PUT, path: alone, body: {settings: {number_of_replicas: 0, routing.allocation.require._name: node1}}}
      - {method: PUT, path: alone/_doc/1, body: {text: kept}}

- name: Try a template that could form a second cluster
  hosts: elasticsearch
  tasks:
    - name: Read files and processes
      ansible.builtin.include_tasks: tasks/fingerprint.yml

    - name: Keep them for the comparison
      ansible.builtin.set_fact:
        scenario_before: "{{ scenario_fingerprint }}"

    - name: Expect a refusal with file and line
      ansible.builtin.include_tasks: tasks/expect_refusal.yml
      vars:
        elasticsearch_config_template: my-elasticsearch.yml.j2
        scenario_extra_line: "cluster.initial_master_nodes: [node1]"
        asked: {words: "node1.*elasticsearch.yml:24 .rendered from my-elasticsearch.yml.j2.: remove cluster.initial_master_nodes"}

    - name: Read files and processes again
      ansible.builtin.include_tasks: tasks/fingerprint.yml

    - name: Fail if anything has changed
      ansible.builtin.assert:
        that: scenario_fingerprint == scenario_before
        quiet: true

- name: Give node1 a user's template, which moves its data
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_config_template: "{{ 'my-' if inventory_hostname == 'node1' else '' }}elasticsearch.yml.j2"

- name: Find the document
  ansible.builtin.import_playbook: ask.yml
  vars:
    scenario_calls:
      - {path: alone/_doc/1, pattern: kept}
      - {path: _nodes/node1/stats/fs, pattern: /srv/d1.*/srv/d2}
      - {path: _cat/nodeattrs, pattern: "node1 .*written_by +user"}
      - {path: _cat/health, pattern: yellow}
      - {method: DELETE, path: "many,alone"}
