# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out whether shards have room, before they move. Source: the manual, "Disk-based shard allocation".

Filters, zones and tiers are left to the server. It never puts a shard beyond its watermarks.
"""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from typing import NamedTuple

from ....pipeline.errors import ValidationError, shorten_reasons
from ..config.schema import to_list
from ..config.settings import EXCLUDED, LACKS_DISK
from ..read.api import Client
from ..rules.node import compute_reserve

_DISK = "cluster.routing.allocation.disk"


class ShardCopy(NamedTuple):
    """A copy that needs a node. ``size`` is in bytes, and ``holders`` have one already."""

    size: int
    shard: str
    holders: Collection[str] = ()


def list_leaving_copies(client: Client, names: Collection[str]) -> list[ShardCopy]:
    """Return the copies that these nodes have."""
    rows = client.call("GET", "/_cat/shards", query={"format": "json", "bytes": "b", "h": "index,shard,node,store"})
    holders: dict[str, set[str]] = {}
    copies = []
    for row in rows:
        shard = f"{row['index']}[{row['shard']}]"
        # a shard that moves has "name -> address id name"
        node = (row["node"] or "").rpartition(" ")[2]
        holders.setdefault(shard, set()).add(node)
        if node in names:
            copies.append(ShardCopy(int(row["store"] or 0), shard, holders[shard]))
    return copies


def require_room(client: Client, copies: Sequence[ShardCopy], leaving: Collection[str] = ()) -> None:
    """Raise ValidationError if only the disks keep a copy from a node. Raises Unreachable, ApiError."""
    layers = client.call("GET", "/_cluster/settings", query={"flat_settings": "true", "include_defaults": "true"})
    changed = {**layers["persistent"], **layers["transient"]}
    # A watermark that is set has no headroom by default.
    settings = {
        name: value for name, value in layers["defaults"].items() if name.removesuffix(".max_headroom") not in changed
    }
    settings.update(changed)
    excluded = {*leaving, *to_list(settings.get(EXCLUDED))}
    rows = client.call("GET", "/_cat/allocation", query={"format": "json", "bytes": "b"})
    disks = {row["node"]: row for row in rows if row["disk.total"] and row["node"] not in excluded}
    low = {name: _compute_room(settings, "low", row) for name, row in disks.items()}
    high = {name: _compute_room(settings, "high", row) for name, row in disks.items()}
    if unplaced := _find_unplaced(copies, low, high):
        rooms = ", ".join(f"{name} has {max(0, room) >> 20} MB" for name, room in sorted(low.items()))
        raise ValidationError(
            "No shard was moved or restored: "
            f"there is no room for {shorten_reasons([copy.shard for copy in unplaced])} "
            f"({sum(copy.size for copy in unplaced) / 2**20:.1f} MB). Up to the low disk watermark, {rooms}. "
            f"Delete indices, or add disks. To go on anyway, add {LACKS_DISK} to ha_accept. In a task of your own, set "
            "check_disks: false"
        )


def _compute_room(settings: Mapping[str, str], watermark: str, row: Mapping[str, str]) -> int:
    total = int(row["disk.total"])
    reserve = compute_reserve(settings[f"{_DISK}.watermark.{watermark}"], total)
    headroom = settings.get(f"{_DISK}.watermark.{watermark}.max_headroom", "-1")
    if settings.get(f"{_DISK}.threshold_enabled") == "false" or headroom == "0":
        reserve = 0
    elif not headroom.startswith("-"):
        reserve = min(reserve, compute_reserve(headroom, total))
    return int(row["disk.avail"]) - int(reserve)


def _find_unplaced(copies: Sequence[ShardCopy], low: Mapping[str, int], high: Mapping[str, int]) -> list[ShardCopy]:
    """A node takes a copy while it is below the low watermark, if it then stays below the high one."""
    added = dict.fromkeys(low, 0)
    placed = set()
    unplaced = []
    for copy in sorted(copies, key=lambda copy: -copy.size):
        nodes = [node for node in added if node not in copy.holders and (node, copy.shard) not in placed]
        if fitting := [node for node in nodes if added[node] <= low[node] and added[node] + copy.size <= high[node]]:
            target = max(fitting, key=lambda node: high[node] - added[node])
            added[target] += copy.size
            placed.add((target, copy.shard))
        elif nodes:
            unplaced.append(copy)
    return unplaced
