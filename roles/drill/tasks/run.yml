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

- name: Lock the cluster
  ansible.builtin.include_role:
    name: steadfast.ha.cluster
    tasks_from: lock_cluster
    apply:
      become: "{{ drill_become }}"
  vars:
    cluster_locked: "{{ __drill_cluster }}"
  when: __drill_beginning.may_break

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

- name: Show the verdict of the drills
  steadfast.ha.drill_step:
    phase: end
  register: drill_result
