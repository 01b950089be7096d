---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# From here on, __cluster_plan is the plan of the way back.
# The hosts that any_errors_fatal has sent here are no longer in ansible_play_hosts. So those that still take part answer a roll call.
- name: Record why the change has stopped
  ansible.builtin.set_fact:
    __cluster_first_reason: "{{ __cluster_stop_reason | default('') }}"
    __cluster_task_error: >-
      {{ "at the task '" ~ ansible_failed_task.name | default('unknown') ~ "': " ~ ansible_failed_result.msg | default('no message')
         if ansible_failed_result is defined else '' }}
    __cluster_way_back_error: ""
    # A task of the way back may register this. Its list stays has what only the node could know: see WayBack.
    __cluster_undone: {}
    __cluster_roll_call: [answers]

- name: Look at the cluster, if no watch has just done that
  ansible.builtin.include_tasks: ../../cluster/tasks/observe.yml
  vars:
    cluster_watched: ""
    cluster_looks_once: true
  when: __cluster_judge.verdict | default('') != 'harm'

- name: Compare the node with its saved state
  steadfast.ha.cluster_checkpoint:
    step: compare
  register: __cluster_difference
  failed_when: false

- name: Plan the way back
  steadfast.ha.cluster_way_back:
  register: __cluster_plan
  run_once: true

- name: Go back
  when: __cluster_plan.failure.decision == 'back'
  block:
    - name: Carry out the way back
      any_errors_fatal: true
      vars:
        __cluster_is_watched: true
      block:
        - name: Open the firewall for former members and ports
          steadfast.ha.node_apply:
            change: "{{ __cluster_steps.node_reopen.change }}"
          when: "'node_reopen' in __cluster_steps"

        - name: Take the daemons back
          ansible.builtin.include_tasks: "{{ role_path }}/tasks/way_back.yml"

        - name: Restore the settings of the machine
          steadfast.ha.cluster_checkpoint:
            step: restore
            restore: "{{ __cluster_steps.node_restore }}"
          when: "'node_restore' in __cluster_steps"
      rescue:
        - name: Record why the way back has failed
          ansible.builtin.set_fact:
            __cluster_way_back_error: >-
              {{ __cluster_stop_reason if __cluster_stop_reason | default('') != __cluster_first_reason
                 else 'on ' ~ inventory_hostname ~ ': ' ~ ansible_failed_result.msg | default('another node has failed') }}

    - name: Check that the former state serves again
      ansible.builtin.include_tasks: ../../cluster/tasks/observe.yml
      vars:
        cluster_watched: recheck

# While a node may have the change, all keep the saved state. So the next run can go on.
- name: Remove the saved state, or record how far the way back has come
  steadfast.ha.cluster_checkpoint:
    step: "{{ __cluster_plan.failure | steadfast.ha.cluster_last_step(inventory_hostname, __cluster_way_back_error) }}"
  register: __cluster_difference
  failed_when: false

# The last host that answers prints the message.
- name: Answer the last roll call
  ansible.builtin.set_fact:
    __cluster_roll_call: "{{ __cluster_roll_call + ['answers'] }}"

- name: Say what has happened
  steadfast.ha.cluster_report:
  register: __cluster_plan
  run_once: true

- name: End the roll call
  ansible.builtin.set_fact:
    __cluster_roll_call: []
