---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

- name: Run a standalone instance from a template of the user
  hosts: redis_cluster
  vars:
    redis_cluster_config_template: my-redis.conf.j2
    redis_cluster_mode: standalone
    redis_cluster_instances: [{port: 7100}]
  tasks:
    - name: Write the file that the template includes
      ansible.builtin.copy:
        dest: /etc/redis-site.conf
        content: "port 6379\nslowlog-max-len 77\n"
        mode: "0644"

    - name: Start the standalone instance
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster

    - name: Verify the standalone instance
      ansible.builtin.include_role:
        name: steadfast.ha.redis_cluster
        tasks_from: verify
