---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The health check that operators run. It changes nothing. The system's verify.yml has registered its params.
- name: Check the health of the cluster
  ansible.builtin.include_tasks: "{{ __cluster_shared_tasks }}/{{ __cluster_check }}.yml"
  loop: [health, verify_node]
  loop_control:
    loop_var: __cluster_check
  vars:
    __cluster_settle_timeout: "{{ [cluster_wait | default(10) | float, __maintain_wait | default(0) | float] | max }}"
    __cluster_is_verifying: true
    __cluster_plan: {expected: {}}

- name: Save the result for AWX and for the JSON output
  ansible.builtin.set_stats:
    data:
      ha_result:
        system: "{{ cluster_system }}"
        verb: verify
        health: "{{ __cluster_health.msg }}"
        warnings: "{{ __cluster_health.notes }}"
    aggregate: false
  run_once: true
  when: __maintain_node is not defined
