---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Changes a setting, and adds and removes nodes, under writes.

# So the change of settings also has to move the data of a node from two directories into one.
- name: Give node1 a user's template
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_config_template: "{{ 'my-' if inventory_hostname == 'node1' else '' }}elasticsearch.yml.j2"

- name: Watch a change of settings
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: settings}

- name: Change a setting that needs a restart
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_config: &changed {indices.recovery.max_bytes_per_sec: 60mb}

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: settings
    watch_title: A change of settings
    watch_text: Another elasticsearch.yml on one node after the other
    watch_budgets: "{{ scenario_planned }}"

- name: Watch the cluster grow and shrink
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: scale}

- name: Add a fourth node, only for data
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars: &grown
    target: elasticsearch:elasticsearch_spare
    elasticsearch_members: "{{ groups.elasticsearch + groups.elasticsearch_spare }}"
    elasticsearch_config: *changed

- name: Remove the fourth node
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    <<: *grown
    elasticsearch_leaving: [node4]

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: scale
    watch_title: From three nodes to four and back
    watch_text: Shards moved onto a fourth node and off it again
    watch_budgets: "{{ scenario_planned }}"

- name: Watch a master-eligible node leave and return
  ansible.builtin.import_playbook: ../lab/watch_begin.yml
  vars: {watch_id: voter}

- name: Remove node3
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch
  vars:
    elasticsearch_leaving: [node3]

- name: Restore the settings, and add node3 again
  ansible.builtin.import_playbook: steadfast.ha.elasticsearch

- name: Evaluate the change like a drill
  ansible.builtin.import_playbook: ../lab/watch_end.yml
  vars:
    watch_id: voter
    watch_title: From three votes to two and back
    watch_text: Shards and vote of a node taken, the node stopped and started again
    watch_budgets: "{{ scenario_planned }}"
