---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

redis_cluster_instances:
  - {port: 7000}
  - {port: 7001}
redis_cluster_maxmemory: 640mb
redis_cluster_maxmemory_policy: volatile-lru
redis_cluster_packages: [redis-server, redis-redisearch]
redis_cluster_config:
  loadmodule: /usr/lib/redis/modules/redisearch.so
