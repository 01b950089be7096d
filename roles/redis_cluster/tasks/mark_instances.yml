---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Allow a takeover by the instances of this node, or exempt from failback
  steadfast.ha.redis_cluster_step:
    step: apply
    config: "{{ __redis_cluster_config }}"
    actions: "{{ __cluster_steps.mark_before.actions }}"
  when: "'mark_before' in __cluster_steps"

- name: Let each instance of this node stay a replica, or stay a master
  steadfast.ha.redis_cluster_step:
    step: apply
    config: "{{ __redis_cluster_config }}"
    actions: "{{ __cluster_steps.mark_after.actions }}"
  when: "'mark_after' in __cluster_steps"

- name: Wait until the node is healthy
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/wait_healthy.yml"
