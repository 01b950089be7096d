---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# An earlier run has ended before its last check.
- name: Forget the failures of earlier tasks
  ansible.builtin.set_fact:
    __cluster_stop_reason: ""
    __cluster_judge: {}
    __cluster_health: {}

- name: Judge the unfinished change
  ansible.builtin.include_tasks: ../../cluster/tasks/observe.yml
  when: not __cluster_plan.transaction.is_undoing

- name: Take the unfinished change back
  ansible.builtin.include_tasks:
    file: ../../cluster/tasks/go_back.yml
    apply: {any_errors_fatal: false}
  vars:
    cluster_resumes: true
  when: __cluster_plan.transaction.is_undoing or __cluster_judge.verdict == 'harm'

- name: Stop if this run would repeat the outage, or if the play has ended for a host
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __cluster_plan.error }}"
    cluster_batch: "{{ __cluster_plan.hosts }}"
  when: __cluster_plan.error | length > 0

- name: Read the nodes again, and plan this run
  ansible.builtin.include_tasks: ../../cluster/tasks/plan.yml
  vars:
    cluster_is_resumed: true
