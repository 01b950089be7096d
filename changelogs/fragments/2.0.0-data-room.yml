---
# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later

minor_changes:
  - redis_cluster - the plan warns before it moves a key of 64 MB or more.
  - redis_cluster - ``no-successor`` can be accepted for one drain, restart or patch night.
  - elasticsearch - ``stops-last-copy`` lets one run restart or drain a node whose shards have no other copy.
  - drill - the Elasticsearch probe counts the writes that a replica has confirmed. Without any, that row is "not tested".
breaking_changes:
  - >-
    redis_cluster - a move of slots, a new replica and a restore are refused if the keys do not fit into ``maxmemory``. They used to evict live keys.
    For a cache, add ``target-lacks-memory`` to ``-e ha_accept``. The modules have ``check_memory``.
  - >-
    elasticsearch - a drain (also in ``maintain``), a removal and a restore are refused if the shards do not fit below the disk watermarks.
    For the former behaviour, add ``target-lacks-disk`` to ``ha_accept``. The modules have ``check_disks``.
  - elasticsearch - a change that restarts a node needs ``-e ha_accept=stops-last-copy`` if allocation rules keep the replica of one of its shards away.
  - elasticsearch - each version gets ``-XX:+ExitOnOutOfMemoryError``. Copy it into a template of your own.
bugfixes:
  - redis_cluster - a move of slots waits up to ten minutes for a replica that a large key has forced into a full copy.
  - redis_cluster - a backup with keys of a module can be restored. A snapshot that cannot be read is reported with its cause.
  - redis_cluster - a backup no longer passes through the memory of the controller.
  - redis_cluster - a system call that the unit forbids fails, and no longer ends a server with a module.
  - redis_cluster - a failed snapshot is tried again, so that the instance does not refuse writes until its next save point.
  - elasticsearch - the callback ``brief`` prints an error of all nodes once. An expired certificate is reported with the playbook that renews it.
