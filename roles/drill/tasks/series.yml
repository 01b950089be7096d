---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run each drill
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/step.yml"
  loop: "{{ query('steadfast.ha.drill_pending', 'steps') }}"
  loop_control:
    loop_var: __drill_title

- name: Run the remaining drills, if one had to be repeated
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/series.yml"
  when: query('steadfast.ha.drill_pending', 'steps') | length > 0
