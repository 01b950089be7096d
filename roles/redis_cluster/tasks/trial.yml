---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# In the plan: try on a replica; try on one master; try on the other shards. No file is written yet.
- name: Give the new settings to the replicas of one shard
  steadfast.ha.redis_cluster_step:
    step: try
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_steps.try_replicas.ports }}"
    checkpoint: "{{ __cluster_plan.checkpoint }}"
  when: "'try_replicas' in __cluster_steps"

- name: Watch what they have done to the replicas of one shard
  ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
  vars:
    cluster_watched: watch_replicas
  when: "'watch_replicas' in __cluster_plan.phases"

- name: Give the new settings to the master of that shard
  steadfast.ha.redis_cluster_step:
    step: try
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_steps.try_master.ports }}"
    checkpoint: "{{ __cluster_plan.checkpoint }}"
  when: "'try_master' in __cluster_steps"

- name: Watch what they have done to the master of that shard
  ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
  vars:
    cluster_watched: watch_master
  when: "'watch_master' in __cluster_plan.phases"

- name: Give the new settings to the other shards
  steadfast.ha.redis_cluster_step:
    step: try
    config: "{{ __redis_cluster_config }}"
    ports: "{{ __cluster_steps.try_others.ports }}"
    checkpoint: "{{ __cluster_plan.checkpoint }}"
  when: "'try_others' in __cluster_steps"

- name: Watch what they have done to the other shards
  ansible.builtin.include_tasks: ../../cluster/tasks/watch.yml
  vars:
    cluster_watched: watch_others
  when: "'watch_others' in __cluster_plan.phases"
