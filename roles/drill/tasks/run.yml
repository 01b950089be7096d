---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The state machine is in module_utils/drill/engine. It says which hosts have something to do in each task.
- name: Find the cluster, and check the variables
  steadfast.ha.drill_step:
    phase: "{{ __drill_kind }}"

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
