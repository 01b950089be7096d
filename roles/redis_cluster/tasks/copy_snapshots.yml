---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Copy the snapshots into the cluster
  when: inventory_hostname == __redis_cluster_plan.details.coordinator
  vars:
    __redis_cluster_snapshots: >-
      {{ (lookup('ansible.builtin.file', redis_cluster_backup_dir ~ '/shards.json') | from_json).shards | map(attribute='master')
         | map('regex_replace', '^(.*):([0-9]+)$', redis_cluster_backup_dir ~ '/\1-\2.rdb') | list }}
  block:
    - name: Fail unless the backup is complete
      ansible.builtin.assert:
        that:
          - query('ansible.builtin.fileglob', redis_cluster_backup_dir ~ '/shards.json') | length > 0
          - query('ansible.builtin.fileglob', *__redis_cluster_snapshots) | length == __redis_cluster_snapshots | length
        fail_msg: "Nothing was copied. {{ redis_cluster_backup_dir }} needs shards.json, and a file HOST-PORT.rdb for each master in it."
        quiet: true

    - name: Restore one snapshot at a time
      ansible.builtin.include_tasks: "{{ __cluster_system_tasks }}/copy_snapshot.yml"
      loop: "{{ __redis_cluster_snapshots }}"
      loop_control:
        loop_var: __redis_cluster_snapshot
