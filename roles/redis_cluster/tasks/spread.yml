---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Promote new instances, so that masters are spread evenly over the machines
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  steadfast.ha.redis_cluster:
    state: spread
    targets: "{{ __cluster_plan.details.new }}"
  when: __redis_cluster_config.is_coordinator
