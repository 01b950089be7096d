---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restore the keys of one RDB snapshot
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  block:
    - name: Upload the RDB file of the backup to a Redis node
      ansible.builtin.copy:
        src: "{{ __redis_cluster_snapshot }}"
        dest: "{{ redis_cluster_data_dir }}/restore.rdb"
        owner: root
        group: root
        mode: "0600"

    - name: Copy the keys of the snapshot into the cluster
      steadfast.ha.redis_restore:
        file: "{{ redis_cluster_data_dir }}/restore.rdb"
        binary: "{{ redis_cluster_binary }}"
        user: "{{ redis_cluster_service_user }}"
        replace: "{{ redis_cluster_restore_replaces | default(false) }}"
      register: __redis_cluster_restored

    - name: Show the number of copied keys
      ansible.builtin.debug:
        msg: >-
          {{ __redis_cluster_snapshot | basename }}: {{ __redis_cluster_restored.copied }} of {{ __redis_cluster_restored['keys'] }} keys copied,
          {{ __redis_cluster_restored.present }} were there
  always:
    - name: Remove the uploaded RDB file
      ansible.builtin.file:
        path: "{{ redis_cluster_data_dir }}/restore.rdb"
        state: absent
