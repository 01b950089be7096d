---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Lock the cluster, unless the run changes nothing
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/take_lock.yml"
  vars:
    cluster_locked: "{{ __cluster_stage }}"
  when: cluster_done is undefined

# No step changes a node. Each returns its errors, and the plan shows all of them.
# plugins/plugin_utils/steps/results.py has the types of the results, and vars/main.yml of a role has its short names for them.
# A caller that tests the files again names the part of the run that has ended in cluster_done. Only further steps are printed then.
- name: Check the variables, and read the node
  steadfast.ha.cluster_read:
  register: __cluster_host

- name: Compute the values that depend on several hosts
  steadfast.ha.cluster_values:
  register: __cluster_values
  run_once: true

- name: Render the templates, and test them on the node
  steadfast.ha.cluster_render:
  register: __cluster_files

- name: Plan the change
  steadfast.ha.cluster_plan:
  register: __cluster_plan
  run_once: true

- name: Stop at a refusal, or begin the change
  ansible.builtin.include_tasks: ../../cluster/tasks/begin.yml
  when: __cluster_plan.error | length > 0 or __cluster_plan.has_steps or __cluster_plan.checkpoint_step | length > 0
