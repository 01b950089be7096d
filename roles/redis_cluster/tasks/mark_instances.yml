---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Set whether the instances of this node take over, or fail back
  steadfast.ha.redis_cluster_step:
    step: apply
    config: "{{ __redis_cluster_config }}"
    actions: "{{ cluster_turn.actions }}"

- name: Wait until the node is healthy
  ansible.builtin.import_tasks: "{{ role_path | dirname }}/cluster/tasks/wait_healthy.yml"
  when: cluster_turn.expected is defined
