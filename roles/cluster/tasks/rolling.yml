---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs cluster_turn_file, a task file of the system, for each turn of the plan. There, __cluster_steps has the steps of that turn.
- name: Clear the recorded error of an earlier rolling change
  ansible.builtin.set_fact:
    __cluster_failure: ""
    __cluster_turn_result: {}

# All hosts join every include, so that the linear strategy keeps the turns in order.
# The loop has numbers, because Ansible prints its items and a turn may carry secrets.
- name: Change one node at a time
  ansible.builtin.include_tasks: ../../cluster/tasks/turn.yml
  loop: "{{ range(__cluster_plan.turns | length) | list }}"
  loop_control:
    loop_var: __cluster_turn_number
    label: "{{ __cluster_plan.turns[__cluster_turn_number].name }}"
