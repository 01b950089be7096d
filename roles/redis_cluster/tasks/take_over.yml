---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Promote the replicas that have better data than their master
  steadfast.ha.redis_cluster_step:
    step: take_over
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_steps.take_over.ports }}"
  when: "'take_over' in __cluster_steps"

- name: Start the instances that had to wait until the replicas were promoted
  steadfast.ha.redis_cluster_step:
    step: apply
    config: "{{ __redis_cluster_config }}"
    actions: "{{ __cluster_steps.apply_later.actions }}"
    preparations: "{{ __cluster_steps.apply_later.preparations }}"
  when: "'apply_later' in __cluster_steps"
