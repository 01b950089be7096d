---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

# Fetches a snapshot of every master to the controller, with the map of slots:
#   ansible-playbook steadfast.ha.redis_cluster_backup -e redis_cluster_backup_dir=/srv/backup/redis
# The snapshots of different masters may be some seconds apart.
- name: Backup of the Redis cluster
  hosts: "{{ __target_found }}"
  vars:
    __target: "{{ target | default('redis_cluster') }}"
  vars_files: [vars/target.yml]
  become: true
  gather_facts: false
  tasks:
    - name: Fetch a snapshot of each Redis master
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: backup
