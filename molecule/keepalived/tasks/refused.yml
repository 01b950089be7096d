---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# One request that has to be refused on every node, with these words.

- name: Expect a refusal
  block:
    - name: Ask for {{ asked.words }}
      ansible.builtin.include_role:
        name: steadfast.ha.keepalived
      vars:
        keepalived_instances: "{{ asked.instances }}"
        keepalived_host_extra: "{{ 'no_such_keyword yes' if inventory_hostname == asked.spoiled | default('') else '' }}"

    - name: Note that nobody objected
      ansible.builtin.set_fact:
        refusal: ""
  rescue:
    - name: Note what was said
      ansible.builtin.set_fact:
        refusal: "{{ ansible_failed_result.msg | default('') }}"
      # the plan is made once, and so is its refusal
      run_once: true

- name: Fail unless it was refused in these words
  ansible.builtin.assert:
    that: refusal | regex_replace('\\s+', ' ') is search(asked.words)
    fail_msg: "Expected a refusal with '{{ asked.words }}', found '{{ refusal | default('none', true) }}'."
    quiet: true
