---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Promote the replicas that have better data than their master
  steadfast.ha.redis_cluster_step:
    step: take_over
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_plan.details.promoted[inventory_hostname] }}"

- name: Start the instances that had to wait until the replicas were promoted
  steadfast.ha.redis_cluster_step:
    step: apply
    config: "{{ __redis_cluster_config }}"
    actions: "{{ __cluster_plan.details.deferred_actions[inventory_hostname] }}"
    preparations: "{{ __cluster_plan.details.preparations[inventory_hostname] }}"
