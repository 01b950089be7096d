# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""500 MB of keys, and steady writes by redis-py's cluster client.

Settings: ``addresses``, ``password``, and optionally another number of ``keys``.
"""

from __future__ import annotations

import os
import uuid
from functools import partial

from redis.cluster import ClusterNode, RedisCluster
from redis.exceptions import RedisClusterException, RedisError

from .load import Load

KEYS = 50_000
KEY_BYTES = 10_000
TIMEOUT_S = 0.5
PAUSE_S = 0.005
WRITE_BYTES = 1000
_BATCH = 500


def main() -> None:
    """Run the load. The writer repeats a write that has failed, so it waits for the shard that is down."""
    load = Load()

    def connect(timeout_s: float) -> RedisCluster:
        return RedisCluster(
            startup_nodes=[ClusterNode(address, 7000) for address in load.settings["addresses"]],
            password=load.settings["password"],
            socket_timeout=timeout_s,
            socket_connect_timeout=timeout_s,
        )

    _fill(connect(30), load.settings.get("keys", KEYS))
    client = connect(TIMEOUT_S)
    prefix = uuid.uuid4().hex
    acknowledged: list[str] = []

    def write() -> None:
        while not load.has_ended.wait(PAUSE_S):
            key = f"{prefix}:{len(acknowledged)}"
            if load.measure(partial(client.set, key, bytes(WRITE_BYTES)), (RedisError, RedisClusterException)):
                acknowledged.append(key)

    load.run([write], lambda: len(acknowledged) - connect(30).delete(*acknowledged))


def _fill(client: RedisCluster, keys: int) -> None:
    if client.exists(f"data:{keys - 1}"):
        return
    for first in range(0, keys, _BATCH):
        with client.pipeline() as pipeline:
            for number in range(first, first + _BATCH):
                pipeline.set(f"data:{number}", os.urandom(KEY_BYTES))
            pipeline.execute()


if __name__ == "__main__":
    main()
