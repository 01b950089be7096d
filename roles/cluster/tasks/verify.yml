---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# The health check that operators run. It changes nothing. The system's verify.yml has registered its params.
- name: Check the variables
  steadfast.ha.cluster_request:
    system: "{{ cluster_system }}"
    # the name of the group may be known only to the play that made the cluster
    members: "{{ ansible_play_hosts_all }}"
  register: __cluster_request
  when: lookup('ansible.builtin.vars', '__' ~ cluster_system ~ '_params', default='') == ''

- name: Check the health of the cluster
  ansible.builtin.include_tasks: "{{ __cluster_shared_tasks }}/{{ __cluster_check }}.yml"
  loop: [health, chores]
  loop_control:
    loop_var: __cluster_check
  vars:
    __cluster_settle_timeout: "{{ cluster_wait | default(10) }}"
    __cluster_requests: __cluster_request
    __cluster_plan: {expected: {}}
