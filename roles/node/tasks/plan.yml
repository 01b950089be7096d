---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# No task of this file changes a node. Each step returns its errors, and the last task shows all of them.
- name: Collect the ports and settings that the cluster roles need from the role node
  steadfast.ha.node_needs:
    system: node
  register: __node_needs

- name: Check the variables
  steadfast.ha.cluster_params:
    system: node
    extra: {play: "{{ __node_needs.play | default({}) }}"}
  register: __node_params

- name: Collect the host names that the members need
  ansible.builtin.set_fact:
    __node_needed_names: >-
      {{ ansible_play_batch | map('extract', hostvars) | map(attribute='__node_params.params.needed_names', default=[]) | flatten | unique }}
  run_once: true

- name: Read the state of the node
  steadfast.ha.cluster_state:
    system: node
  register: __node_state

- name: Compute the values that depend on several hosts
  steadfast.ha.cluster_values:
    system: node
  register: __node_values
  run_once: true

- name: Compute the files and commands for the prerequisites
  steadfast.ha.cluster_render:
    system: node
  register: __node_render

- name: Compare the new files with those on the node
  steadfast.ha.cluster_validate:
    system: node
  register: __node_validation

- name: Plan the change
  steadfast.ha.cluster_plan:
    system: node
  register: __node_plan
  run_once: true

- name: Stop if the change is refused
  ansible.builtin.include_tasks: "{{ role_path | dirname }}/cluster/tasks/fail.yml"
  vars:
    cluster_error: "{{ __node_plan.error }}"
    cluster_stopping_hosts: "{{ __node_plan.hosts }}"
  when: __node_plan.error | length > 0
