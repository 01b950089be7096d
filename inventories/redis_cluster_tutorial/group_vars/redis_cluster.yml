---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

redis_cluster_instances:
  - {port: 7000}
  - {port: 7001}
  - {port: 7002}
  - {port: 7003}
  - {port: 7004}
  - {port: 7005}
redis_cluster_address: "{{ ansible_host }}"
redis_cluster_node_timeout: 5000
redis_cluster_appendonly: true
# there is one machine only
redis_cluster_anti_affinity: preferred
# The tutorial's source archive instead of the distribution's package would be:
# redis_cluster_source:
#   url: https://download.redis.io/releases/redis-7.2.5.tar.gz
#   checksum: sha256:WHAT-THE-PROJECT-PUBLISHES-FOR-IT
#   version: 7.2.5
# The tutorial's password, jijiji, would be refused. Without one the role makes it:
#   cat /etc/steadfast-redis/password
