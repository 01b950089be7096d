---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The beginning of a cluster's turn. Its plan was made without the lock.
- name: Stop if the change of an earlier cluster has failed
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: >-
      STOPPED: {{ __cluster_stage.title }} is left as it is, because the change of {{ __cluster_plan.failed_cluster }} has failed.
      The same change might do harm here. Fix the cause and run this again. To work on one cluster only, add --limit.
  when: __cluster_plan.failed_cluster is defined

- name: Lock the cluster
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/take_lock.yml"
  vars:
    cluster_locked: "{{ __cluster_stage }}"

- name: Make sure that the plan holds
  vars:
    cluster_is_main: true
    # Another cluster may have changed since, or another run may have had the lock.
    __cluster_is_outdated: >-
      {{ not __cluster_stage.is_alone
         or __cluster_lock.results | default([]) | selectattr('is_outdated', 'defined') | selectattr('is_outdated') | list | length > 0 }}
  block:
    - name: Stop at a refusal, or begin the change
      ansible.builtin.include_tasks: ../../cluster/tasks/begin.yml
      when: not __cluster_is_outdated

    - name: Read the nodes again, and make a new plan
      ansible.builtin.include_tasks: ../../cluster/tasks/plan.yml
      when: __cluster_is_outdated
