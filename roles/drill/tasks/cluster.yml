---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Lock the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: lock_cluster
    apply:
      become: "{{ drill_become }}"
  vars:
    cluster_locked: "{{ __drill_lock }}"
  loop: "{{ __drill_series.locks }}"
  loop_control:
    loop_var: __drill_lock
    label: "{{ __drill_lock.system }}"

- name: Check the cluster before the first fault
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/check.yml"

- name: Find a client that reaches the service
  steadfast.ha.drill_step:
    phase: client
  loop: "{{ query('steadfast.ha.drill_pending', 'client') }}"
  delegate_to: "{{ item }}"
  become: false
  check_mode: false

- name: Show the plan
  steadfast.ha.drill_step:
    phase: plan

- name: Run the drills
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/series.yml"

- name: Note the result on the nodes, for steadfast-health
  steadfast.ha.drill_step:
    phase: record
  loop: "{{ query('steadfast.ha.drill_pending', 'nodes') }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"

- name: Show the verdict of the drills, or go on to the next cluster
  steadfast.ha.drill_step:
    phase: end
  register: drill_result
