---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Read the cluster, and print the plan
  ansible.builtin.include_tasks: "{{ __cluster_system_tasks }}/{{ cluster_plan_file | default('plan') }}.yml"

- name: Carry out the plan
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/main.yml"

- name: Go on with the next phase, if the plan has one
  ansible.builtin.include_tasks: "{{ __cluster_shared_tasks }}/next_phase.yml"
  when: __cluster_plan.next_phase | length > 0
