# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the daemon's answer to the command ``status`` (JSON, schema version 1)."""

from __future__ import annotations

import re
from collections.abc import Callable, Mapping
from typing import Any, Optional, TypedDict

SCHEMA_VERSION = 1
LINUX_HA_RUNS = (
    "the distribution's Linux-HA heartbeat is running. To replace it and keep its files, run the playbook "
    "steadfast.ha.heartbeat_migrate"
)
#: The states of a group in which its addresses answer on this node. A planned move is included.
HOLDING_STATES = ("held", "giving")

#: Sends a command to the daemon, and returns its JSON answer. See ``daemon.control.client.send_request``.
Ask = Callable[[dict[str, str]], Mapping[str, Any]]
#: The services that two nodes must never run at once.
STORAGE = re.compile(r"(?i)filesystem|drbd|lvm|raid|iscsi|zfs|\.mount$")


class ServiceStatus(TypedDict):
    """One service on this node."""

    #: without its arguments
    name: str
    #: differs for other arguments
    id: str
    #: running, stopped, changing or unknown
    state: str


class CheckStatus(TypedDict):
    """One health check on this node."""

    name: str
    #: idle, starting, passing or failing
    state: str
    error: str
    primary_only: bool


class ScriptFailure(TypedDict):
    """A hook or client whose call has failed."""

    script: str
    user: str
    detail: str
    unix_ms: int


class _OptionalGroupKeys(TypedDict, total=False):
    """Keys that the status of another daemon may lack, such as that of Linux-HA."""

    services: list[ServiceStatus]
    checks: list[CheckStatus]
    #: how long the group waits here before it returns to its preferred node; None if it does not wait
    failback_in_ms: Optional[int]


class GroupStatus(_OptionalGroupKeys):
    """One group, as this daemon sees it."""

    key: str
    state: str
    holder: Optional[str]
    #: such as ``192.0.2.10/24 dev eth0``
    addresses: list[str]


class PeerStatus(TypedDict):
    """One peer, as this daemon sees it."""

    name: str
    state: str


class Duplicate(TypedDict):
    """An address that another machine has, too."""

    at: str
    why: str


class Problem(TypedDict):
    """One reason why ``hbctl status`` does not exit with 0."""

    code: str
    why: str
    #: the key of the group that it is about, or ''
    group: str
    #: the node that it is about, or ''
    node: str


class _OptionalKeys(TypedDict, total=False):
    """Keys that the status of Linux-HA lacks."""

    problems: list[Problem]
    duplicates: list[Duplicate]
    hooks: list[str]
    failed_scripts: list[ScriptFailure]
    #: a sentence for each hook that is not called
    skipped_scripts: list[str]
    monitoring_paused: bool
    version: str
    pid: int
    #: names of nodes; missing in the classic dialect, as is ``standby``
    drained: list[str]
    #: the groups that were moved away from this node, and do not fail back
    standby: list[str]


class Status(_OptionalKeys):
    """The keys of the answer that the role reads."""

    schema_version: int
    node: str
    state: str
    configuration_hash: str
    cluster_hash: str
    groups: list[GroupStatus]
    peers: list[PeerStatus]


def read_status(ask: Ask) -> Status:
    """Return the daemon's status. Raises OSError if it does not answer, and ValueError if the answer is unreadable."""
    answer: Any = ask({"command": "status"})
    version = answer.get("schema_version")
    if version != SCHEMA_VERSION:
        raise ValueError(f"the daemon's status has schema version {version}, this collection reads {SCHEMA_VERSION}")
    status: Status = answer
    return status


def read_timers(ask: Ask) -> dict[str, int]:
    """Return timers such as keepalive and deadtime in milliseconds; nothing if the daemon does not report them."""
    try:
        return dict(ask({"command": "metrics"}).get("times_ms", {}))
    except (OSError, ValueError):
        return {}


def get_holders(status: Status) -> dict[str, Optional[str]]:
    """Return group key -> the node that holds it, as this daemon sees it; None for a group without a holder."""
    return {group["key"]: group.get("holder") for group in status["groups"]}


def list_held_groups(status: Status) -> list[GroupStatus]:
    """Return the groups that this node holds, in the order of its haresources."""
    return [group for group in status["groups"] if group["state"] in HOLDING_STATES]


def list_addresses(group: GroupStatus) -> list[str]:
    """Return the addresses of a group without their prefix lengths and devices."""
    return [address.partition("/")[0] for address in group["addresses"]]


def get_peer_states(status: Status) -> dict[str, str]:
    """Return peer name -> init, up, active or dead."""
    return {peer["name"]: peer["state"] for peer in status["peers"]}


def list_active_peers(status: Status) -> list[str]:
    """Return the names of the active peers, in the order of ha.cf."""
    return [peer["name"] for peer in status["peers"] if peer["state"] == "active"]
