---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Verify may give cluster_wait (seconds) and cluster_expected (more arguments for SYSTEM_info).
- name: Wait until every node is healthy
  steadfast.ha.cluster_state:
    wait: "{{ cluster_wait | default(omit) }}"
    expected: "{{ cluster_expected | default(omit) }}"
  register: __cluster_state

- name: Connect to the services as a client
  steadfast.ha.cluster_client:
  register: __cluster_client

- name: Check the health of the whole cluster
  steadfast.ha.cluster_health:
  register: __cluster_health
  run_once: true

- name: Act on the verdict
  vars:
    __cluster_own_health: "{{ __cluster_health.by_stage[__cluster_stage.id] | default(__cluster_health) }}"
  block:
    - name: Stop if the cluster is not healthy
      ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
      vars:
        cluster_error: "{{ __cluster_own_health.msg }}"
      when: __cluster_own_health.verdict == 'unhealthy'

    - name: Repeat the check, if the nodes have not settled
      ansible.builtin.include_tasks: ../../cluster/tasks/health.yml
      vars:
        cluster_is_repeated: true
      when: __cluster_own_health.verdict == 'again'
