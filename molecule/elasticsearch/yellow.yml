---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Changes a cluster that can never be green. node1 has the only copy of an index, and gets two new data directories.
- name: Try a template that could form a second cluster
  hosts: elasticsearch
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      vars:
        elasticsearch_config_template: my-elasticsearch.yml.j2
        scenario_extra_line: "cluster.initial_master_nodes: [node1]"
      loop:
        - name: Create an index with too many replicas, and one without any
          requests:
            - {method: PUT, path: many, body: {settings: {number_of_replicas: 3}}}
            - {method: PUT, path: alone, body: {settings: {number_of_replicas: 0, routing.allocation.require._name: node1}}}
            - {method: PUT, path: alone/_doc/1, body: {text: kept}}
        - name: Run the role with the template
          refusal: "node1.*elasticsearch.yml:24 .rendered from my-elasticsearch.yml.j2.: cluster.initial_master_nodes is .*initial-masters-set"
          unchanged: true

- name: Give node1 a user's template, which moves its data
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_config_template: "{{ 'my-' if inventory_hostname == 'node1' else '' }}elasticsearch.yml.j2"

- name: Check the changed node
  hosts: node1
  gather_facts: false
  tasks:
    - name: Run the steps
      ansible.builtin.include_tasks: ../lab/tasks/step.yml
      loop_control: {loop_var: step, label: "{{ step.name }}"}
      loop:
        - name: Check the document and the settings, then delete the indices
          requests:
            - {path: alone/_doc/1, pattern: kept}
            - {path: _nodes/node1/stats/fs, pattern: /srv/d1.*/srv/d2}
            - {path: _cat/nodeattrs, pattern: "node1 .*written_by +user"}
            - {path: _cat/health, pattern: yellow}
            - {method: DELETE, path: "many,alone"}
