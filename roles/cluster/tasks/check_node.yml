---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# With cluster_is_strict, as in verify, all prerequisites count. Otherwise those of this run.
- name: Read the state of the prerequisites
  steadfast.ha.node_step:
    step: wait
    strict: &strict "{{ cluster_is_strict | default(false) }}"
  register: __cluster_node_state

- name: Check the prerequisites of all nodes
  steadfast.ha.node_step:
    step: health
    strict: *strict
  register: __cluster_node_health
  run_once: true

- name: Stop unless the nodes are healthy
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    __cluster_own_nodes: "{{ __cluster_node_health.by_stage[__cluster_stage.id | default('')] | default(__cluster_node_health) }}"
    cluster_error: "{{ __cluster_own_nodes.error }}"
    cluster_stopping_hosts: "{{ __cluster_own_nodes.hosts }}"
  when: __cluster_own_nodes.error | length > 0
