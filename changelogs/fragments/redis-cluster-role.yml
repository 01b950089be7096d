---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

major_changes:
  - role redis_cluster - a Redis or Valkey cluster, or instances that stand alone, tested by a trial start of the real server before
    anything is touched, reconciled with what is declared, and changed one instance at a time, replicas first.
minor_changes:
  - redis_instance - tests configurations of instances and brings running ones to them without a restart where that is possible.
  - redis_restore - copies a snapshot into a cluster of any number of shards.
  - playbooks redis_cluster, redis_cluster_verify, redis_cluster_failover, redis_cluster_spread, redis_cluster_rebalance,
    redis_cluster_fix, redis_cluster_backup and redis_cluster_restore.
  - role redis_cluster - a directive that the server does not know is refused with the nearest one that it has; a limit of the unit
    that is too tight for ``maxmemory`` is refused, too, and taken into account where ``maxmemory`` is worked out.
  - role redis_cluster - where SELinux is enabled, ports and folders get the labels that its policy lets the server use.
