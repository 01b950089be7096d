---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until the cluster is healthy
  steadfast.ha.drill_step:
    phase: check
  loop: "{{ query('steadfast.ha.drill_pending', 'check') }}"
  delegate_to: "{{ item }}"
  become: "{{ drill_become }}"
  check_mode: false

- name: Check again if the service is still moving between nodes
  ansible.builtin.include_tasks: "{{ role_path }}/tasks/check.yml"
  when: query('steadfast.ha.drill_pending', 'check') | length > 0
