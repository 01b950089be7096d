---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Let a replica take over from {{ cluster_turn.name }}
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  steadfast.ha.redis_cluster:
    state: failover
    targets: ["{{ cluster_turn.name }}"]
    nodes: "{{ __redis_cluster_nodes_in_turn }}"
  register: __redis_cluster_failover
  # Not ignore_errors: a template there switches any_errors_fatal off, whatever its value.
  failed_when: __redis_cluster_failover is failed and cluster_turn.needs_failover | bool
