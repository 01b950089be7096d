---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Restart an instance that saves nothing
  hosts: redis_cluster
  vars:
    redis_cluster_mode: standalone
    redis_cluster_instances: [{port: 7101}]
    redis_cluster_appendonly: false
    redis_cluster_save_points: []
    cli: REDISCLI_AUTH=$(cat /etc/steadfast-redis/password) redis-cli -s /run/steadfast-redis/7101/socket
  tasks:
    - name: Start the instance
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster

    - name: Write a key
      ansible.builtin.command:
        argv: [sh, -ec, "{{ cli }} set key value"]
      changed_when: true

    - name: Change a setting that needs a restart
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
      vars:
        redis_cluster_config: {tcp-backlog: 300}

    - name: Check the key and the backup, and that the next start loads no old keys
      ansible.builtin.shell: |
        set -ex
        test "$({{ cli }} get key)" = value
        ls /var/lib/steadfast-redis/before-*-restart/7101/dump.rdb
        systemctl restart steadfast-redis@7101
        test "$({{ cli }} dbsize)" = 0
      changed_when: true

    - name: Remove the instance
      ansible.builtin.shell: |
        set -e
        systemctl disable --now steadfast-redis@7101
        rm -r /etc/steadfast-redis/7101.* /etc/systemd/system/steadfast-redis@7101.service /var/lib/steadfast-redis/before-*-restart
      changed_when: true
