# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The types of what Pacemaker reports: its status, and the summary of its CIB."""

from __future__ import annotations

from typing import TypedDict

#: primitive -> node -> the promotion score that its agent has set
Scores = dict[str, dict[str, str]]


class NodeStatus(TypedDict):
    """A node, as crm_mon shows it."""

    online: bool
    standby: bool
    maintenance: bool
    pending: bool
    unclean: bool
    shutdown: bool
    is_dc: bool
    resources_running: int


class ResourceStatus(TypedDict):
    """A primitive with all its instances."""

    agent: str
    #: the group, clone or bundle that contains it, or ''
    parent: str
    cloned: bool
    active: bool
    managed: bool
    failed: bool
    blocked: bool
    orphaned: bool
    target_role: str
    nodes: list[str]
    #: node -> role
    roles: dict[str, str]


class CloneStatus(TypedDict):
    """A clone. ``instances`` also counts those that run nowhere."""

    promotable: bool
    unique: bool
    managed: bool
    target_role: str
    instances: int
    nodes: list[str]
    promoted: list[str]


class Failure(TypedDict):
    """A failed action that has not been cleaned up."""

    resource: str
    action: str
    #: whether it only asked if the resource runs
    is_probe: bool
    node: str
    status: str
    reason: str
    at: str


class Ban(TypedDict):
    """A constraint that keeps a resource off a node."""

    id: str
    resource: str
    node: str
    weight: str
    promoted_only: bool


class FencingStatus(TypedDict):
    """Whether fencing is enabled, its devices, and its past actions."""

    enabled: bool
    devices: list[str]
    history: list[dict[str, str]]


class Status(TypedDict):
    """The cluster, as Pacemaker on one node sees it."""

    running: bool
    quorate: bool
    #: the designated coordinator, or ''
    dc: str
    maintenance_mode: bool
    symmetric: bool
    nodes: dict[str, NodeStatus]
    resources: dict[str, ResourceStatus]
    clones: dict[str, CloneStatus]
    failures: list[Failure]
    bans: list[Ban]
    fencing: FencingStatus
    #: daemons of Pacemaker that do not run on this node
    missing_daemons: list[str]
    #: nodes that no fence device covers
    unfenced: list[str]


class CibSummary(TypedDict):
    """The main facts of a CIB, without secrets. While Pacemaker is stopped, they are read from disk."""

    exists: bool
    cluster_name: str
    #: admin_epoch and epoch
    version: list[int]
    checksum: str
    #: node id -> name
    nodes: dict[str, str]
    #: the top-level resources
    resources: list[str]
    #: the addresses that resources manage
    addresses: list[str]
    #: constraint that a move has left -> its resource
    moves: dict[str, str]
    has_probes: bool
    #: see ``read/summary.py``
    timers_ms: dict[str, float]
    fence_delays_ms: dict[str, float]
    #: of the fence devices, and of the fence levels that the role has not added by itself
    fencing_ids: list[str]
    may_fail_back: bool
    #: whether sbd runs, so that a node resets itself
    has_watchdog: bool
    #: the property stop-all-resources
    stops_all: bool
    #: the resources with a monitor that is disabled
    paused_monitors: list[str]
    #: resource -> a ticket that it needs, and that this site does not have
    missing_tickets: dict[str, str]
    promotion_scores: Scores
    #: whether a resource has the agent pgsqlms
    has_paf: bool
    #: whether it has a remote node, a guest node, or a bundle with a primitive
    uses_remote_key: bool
    #: primitive or alert -> the names of its secret parameters
    secrets: dict[str, list[str]]
    #: the files with which a node logs in at the fence devices
    fence_key_files: list[str]
    #: see ``databases.list_unguarded``
    unguarded_databases: list[str]
    #: [resource, node, count] for each fail count
    fail_counts: list[list[str]]
    #: whether a run of the role has enabled maintenance mode, and not yet disabled it
    in_run_maintenance: bool
