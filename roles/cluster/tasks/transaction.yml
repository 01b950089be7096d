---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The nodes have saved their state in begin.yml.
- name: Forget the failures of earlier tasks
  ansible.builtin.set_fact:
    __cluster_stop_reason: ""
    __cluster_judge: {}
    __cluster_health: {}

- name: Carry out the change, or take it back
  any_errors_fatal: false
  block:
    - name: Carry out the plan, and watch each step
      ansible.builtin.include_tasks: "{{ role_path }}/tasks/carry_out.yml"
      vars:
        __cluster_is_watched: true
  rescue:
    - name: Take the change back
      ansible.builtin.include_tasks: ../../cluster/tasks/go_back.yml

# Outside of the block: the change has passed, so a host that fails here must not go back alone.
- name: Remove the saved state
  steadfast.ha.cluster_checkpoint:
    step: drop
  when: __cluster_plan.checkpoint is defined

- name: Install steadfast-health, or update it
  steadfast.ha.health_command:
  when:
    - __cluster_plan.checkpoint is defined
    - "'health_command' in __cluster_steps"

- name: End the run with what has happened
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __cluster_plan.error }}"
    cluster_batch: "{{ __cluster_plan.hosts }}"
  when: __cluster_plan.error | length > 0
