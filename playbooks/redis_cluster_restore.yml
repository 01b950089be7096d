---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Copies a backup into a running cluster, with any number of shards. Existing keys are kept,
# unless -e redis_cluster_restore_replaces=true:
#   ansible-playbook steadfast.ha.redis_cluster_restore -e redis_cluster_backup_dir=/srv/backup/redis
- name: Restore into the Redis cluster
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('redis_cluster') }}"
  vars_files: [vars/target.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Restore the snapshots into the cluster
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: restore
