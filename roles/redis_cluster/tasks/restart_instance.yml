---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Let a replica take over
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  steadfast.ha.redis_cluster:
    state: failover
    targets: ["{{ cluster_turn.name }}"]
    nodes: "{{ __redis_cluster_nodes_in_turn }}"
  register: __redis_cluster_failover
  # Not ignore_errors: a template there switches any_errors_fatal off, whatever its value.
  failed_when: __redis_cluster_failover is failed and cluster_turn.needs_failover | bool
  when: cluster_turn.fails_over

- name: Save an RDB snapshot before the restart of {{ cluster_turn.name }}
  steadfast.ha.redis_cluster_step:
    step: snapshot
    config: "{{ __redis_cluster_config }}"
    ports: ["{{ cluster_turn.port }}"]
    rollback_dir: "{{ __cluster_values.by_host[inventory_hostname].rollback_dir }}-restart"
  when: cluster_turn.takes_snapshot

- name: Restart the Redis instance {{ cluster_turn.name }}
  steadfast.ha.redis_cluster_step:
    step: restart
    config: "{{ __redis_cluster_config }}"
    ports: ["{{ cluster_turn.port }}"]

- name: Wait until the cluster is healthy
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/wait_healthy.yml"
  when: not cluster_turn.is_forced

# With the consent restart-while-unhealthy, the next turn follows even if problems remain.
- name: Wait for the cluster to settle
  steadfast.ha.cluster_wait:
    expected: "{{ cluster_turn.expected }}"
  when: cluster_turn.is_forced

# An operator may have chosen this master.
- name: Make the instance a master again, if it was one
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  steadfast.ha.redis_cluster:
    state: failover
    targets: ["{{ cluster_turn.name }}"]
    target_role: master
    nodes: "{{ __redis_cluster_nodes_in_turn }}"
  register: __redis_cluster_failback
  when:
    - cluster_turn.fails_over and __cluster_turn_result.msg is undefined
    - __redis_cluster_failover is changed  # noqa: no-handler - it has to happen within this turn
  failed_when: __redis_cluster_failback is failed and cluster_turn.needs_failover | bool
