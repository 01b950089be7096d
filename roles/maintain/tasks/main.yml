---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check the variables, and find the clusters
  steadfast.ha.maintain_step:
    step: settings
  register: __maintain_settings
  run_once: true

- name: Stop if the variables have errors
  steadfast.ha.cluster_stop:
    msg: "{{ __maintain_settings.error }}"
  when: __maintain_settings.error | length > 0

- name: Gather facts, which the variables of a cluster may use
  ansible.builtin.gather_facts:
  when: inventory_hostname in __maintain_settings.clusters | map(attribute='hosts') | flatten

- name: Lock each cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: lock_cluster
  vars:
    cluster_locked: "{{ __maintain_cluster }}"
  loop: "{{ __maintain_settings.clusters }}"
  loop_control:
    loop_var: __maintain_cluster

- name: Verify each cluster
  ansible.builtin.include_tasks: stage.yml
  loop: "{{ __maintain_settings.stages }}"
  loop_control: &stage
    loop_var: __maintain_stage
    label: "{{ [__maintain_stage.node, __maintain_stage.name, __maintain_stage.system] | select | join(' ') }}"

- name: Find the node at which an earlier run has stopped
  ansible.builtin.command:
    argv: [cat, "{{ __maintain_mark_file }}"]
  register: __maintain_mark
  changed_when: false
  failed_when: false
  check_mode: false
  when: inventory_hostname in __maintain_settings.nodes

- name: Plan the order of the nodes
  steadfast.ha.maintain_step:
    step: plan
  register: __maintain_plan
  run_once: true

- name: Work on one node at a time
  ansible.builtin.include_tasks: stage.yml
  loop: "{{ __maintain_plan.stages }}"
  loop_control: *stage

- name: Save the result for AWX and for the JSON output
  ansible.builtin.set_stats:
    data:
      ha_result: "{{ __maintain_plan.result }}"
    aggregate: false
  run_once: true

- name: Show the result
  steadfast.ha.maintain_step:
    step: result
  run_once: true
