---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The plan of hosts without a system. No step changes a node. Each returns its errors, and the plan shows all of them.
- name: Check the variables, and read the node
  steadfast.ha.node_step:
    step: read
  register: __cluster_host

- name: Compute the values that depend on several hosts
  steadfast.ha.node_step:
    step: values
  register: __cluster_values
  run_once: true

- name: Compute the files and commands for the prerequisites
  steadfast.ha.node_step:
    step: render
  register: __cluster_files

- name: Plan the change
  steadfast.ha.node_step:
    step: plan
  register: __cluster_plan
  run_once: true

- name: Stop if the change is refused
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __cluster_plan.error }}"
    cluster_stopping_hosts: "{{ __cluster_plan.hosts }}"
  when: __cluster_plan.error | length > 0

- name: Report the nodes that would change
  ansible.builtin.debug:
    msg: Without --check, the steps of the plan would change this node.
  changed_when: true
  when: __cluster_plan.is_check_mode and __cluster_files.node.validation.is_pending | default(false)
