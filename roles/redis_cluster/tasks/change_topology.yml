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
    planned_losses: "{{ __cluster_steps.topology.planned_losses }}"
    allow_data_move: "{{ __redis_cluster_config.goal.allow_data_move }}"
    check_memory: "{{ __redis_cluster_config.goal.check_memory }}"
    batch_keys: "{{ __cluster_steps.topology.batch_keys }}"
    pause_ms: "{{ __cluster_steps.topology.pause_ms }}"
    progress_file: "{{ __cluster_steps.topology.progress_file }}"
    keep_dir: "{{ __cluster_steps.topology.keep_dir }}"
  register: __redis_cluster_topology
  when: "'topology' in __cluster_steps"
  # The next task prints the reason once.
  failed_when: false

- name: Stop if the change of the topology was refused or has failed
  ansible.builtin.include_tasks: ../../cluster/tasks/fail.yml
  vars:
    cluster_error: "{{ __redis_cluster_result.msg | default('The module redis_cluster has crashed. Run again with -v') }}"
    __redis_cluster_result: "{{ hostvars[__redis_cluster_config.coordinator]['__redis_cluster_topology'] | default({}) }}"
  when:
    # Since ansible-core 2.19, a module that has crashed has no msg.
    - __redis_cluster_result.msg is defined or __redis_cluster_result.failed_when_suppressed_exception is defined
    # The restarts may be what the cluster needs. The run still ends with the health check.
    - not __cluster_plan.steps[__redis_cluster_config.coordinator].topology.tolerates_failure

- name: Show the changes of the topology
  ansible.builtin.debug:
    msg: "{{ __redis_cluster_topology.done }}"
  when: __redis_cluster_topology.done | default([]) | length > 0
