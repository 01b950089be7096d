# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for what takes long to read: disks, backups, certificates in keystores, memory, and the next version."""

from __future__ import annotations

from collections.abc import Callable, Iterator, Sequence

from ....catalogue.finding import Finding, NotChecked, Outcome
from ....catalogue.rule import Rule
from ..config.files import get_settings, locate
from ..config.view import Slow
from ..types import ElasticsearchFacts, ElasticsearchRule, NodeState
from .node import compute_reserve
from .views import list_best_view

_LOW_WATERMARK = "cluster.routing.allocation.disk.watermark.low"
_OLDEST_BACKUP_DAYS = 7


def _ask_master(
    key: str, check: Callable[[NodeState, Slow], Iterator[Outcome]]
) -> Callable[[ElasticsearchFacts], Iterator[Outcome]]:
    """Return a check that judges one key of ``Slow``, as the best node has read it."""

    def check_cluster(facts: ElasticsearchFacts) -> Iterator[Outcome]:
        for state in list_best_view(facts):
            slow = state["slow"]
            if slow and key in slow["unread"]:
                yield NotChecked(slow["unread"][key])
            elif slow:
                yield from check(state, slow)

    return check_cluster


def _check_room(state: NodeState, slow: Slow) -> Iterator[Outcome]:
    settings = get_settings(state["files"]) if state["files"] else state["cluster_settings"]
    watermark = settings.get(_LOW_WATERMARK, "85%")
    rows = {row["node"]: row for row in slow["disks"] if row.get("disk.total")}
    try:
        room = {
            name: max(0, int(row["disk.avail"]) - compute_reserve(watermark, int(row["disk.total"])))
            for name, row in rows.items()
        }
    except ValueError:
        yield NotChecked(f"{_LOW_WATERMARK} is {watermark}")
        return
    for name, row in rows.items():
        size = int(row["disk.indices"] or 0)
        free = int(sum(room.values()) - room[name])
        if len(rows) > 1 and size > free:
            text = f"{name} has {size / 2**20:.1f} MB; the others have {free >> 20} MB up to the low watermark"
            yield Finding("", text, "GET _cat/allocation", name)


_NO_ROOM_FOR_LOST_NODE: ElasticsearchRule = Rule(
    "no-room-for-lost-node",
    "high",
    "data",
    needs=["runtime", "slow"],
    check=_ask_master("disks", _check_room),
    title="The other disks cannot hold the shards of a node",
    consequence="Its copies are not rebuilt, and a full disk makes indices read-only",
    remedy="Delete indices, or add disks",
    source="elastic/elasticsearch#25541",
)


def _check_backup(_state: NodeState, slow: Slow) -> Iterator[Outcome]:
    faults = []
    for backup in slow["backups"]:
        if backup["error"]:
            faults.append(f"the server cannot read {backup['name']}: {backup['error']}")
        elif not 0 <= backup["age_days"] <= _OLDEST_BACKUP_DAYS:
            faults.append(f"{backup['name']} has no complete snapshot of the last {_OLDEST_BACKUP_DAYS} days")
        elif backup["beside_data"]:
            faults.append(f"{backup['beside_data']} is on the file system of the data")
        else:
            return
    for text in faults or ["there is no snapshot repository"]:
        yield Finding("", text, "GET _snapshot")


_NO_BACKUP: ElasticsearchRule = Rule(
    "no-backup",
    "advice",
    "data",
    needs=["runtime", "slow"],
    check=_ask_master("backups", _check_backup),
    title="There is no recent snapshot in another place",
    consequence="A deletion reaches all replicas at once",
    remedy="Add a repository on other storage, and run steadfast.ha.elasticsearch_backup regularly",
    source="Elasticsearch manual: Snapshot and restore",
)


def _check_repositories(facts: ElasticsearchFacts) -> Iterator[Outcome]:
    """Clients are served meanwhile. So only verify fails for it: a drain or a restart must stay possible."""
    unwritable = set()
    for member in facts.running:
        for name, reason in (member.runtime["unwritable_repositories"] if member.runtime else {}).items():
            unwritable.add(name)
            yield Finding(member.host, reason, "GET _snapshot", name, member.instance, is_intended=True)
    for state in list_best_view(facts):
        if slow := state["slow"]:
            if "failed_repositories" in slow["unread"]:
                yield NotChecked(slow["unread"]["failed_repositories"])
            for name, error in slow["failed_repositories"].items():
                if name not in unwritable:
                    yield Finding("", error, f"POST _snapshot/{name}/_verify", name, is_intended=True)


_REPOSITORY_UNWRITABLE: ElasticsearchRule = Rule(
    "repository-unwritable",
    "high",
    "failover",
    needs=["runtime"],
    check=_check_repositories,
    title="A node cannot write to a snapshot repository",
    consequence="Snapshots fail, at the latest when that node takes over a shard",
    remedy="Mount the same storage on all nodes, and give their account the uid of its owner",
    source="Elasticsearch manual: Shared file system repository",
)


def _check_deprecations(_state: NodeState, slow: Slow) -> Iterator[Outcome]:
    for text in slow["deprecations"]:
        yield Finding("", text, "GET _migration/deprecations")


_DEPRECATED: ElasticsearchRule = Rule(
    "deprecated",
    "medium",
    "upkeep",
    needs=["runtime", "slow"],
    check=_ask_master("deprecations", _check_deprecations),
    title="The cluster uses what the next version refuses",
    consequence="A node does not start after its upgrade",
    remedy="Correct that before the next upgrade",
    source="Elasticsearch manual: Deprecation info API",
)


def _check_keystores(facts: ElasticsearchFacts) -> Iterator[Outcome]:
    for member in facts.running:
        if slow := member.runtime and member.runtime["slow"]:
            if "expiring" in slow["unread"]:
                yield NotChecked(slow["unread"]["expiring"], member.label)
            for text in slow["expiring"]:
                yield Finding(member.host, text, "GET _ssl/certificates", instance=member.instance)


_KEYSTORE_EXPIRES: ElasticsearchRule = Rule(
    "keystore-expires",
    "high",
    "upkeep",
    needs=["runtime", "slow"],
    check=_check_keystores,
    title="A certificate in a PKCS#12 file expires soon",
    consequence="After that, a node that restarts cannot join",
    remedy="Renew it",
    source="Elasticsearch manual: SSL certificate API",
)


def _check_swap(facts: ElasticsearchFacts) -> Iterator[Finding]:
    for member in facts.running:
        slow = member.runtime and member.runtime["slow"]
        if slow and slow["can_swap"]:
            place = locate(member.files, "bootstrap.memory_lock") if member.files else ""
            text = "the host has swap, and the memory of the server is not locked"
            yield Finding(member.host, text, place, instance=member.instance)


_HEAP_CAN_SWAP: ElasticsearchRule = Rule(
    "heap-can-swap",
    "medium",
    "upkeep",
    needs=["runtime", "slow"],
    check=_check_swap,
    title="The heap can be swapped out",
    consequence="The node pauses for long, and is thrown out of the cluster",
    remedy="Set bootstrap.memory_lock with LimitMEMLOCK=infinity, or switch swap off",
    source="Elasticsearch manual: Disable swapping",
)


RULES: Sequence[ElasticsearchRule] = (
    _NO_ROOM_FOR_LOST_NODE,
    _REPOSITORY_UNWRITABLE,
    _KEYSTORE_EXPIRES,
    _HEAP_CAN_SWAP,
    _DEPRECATED,
    _NO_BACKUP,
)
