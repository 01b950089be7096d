---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Promote the replicas that have better data than their master
  steadfast.ha.redis_instance:
    state: promoted
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __redis_cluster_plan.details.promoted[inventory_hostname] }}"

- name: Start the instances that these replicas would have copied
  steadfast.ha.redis_instance:
    state: applied
    config: "{{ __redis_cluster_config }}"
    actions: "{{ __redis_cluster_plan.details.held_actions[inventory_hostname] }}"
    preparations: "{{ __redis_cluster_plan.details.preparations[inventory_hostname] }}"
