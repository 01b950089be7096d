---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - >-
    redis_cluster - a setting that needs no restart goes to one shard first, and each step is judged by a write.
    See ``docs/systems/redis-cluster-changes.md``.
breaking_changes:
  - >-
    redis_cluster - a change needs your consent if it takes a login, a right, an address or a command from a connected client, or asks it for a certificate.
    Change that client first, or add ``-e ha_accept=user-loses-rights`` or ``-e ha_accept=shuts-out-clients``, as the refusal says.
  - >-
    redis_cluster - the plan refuses a new ``min-replicas-to-write`` above ``redis_cluster_replicas``, because each write would fail. Lower it, or accept
    ``writes-need-all-replicas`` if each shard has enough replicas.
  - >-
    redis_cluster - a run is refused if the inventory gives all instances other ports. It formed an empty second cluster, and its firewall no longer closed
    the ports of the first one. If you want a second cluster on these hosts, add ``-e ha_accept=second-cluster``.
bugfixes:
  - >-
    redis_cluster - with ``redis_cluster_keep_clear_port`` and Redis 7.2 or newer, a drill called all members unreachable.
    It asked them by TLS at the port without TLS.
