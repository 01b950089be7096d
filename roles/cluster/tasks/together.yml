---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs cluster_together_file on cluster_hosts. Each of them finishes it, even if another one fails.
- name: Clear the recorded error of an earlier task file
  ansible.builtin.set_fact:
    __cluster_failure: ""
    __cluster_turn_result: {}

- name: Run a task file on several hosts
  when: inventory_hostname in cluster_hosts
  any_errors_fatal: false
  block:
    - name: Run the task file
      ansible.builtin.include_tasks: "{{ cluster_together_file }}"
  rescue:
    - name: Record why this host has failed
      ansible.builtin.set_fact:
        __cluster_failure: "on {{ inventory_hostname }}: {{ ansible_failed_result.msg | default('no message') }}"

- name: Answer the roll call of a way back
  ansible.builtin.set_fact:
    __cluster_roll_call: "{{ __cluster_roll_call + ['answers'] }}"
  when: __cluster_roll_call | default([]) | length > 0

# Every host fails. If only one did, and the caller rescued it, the others would go on.
- name: Stop if a host has failed
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "STOPPED: the change failed {{ __cluster_failures | join('; ') }} -- {{ cluster_note }}"
    __cluster_failures: "{{ cluster_hosts | steadfast.ha.cluster_failures(ansible_play_hosts, hostvars, __cluster_roll_call | default([])) }}"
  when: __cluster_failures | length > 0
