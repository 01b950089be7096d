---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Runs the role, and expects an error that matches case.refusal. The first node reports the error for all.

- name: Expect a refusal
  block:
    - name: Run the role
      ansible.builtin.include_role:
        name: steadfast.ha.pacemaker
      vars:
        pacemaker_resources: "{{ case.resources | default([]) }}"
        pacemaker_scope: "{{ case.scope | default('additive') }}"

    - name: Record that the role passed
      ansible.builtin.set_fact:
        refusal: ""
  rescue:
    - name: Record the error message
      ansible.builtin.set_fact:
        refusal: "{{ ansible_failed_result.msg | default('') }}"

- name: Fail unless the error message matches
  ansible.builtin.assert:
    that: refusal is search(case.refusal)
    fail_msg: "Expected a refusal with '{{ case.refusal }}', found '{{ refusal | default('none', true) }}'."
    quiet: true
  run_once: true
