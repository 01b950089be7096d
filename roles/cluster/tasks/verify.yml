---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The health check that operators run. It changes nothing. The system's verify.yml has registered its params.
# cluster_checks names more task files of the system's role.
- name: Check the health of the cluster
  ansible.builtin.include_tasks:
    file: "{{ __cluster_system_tasks if __cluster_check in cluster_checks | default([]) else __cluster_shared_tasks }}/{{ __cluster_check }}.yml"
  loop: "{{ ['health', 'verify_node'] + cluster_checks | default([]) }}"
  loop_control:
    loop_var: __cluster_check
  vars:
    __cluster_settle_timeout: "{{ [cluster_wait | default(10) | float, __maintain_wait | default(0) | float] | max }}"
    __cluster_is_verifying: true
    __cluster_plan: {expected: {}}

- name: Report the result
  ansible.builtin.import_tasks: "{{ role_path }}/tasks/result.yml"
  vars:
    __cluster_is_verifying: true
