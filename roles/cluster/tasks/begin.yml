---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Stop if the change is refused
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __cluster_plan.error }}"
    cluster_stopping_hosts: "{{ __cluster_plan.hosts }}"
  when: __cluster_plan.error | length > 0

- name: Record what the node has now, for an uninstall
  steadfast.ha.cluster_record:
    system: "{{ __cluster_stage.system }}"
    footprint: "{{ __cluster_plan.footprints[inventory_hostname] }}"
  any_errors_fatal: true
  when: not __cluster_plan.is_check_mode and __cluster_plan.has_steps

- name: Save the former state, or remove that of a change that is over
  steadfast.ha.cluster_checkpoint:
    step: "{{ __cluster_plan.checkpoint_step }}"
  any_errors_fatal: true
  when: __cluster_plan.checkpoint_step | default('') in ['save', 'drop']

- name: Judge the change that an earlier run has not finished
  ansible.builtin.include_tasks: ../../cluster/tasks/resume.yml
  when: __cluster_plan.checkpoint_step | default('') == 'resume'
