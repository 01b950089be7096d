---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# For cluster_fact_hosts, which are not in the batch. Their variables may use any fact.
- name: Gather the facts of the members that have none yet
  ansible.builtin.setup:
  delegate_to: "{{ __cluster_member }}"
  delegate_facts: true
  loop: "{{ cluster_fact_hosts }}"
  loop_control:
    loop_var: __cluster_member
  when: "'all' not in hostvars[__cluster_member].ansible_facts.gather_subset | default([])"
  register: __cluster_facts
  ignore_unreachable: true
  any_errors_fatal: false
  failed_when: false
