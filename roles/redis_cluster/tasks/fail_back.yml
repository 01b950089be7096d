---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# An operator may have chosen this master.
- name: Fail back to the restarted master {{ cluster_turn.name }}
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  steadfast.ha.redis_cluster:
    state: failover
    targets: ["{{ cluster_turn.name }}"]
    target_role: master
    nodes: "{{ __redis_cluster_nodes_in_turn }}"
  register: __redis_cluster_failback
  when: __redis_cluster_failover is changed  # noqa: no-handler - it has to happen within this turn
  failed_when: __redis_cluster_failback is failed and cluster_turn.needs_failover | bool
