# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The types of what the API of a node says about its cluster."""

from __future__ import annotations

from typing import TypedDict


class UnassignedShard(TypedDict):
    """A shard that lacks a copy."""

    shard: str
    #: the nodes that have an active copy
    holders: list[str]
    #: see shards.py
    kind: str
    why: str


class Placement(TypedDict):
    """The indices that have a shard on exactly these nodes."""

    holders: list[str]
    #: whether it is to have more than one copy
    has_replicas: bool
    indices: list[str]


class ShardSummary(TypedDict):
    """The shards of a cluster."""

    status: str
    unassigned: list[UnassignedShard]
    #: node -> the indices that are incomplete without it
    only_copies: dict[str, list[str]]
    #: index -> its number of active copies
    copies: dict[str, int]
    placements: list[Placement]


class View(ShardSummary):
    """The cluster as one node sees it."""

    #: why the node did not answer
    error: str
    #: whether that is because it has refused the login
    is_login_refused: bool
    #: whether it has refused a request for another reason that no wait cures, such as its size
    is_request_refused: bool
    certificate_error: str
    name: str
    cluster_name: str
    cluster_uuid: str
    master: str
    members: list[str]
    eligible: list[str]
    voting: list[str]
    #: the names in _cluster/voting_config_exclusions
    excluded_voters: list[str]
    cluster_settings: dict[str, str]
    #: the cluster settings that refuse all writes
    read_only_settings: list[str]
    #: the indices that refuse writes, because a disk is or was too full
    flooded_indices: list[str]
    closed_indices: list[str]
    #: the indices with index.blocks.read
    unreadable_indices: list[str]
    #: index -> the major version that has created it; 0 if that does not limit upgrades
    index_versions: dict[str, int]
    #: whether the cluster has a master, but waits for more nodes before it opens its indices
    is_waiting_for_nodes: bool
    #: member -> "address:port" at which the other nodes connect to it
    transports: dict[str, str]


class NodeView(View):
    """A view, and whether its node runs. The gates take this."""

    running: bool


class Snapshot(TypedDict, total=False):
    """A snapshot, or the result of a restore, as the API describes it."""

    snapshot: str
    state: str
    start_time_in_millis: int
    indices: list[str]
    data_streams: list[str]
    #: each has the ``indices`` of one part of the system
    feature_states: list[dict[str, list[str]]]
    include_global_state: bool
    shards: dict[str, int]
    failures: list[dict[str, str]]


class LiveIndex(TypedDict):
    """An index that the cluster has now."""

    #: its data stream, or ''
    stream: str
    aliases: list[str]
    is_system: bool
    is_closed: bool
    created_ms: int


class Contents(TypedDict):
    """What a backup or a restore has to know about the cluster."""

    indices: dict[str, LiveIndex]
    #: those of the index templates for data streams
    stream_patterns: list[str]
    #: repository -> its snapshots
    snapshots: dict[str, list[Snapshot]]
    #: why the snapshots cannot be read
    error: str


class Backup(TypedDict):
    """A snapshot repository."""

    name: str
    #: of its newest complete snapshot; -1 without one
    age_days: float
    #: its directory, if that is on the file system of the data
    beside_data: str
    error: str


class Slow(TypedDict):
    """The part slow of the facts."""

    #: node -> its roles, as it runs
    roles: dict[str, list[str]]
    #: rows of _cat/allocation
    disks: list[dict[str, str]]
    backups: list[Backup]
    expiring: list[str]
    deprecations: list[str]
    can_swap: bool
    #: repository -> why the server's own test has failed. Only on the elected master, and not in a check-up.
    failed_repositories: dict[str, str]
    #: each of these keys that could not be read -> why
    unread: dict[str, str]
