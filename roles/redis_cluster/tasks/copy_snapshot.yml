---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Not in the data directory: the account of the server may be able to replace files there.
- name: Create a temporary file for the RDB snapshot
  ansible.builtin.tempfile:
    path: /var/tmp
    prefix: steadfast-redis-
    suffix: .rdb
  register: __redis_cluster_upload

- name: Restore the keys of one RDB snapshot
  module_defaults:
    group/steadfast.ha.redis_cluster: "{{ __redis_cluster_connection }}"
  block:
    - name: Upload the RDB file of the backup to a Redis node
      ansible.builtin.copy:
        src: "{{ __redis_cluster_snapshot }}"
        dest: "{{ __redis_cluster_upload.path }}"
        mode: "0600"
      diff: false

    - name: Read the snapshot, and {{ __redis_cluster_pass[0] ~ " its keys" }}
      steadfast.ha.redis_restore:
        file: "{{ __redis_cluster_upload.path }}"
        binary: "{{ __redis_cluster_config.server.binary }}"
        user: "{{ __redis_cluster_config.server.user }}"
        replace: "{{ __cluster_steps.copy_keys.replaces }}"
        config_file: "{{ __cluster_steps.copy_keys.config_file }}"
        check_memory: "{{ __redis_cluster_config.goal.check_memory }}"
        spaces: "{{ __cluster_steps.copy_keys.spaces }}"
        reserved: >-
          {{ __redis_cluster_restored.reserved
          if __redis_cluster_is_checking | bool and __redis_cluster_snapshot != __cluster_steps.copy_keys.files[0] else {} }}
      check_mode: "{{ __redis_cluster_is_checking }}"
      register: __redis_cluster_restored

    - name: Show the number of copied keys
      ansible.builtin.debug:
        msg: >-
          {{ __redis_cluster_snapshot | basename }}: {{ __redis_cluster_restored.copied }} of {{ __redis_cluster_restored['keys'] }} keys copied,
          {{ __redis_cluster_restored.present }} were there
      when: not __redis_cluster_is_checking | bool
  always:
    - name: Remove the uploaded RDB file
      steadfast.ha.node_files:
        files:
          - {path: ["{{ __redis_cluster_upload.path }}"], state: absent}
