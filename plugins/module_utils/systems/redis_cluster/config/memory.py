# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How much of a node's memory the instances get, and whether they fit."""

from __future__ import annotations

import re
from collections.abc import Mapping, Sequence
from typing import NamedTuple, TypedDict

_UNITS = {"": 1, "b": 1, "k": 1000, "kb": 1024, "m": 1000**2, "mb": 1024**2, "g": 1000**3, "gb": 1024**3}
_SIZE = re.compile(r"([0-9]+)([a-z]*)")
#: systemd counts in powers of 1024; see systemd.resource-control(5)
_SYSTEMD_SIZE = re.compile(r"([0-9]+(?:\.[0-9]+)?)([KMGTB%]?)")
_SYSTEMD_UNITS = {"": 1, "B": 1, "K": 1024, "M": 1024**2, "G": 1024**3, "T": 1024**4}
#: An automatic maxmemory is a multiple of this, so that it stays the same if the node reports a few pages less.
GRANULE = 16 * 1024**2
#: the name of the gate, and what to do at it
LACKS_MEMORY = "target-lacks-memory"
MAKE_ROOM = "Raise redis_cluster_maxmemory, add memory or disk space, or delete keys"
MAKE_ROOM_OR_ACCEPT = (
    f"{MAKE_ROOM}. To go on anyway, add {LACKS_MEMORY} to -e ha_accept. In a task of your own, set check_memory: false"
)
#: the fields of INFO for memory that does not move with the keys
_NOT_DATA = "used_memory_startup mem_clients_normal mem_clients_slaves mem_replication_backlog mem_aof_buffer".split()


class MemoryState(TypedDict):
    """The memory that the processes of a node may use."""

    bytes: int
    #: the file that has this limit
    source: str


class Space(TypedDict):
    """Memory or a disk that instances share."""

    #: such as "the memory of db1"
    name: str
    free_bytes: int
    instances: list[str]


class FreeSpace(TypedDict):
    """What is left on a node. Instances are named by their ports."""

    memory_bytes: int
    resident_bytes: dict[str, int]
    disks: list[Space]


class Usage(NamedTuple):
    """The memory of an instance, in bytes."""

    #: what the server compares with its limit, and the part of that which the keys take
    used: int
    data: int
    #: ``maxmemory``; 0 means none
    limit: int


def parse_usage(info: Mapping[str, str]) -> Usage:
    """Return the usage in a reply to INFO."""
    total = int(info.get("used_memory", 0))
    return Usage(
        total - int(info.get("mem_not_counted_for_evict", 0)),
        max(0, total - sum(int(info.get(name, 0)) for name in _NOT_DATA)),
        int(info.get("maxmemory", 0)),
    )


def describe_shortage(name: str, needed: int, limit: int) -> str:
    """Return the sentence for an instance that has no room."""
    return f"{name} would need about {needed / 2**20:.1f} MB, and its maxmemory is {limit / 2**20:.1f} MB"


def list_overfilled(spaces: Sequence[Space], growth: Mapping[str, int]) -> list[str]:
    """Return a sentence for each space that is too small. ``growth``: instance -> the bytes that it gets."""
    sentences = []
    for space in spaces:
        needed = sum(growth.get(name, 0) for name in space["instances"])
        free = max(0, space["free_bytes"])
        if needed > free:
            sentences.append(f"{space['name']} would get about {needed / 2**20:.1f} MB, and has {free >> 20} MB free")
    return sentences


def parse_size(text: str) -> int:
    """Return the bytes of a size in redis.conf, such as ``100mb``. Raises ValueError."""
    match = _SIZE.fullmatch(str(text).strip().lower())
    if not match or match.group(2) not in _UNITS:
        raise ValueError(f"invalid size {text!r}. Write it like 512mb or 4gb")
    return int(match.group(1)) * _UNITS[match.group(2)]


def format_size(size: int) -> str:
    """Return bytes as a person writes them in redis.conf."""
    for unit in ("gb", "mb", "kb"):
        if size and size % _UNITS[unit] == 0:
            return f"{size // _UNITS[unit]}{unit}"
    return str(size)


def parse_unit_limit(text: str, total: int) -> int:
    """Return the bytes that ``MemoryMax=`` allows, or 0 for no limit. Raises ValueError.

    ``total`` is the memory of the node, for a percentage."""
    if text in ("", "infinity"):
        return 0
    match = _SYSTEMD_SIZE.fullmatch(text)
    if not match:
        raise ValueError(f"invalid size {text!r}. Write it as for systemd, like 512M, 4G or 25%")
    number = float(match.group(1))
    return int(total * number / 100) if match.group(2) == "%" else int(number * _SYSTEMD_UNITS[match.group(2)])


def compute_share(total: int, percent: float, instances: int) -> int:
    """Return the bytes for each instance, if all of them together get ``percent`` of ``total``."""
    share = int(total * percent / 100 / max(1, instances))
    return max(GRANULE, share // GRANULE * GRANULE)


def check_total_memory(total: int, source: str, percent: float, needed_bytes: int) -> list[str]:
    """Return an error if the maxmemory of all instances together is above ``percent`` of the ``total`` bytes.

    ``source`` is the file that has this total.
    """
    allowed_bytes = int(total * percent / 100)
    if needed_bytes <= allowed_bytes:
        return []
    return [
        f"the instances may grow to {needed_bytes // 1024**2} MB together, but {percent:g} % of the "
        f"{total // 1024**2} MB here (by {source}) are {allowed_bytes // 1024**2} MB; "
        "snapshots need the rest. Lower redis_cluster_maxmemory, or raise redis_cluster_memory_percent"
    ]
