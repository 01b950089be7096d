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

- name: Stop at a refusal, or report what would change
  ansible.builtin.include_tasks: ../../cluster/tasks/begin.yml
  when: __cluster_plan.error | length > 0 or __cluster_plan.is_check_mode
