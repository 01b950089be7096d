---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

redis_cluster_group: cache
redis_cluster_instances:
  - {port: 7000}
  - {port: 7001}
redis_cluster_client_sources: [192.0.2.0/24]
# From vault.yml in this directory, which you create.
redis_cluster_password: "{{ vault_cache_password }}"
