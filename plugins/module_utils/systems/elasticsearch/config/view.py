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
