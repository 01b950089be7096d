---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - redis_cluster - keys are compared before a start or a repair makes one instance copy another. A master with a damaged or shortened AOF
    no longer empties its replica, and a replica that has copied another master is not promoted.
  - redis_cluster - an old copy of a shard on a master is no longer taken for a half-done move.
  - redis_cluster - without an AOF, a master also waits at boot until its replica has taken over. A unit template of your own needs the new ``ExecStartPre``.
  - redis_cluster - the test write is made beside other problems, and at the address that a master announces.
  - redis_cluster - a planned failover says that it is done, if the former master ends after it.
  - redis_cluster - after ``takeover``, the former master cannot win its slots back.
    After a swap of addresses, a replica could get the same epoch as its master.
minor_changes:
  - redis_cluster - a step that deletes keys has their number in the plan, and keeps a copy (option ``keep_dir`` of the module).
  - redis_cluster - the plan says what clients notice of a changed setting, and ``verify`` shows the warnings about the cluster.
  - redis_cluster - a damaged ``nodes.conf`` is set aside, and ``cluster-replica-no-failover`` that was set by hand is respected.
