---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

bugfixes:
  - >-
    redis_cluster - the stop of a master lost acknowledged writes if its replica still loaded. It now waits as long as the replica makes progress,
    within ``TimeoutStopSec``. If it gives up, that replica is not elected until it is in sync again. If that cannot be ensured, the journal says so.
  - redis_cluster - a stop still hands over after a slow reply or a lost election. No hand-over begins while the replica is far behind.
  - redis_cluster - a stop no longer waits five minutes for a script that does not end.
  - redis_cluster - the failback no longer undoes ``CLUSTER FAILOVER FORCE`` and ``TAKEOVER``.
  - redis_cluster - a local user could delay a hand-over, by a lock on a foreign file in the configuration directory.
