---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Let a replica take over
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  steadfast.ha.redis_cluster:
    state: failover
    targets: ["{{ __cluster_steps.fail_over.name }}"]
    nodes: "{{ __redis_cluster_nodes_in_turn }}"
  register: __redis_cluster_failover
  # Not ignore_errors: a template there switches any_errors_fatal off, whatever its value.
  failed_when: __redis_cluster_failover is failed and __cluster_steps.fail_over.is_required | bool
  when: "'fail_over' in __cluster_steps"

# The first master hands over in a turn of its own, so that this is watched before it restarts.
- name: Remember that the instance was a master
  ansible.builtin.set_fact:
    __redis_cluster_former_master: "{{ __cluster_steps.fail_over.name }}"
  when:
    - "'fail_over' in __cluster_steps"
    - __redis_cluster_failover is changed  # noqa: no-handler - it has to happen within this turn

# In the plan: take a snapshot of N keys, keep a copy.
- name: Save an RDB snapshot before the restart of {{ __cluster_plan.turns[__cluster_turn_number].name }}
  steadfast.ha.redis_cluster_step:
    step: snapshot
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_steps.save.ports }}"
    rollback_dir: "{{ __cluster_steps.save.directory }}"
  when: "'save' in __cluster_steps"

- name: Restart the Redis instance {{ __cluster_plan.turns[__cluster_turn_number].name }}
  steadfast.ha.redis_cluster_step:
    step: restart
    config: "{{ __redis_cluster_config }}"
    ports: ["{{ __cluster_steps.restart.port }}"]
    checkpoint: "{{ __cluster_plan.checkpoint }}"
  when: "'restart' in __cluster_steps"

- name: Wait until the cluster is healthy
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/wait_healthy.yml"

# With the consent restart-while-unhealthy, the next turn follows even if problems remain.
- name: Wait for the cluster to settle
  steadfast.ha.cluster_wait:
    expected: "{{ __cluster_steps.settle.expected }}"
  when: "'settle' in __cluster_steps"

# An operator may have chosen this master.
- name: Make the instance a master again, if it was one
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  steadfast.ha.redis_cluster:
    state: failover
    targets: ["{{ __cluster_steps.fail_back.name }}"]
    target_role: master
    nodes: "{{ __redis_cluster_nodes_in_turn }}"
  register: __redis_cluster_failback
  when:
    - "'fail_back' in __cluster_steps"
    - __cluster_turn_result.msg is undefined
    - __redis_cluster_former_master | default('') == __cluster_plan.turns[__cluster_turn_number].name
  failed_when: __redis_cluster_failback is failed and __cluster_steps.fail_back.is_required | bool
