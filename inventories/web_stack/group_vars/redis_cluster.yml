---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

redis_cluster_instances:
  - {port: 7000}
  - {port: 7001}
redis_cluster_client_sources: [192.0.2.0/24]
# These machines also run Elasticsearch. By default, each system would take most of their memory.
redis_cluster_maxmemory: 1gb
