---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The state machine is in module_utils/drill/engine. It says which hosts have something to do in each task.
- name: Find the cluster
  steadfast.ha.drill_step:
    phase: find
  register: __drill_cluster

- name: Gather facts, which the variables of the cluster may use
  steadfast.ha.cluster_facts:
  delegate_to: "{{ item }}"
  delegate_facts: true
  loop: "{{ __drill_cluster.hosts }}"
  become: "{{ drill_become }}"

- name: Check the variables
  steadfast.ha.drill_step:
    phase: "{{ __drill_kind }}"
  register: __drill_beginning

- name: Drill one cluster after the other
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/cluster.yml"
  loop: "{{ __drill_beginning.series }}"
  loop_control:
    loop_var: __drill_series
    label: "{{ __drill_series.title }}"
