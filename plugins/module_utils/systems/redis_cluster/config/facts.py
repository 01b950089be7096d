# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of a state that describe files and topology, as plain data."""

from __future__ import annotations

from typing import Optional, TypedDict

from ....catalogue.exposure import Exposure
from ....catalogue.finding import FindingData


class Place(TypedDict):
    """What the inventory says about the place of an instance."""

    #: its failure domain; '' if that is its host
    machine: str
    may_be_master: bool


class Design(TypedDict):
    """The topology that the inventory declares."""

    masters: int
    replicas: int
    #: HOST:PORT -> its place
    places: dict[str, Place]


class Announcement(TypedDict):
    """A port of an instance, and the one that it tells others."""

    directive: str
    port: str
    announced: str


class Files(TypedDict):
    """What redis.conf, the ACL file and the unit of one instance say. It has no secret."""

    is_member: bool
    #: ``directives.DEFAULTS`` as they are written; where the running value differs, that one
    settings: dict[str, str]
    #: directive -> ``FILE:LINE``, or the command that shows it
    locations: dict[str, str]
    #: in bytes; 0 means no limit
    maxmemory: int
    announcements: list[Announcement]
    #: see ``Member``
    ports: list[str]
    certificates: list[str]
    exposures: list[Exposure]
    #: the password and each user -> a digest
    logins: dict[str, str]
    #: how a command for the running instance begins, with its login; empty unless it runs
    client: str
    #: of the rules that need more of the files than this
    findings: list[FindingData]
    #: the bytes that the processes of its host may use; 0 for rendered files, which ``check_configs`` judges
    node_memory: int
    #: only in the rendered files of one instance, because it grows with the cluster
    design: Optional[Design]


class KnownMember(TypedDict):
    """A line of CLUSTER NODES."""

    id: str
    host: str
    port: int
    is_master: bool
    slots: int
    is_failing: bool
    refuses_failover: bool


class Gossip(TypedDict):
    """All that one instance knows of its cluster."""

    #: the reply to CLUSTER NODES, and some fields of INFO and CLUSTER INFO
    nodes: str
    info: dict[str, str]


class Shard(TypedDict):
    """A master with its replicas and slots."""

    master: str
    replicas: list[str]
    slots: int
    ranges: str


class _DeclaredNode(TypedDict):
    host: str
    port: int
    machine: str
    reachable: bool


class NodeReport(_DeclaredNode, total=False):
    """One instance of a cluster. The keys of this class are missing if no member knows the instance."""

    id: str
    role: str
    master: str
    slots: int
    link: str
    lag_bytes: int
    flags: list[str]
    software: str
    version: str
    used_memory: int
    maxmemory: int


class ClusterReport(TypedDict):
    """The whole cluster, as one node sees it. The module redis_cluster_info documents the keys."""

    created: bool
    state: str
    slots_covered: int
    reachable_count: int
    problems: list[str]
    warnings: list[str]
    majority_machine: str
    masters_by_machine: dict[str, int]
    shards: list[Shard]
    restart_order: list[str]
    nodes: dict[str, NodeReport]
