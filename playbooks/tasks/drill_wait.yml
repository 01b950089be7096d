---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Waits for a condition instead of for a time: on each of __drill_wait_hosts, __drill_wait_command exits 0 (if
# __drill_has_command), and the health rules of ha_system hold (if it is set).

# `until` does not try again on a node that cannot be reached, and one that has just got its power back cannot be.
- name: Wait until the nodes can be reached
  ansible.builtin.wait_for_connection:
    timeout: "{{ __drill_seconds | int }}"
    sleep: 1
  delegate_to: "{{ item }}"
  loop: "{{ __drill_wait_hosts }}"
  when: __drill_step.fault in ['power_on', 'power_off', 'reboot', 'nic_down', 'heal']

# It is an operator's command, which may be a pipeline, so it needs a shell.

- name: Wait until {{ __drill_wait_for }} # noqa: command-instead-of-shell
  ansible.builtin.shell:
    cmd: "{{ __drill_wait_command }}"
  vars:
    node: "{{ item }}"
  environment:
    NODE: "{{ item }}"
    TARGET: "{{ __drill_target }}"
  delegate_to: "{{ item }}"
  become: "{{ __drill_become }}"
  loop: "{{ __drill_wait_hosts }}"
  register: __drill_waited
  until: __drill_waited.rc is defined and __drill_waited.rc == 0
  retries: "{{ __drill_seconds | int }}"
  delay: 1
  changed_when: false
  check_mode: false
  when: __drill_has_command | bool

- name: Apply the health rules of the system
  ansible.builtin.include_tasks: drill_health.yml
  when: ha_system is defined
