---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs fault.break on all nodes. The entry point fault.entry of the role has to fail with fault.words.

- name: Break the service
  ansible.builtin.command: "{{ fault.break }}"
  changed_when: true

- name: Expect a failure
  block:
    - name: Run the role
      ansible.builtin.include_role:
        name: steadfast.ha.keepalived
        tasks_from: "{{ fault.entry }}"

    - name: Record that it has passed
      ansible.builtin.set_fact:
        scenario_failure: ""
  rescue:
    - name: Record the failure
      ansible.builtin.set_fact:
        scenario_failure: "{{ ansible_failed_result.msg }}"

- name: Repair the service
  ansible.builtin.command: "{{ fault.repair }}"
  changed_when: true

- name: Fail unless the cause was named
  ansible.builtin.assert:
    that: scenario_failure is search(fault.words)
    fail_msg: "Expected '{{ fault.words }}', got '{{ scenario_failure }}'."
    quiet: true
  run_once: true
