---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
minor_changes:
  - redis_cluster - lose_data is refused in the inventory and in the variables of a play. Give it with -e.
  - redis_cluster - a run warns 30 days before a TLS certificate expires.
bugfixes:
  - redis_cluster - a run keeps a copy of an instance before a start replaces values that may be newer.
  - redis_cluster - the start guard keeps a copy also with little free space, and removes the oldest one only after that.
  - redis_cluster - a master without persistence gets a snapshot before a restart without a failover. The plan has the number of keys.
  - redis_cluster - a run does not delete keys of a running instance that its copy would lack.
