---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Change masters, replicas and slots
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  steadfast.ha.redis_cluster:
    state: "{{ __redis_cluster_config.goal.state }}"
    targets: "{{ __redis_cluster_config.goal.targets }}"
    target_role: "{{ __redis_cluster_config.goal.target_role }}"
    leaving: "{{ __redis_cluster_config.goal.leaving }}"
    allowed_repairs: "{{ __redis_cluster_config.goal.allowed_repairs }}"
    planned_losses: "{{ __cluster_plan.details.planned_losses }}"
    allow_data_move: "{{ __redis_cluster_config.goal.allow_data_move }}"
    check_memory: "{{ __redis_cluster_config.goal.check_memory }}"
    batch_keys: "{{ redis_cluster_move_batch }}"
    pause_ms: "{{ redis_cluster_move_pause }}"
    progress_file: "{{ redis_cluster_runtime_dir }}/progress.json"
    keep_dir: "{{ redis_cluster_data_dir }}/discarded"
  register: __redis_cluster_topology
  when: __redis_cluster_config.is_coordinator
  # The next task prints the reason once.
  failed_when: false

- name: Stop if the change of the topology was refused or has failed
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __redis_cluster_result.msg | default('The module redis_cluster has crashed. Run again with -v') }}"
    __redis_cluster_result: "{{ hostvars[__cluster_plan.details.coordinator]['__redis_cluster_topology'] | default({}) }}"
  when:
    # Since ansible-core 2.19, a module that has crashed has no msg.
    - __redis_cluster_result.msg is defined or __redis_cluster_result.failed_when_suppressed_exception is defined
    # The restarts may be what the cluster needs. The run still ends with the health check.
    - not __cluster_plan.details.tolerates_failed_repair

- name: Show the changes of the topology
  ansible.builtin.debug:
    msg: "{{ __redis_cluster_topology.done }}"
  when: __redis_cluster_topology.done | default([]) | length > 0
