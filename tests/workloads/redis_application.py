# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An application that uses redis-py: redis_application.py FUNCTION HOST..., with REDISCLI_AUTH."""

from __future__ import annotations

import importlib
import itertools
import json
import os
import select
import sys
import time
import zlib
from typing import Any

redis = importlib.import_module("redis")
#: In the last slot, which is among those that a new shard gets.
TAG = next(tag for tag in (b"{%d}" % number for number in itertools.count()) if redis.crc.key_slot(tag) == 16383)
#: A name with a zero byte has stopped a rebalance in redis/redis#6304.
SIZES = {TAG + b"large": 100_000_000, TAG + b"\0\xff": 1, **{b"item:%d" % number: 40_000 for number in range(10_000)}}
WORDS = [TAG + b"words", *(b"words:%d" % number for number in range(30))]
#: 400 MB more for the shard of the large key
BALLAST = [TAG + b"ballast:%d" % number for number in range(10_000)]


def ask_module(cluster: Any, command: str, key: bytes, *words: object) -> Any:
    return cluster.execute_command(command, key, *words, target_nodes=cluster.get_node_from_key(key))


def fill(cluster: Any) -> None:
    for key, size in SIZES.items():
        cluster.set(key, os.urandom(size), ex=86400)
    for key in WORDS:
        ask_module(cluster, "FT.SUGADD", key, "hello", 1)


def add_ballast(cluster: Any) -> None:
    for key in BALLAST:
        cluster.set(key, os.urandom(40_000))


def delete_ballast(cluster: Any) -> int:
    return int(cluster.delete(*BALLAST))


def digest(cluster: Any) -> dict[str, int]:
    checksums = [zlib.crc32(value) for value in map(cluster.get, SIZES) if value]
    words = sum(ask_module(cluster, "FT.SUGGET", key, "he") == [b"hello"] for key in WORDS)
    return {"keys": len(checksums), "checksum": sum(checksums), "words": words}


def delete(cluster: Any) -> None:
    cluster.delete(*list(SIZES)[:5000], *WORDS)


def write(cluster: Any) -> dict[str, float]:
    """Write until the standard input ends, and read all back."""
    keys = []
    errors = 0
    times = [time.monotonic()]
    while not select.select([sys.stdin], [], [], 0.05)[0]:
        key = f"order:{time.time_ns()}"
        try:
            cluster.set(key, 1)
        except (redis.RedisError, redis.exceptions.RedisClusterException):
            errors += 1
        else:
            keys.append(key)
            times.append(time.monotonic())
    pause_s = max(later - earlier for earlier, later in zip(times, [*times[1:], time.monotonic()]))
    return {"writes": len(keys), "errors": errors, "lost": len(keys) - cluster.exists(*keys), "pause_s": pause_s}


if __name__ == "__main__":
    connection = redis.RedisCluster(
        startup_nodes=[redis.cluster.ClusterNode(host, 7000) for host in sys.argv[2:]],
        password=os.environ["REDISCLI_AUTH"],
        socket_connect_timeout=1,
        socket_timeout=2 if sys.argv[1] == "write" else 60,
    )
    print(json.dumps(globals()[sys.argv[1]](connection)))
