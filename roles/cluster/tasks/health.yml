---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Wait until every node is healthy
  steadfast.ha.cluster_state:
    system: "{{ cluster_system }}"
    wait: "{{ __cluster_health.wait | default(__cluster_settle_timeout) }}"
    parts: "{{ ['files', 'runtime', 'machine'] + (__cluster_is_verifying | default(false)) | ternary(['slow'], []) }}"
    absent: "{{ __cluster_absent }}"
    expected: "{{ cluster_expected | default(__cluster_plan.expected[inventory_hostname] | default({})) | combine(__cluster_common_expected) }}"
  register: __cluster_state

- name: Connect to the services as a client
  steadfast.ha.cluster_client:
    system: "{{ cluster_system }}"
  register: __cluster_answers

- name: Check the health of the whole cluster
  steadfast.ha.cluster_health:
    system: "{{ cluster_system }}"
    last: "{{ __cluster_health | default({}) }}"
    baseline: "{{ __cluster_plan.baseline | default(omit) }}"
    strict: "{{ __cluster_is_verifying | default(false) }}"
  register: __cluster_health
  run_once: true

- name: Repeat the health check, or fail
  ansible.builtin.include_tasks:
    file: "{{ __cluster_shared_tasks }}/{{ (__cluster_health.verdict == 'again') | ternary('health', 'fail') }}.yml"
  when: __cluster_health.verdict in ['again', 'unhealthy']
  vars:
    cluster_error: "{{ __cluster_health.msg }}"
