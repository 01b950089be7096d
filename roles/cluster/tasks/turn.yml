---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Check that this run still has the lock
  steadfast.ha.cluster_lock:
  register: __cluster_lock_check
  run_once: true

- name: Apply the rolling change to the next node
  when:
    - inventory_hostname in __cluster_plan.turns[__cluster_turn_number].steps
    - __cluster_lock_check.error | length == 0
  # The next task stops the hosts of this cluster, and no others.
  any_errors_fatal: false
  vars:
    __cluster_steps: "{{ __cluster_plan.turns[__cluster_turn_number].steps[inventory_hostname] }}"
  block:
    - name: Change {{ __cluster_plan.turns[__cluster_turn_number].name }}
      ansible.builtin.include_tasks: "{{ cluster_turn_file }}"
  rescue:
    - name: Record why the change of this node has failed
      ansible.builtin.set_fact:
        __cluster_failure: >-
          at the task '{{ ansible_failed_task.name | default('unknown') }}': {{ ansible_failed_result.msg | default('no message') }}

# One task in place of three. Each costs time on all hosts, also if it is skipped, and most turns need none of them.
- name: Watch the turn, or stop the rolling change
  ansible.builtin.include_tasks: ../../cluster/tasks/end_turn.yml
  vars:
    __cluster_turn: "{{ __cluster_plan.turns[__cluster_turn_number] }}"
    __cluster_turn_failures: >-
      {{ __cluster_turn.steps | steadfast.ha.cluster_failures(ansible_play_hosts, hostvars, __cluster_roll_call | default([])) }}
  when: >-
    __cluster_turn.is_watched or __cluster_roll_call | default([]) | length > 0
    or __cluster_lock_check.error | length > 0 or __cluster_turn_failures | length > 0
