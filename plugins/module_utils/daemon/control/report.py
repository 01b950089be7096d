# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Builds the status reply (``schema_version`` 1) from the node's snapshot and the facts of the host."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from .. import __version__

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


#: More groups than this are only counted.
_MAX_LISTED_GROUPS = 10


@dataclass(frozen=True)
class HostFacts:
    """The host's part of the report. ``addresses``: per group the VIPs as they are, or would be, configured."""

    pid: int
    generation: int
    configuration_hash: str
    cluster_hash: str
    warnings: Sequence[str]
    addresses: Mapping[str, Sequence[str]]
    counters: Mapping[str, Any]
    loop: Mapping[str, Any]
    hooks: Sequence[str] = ()
    problems: Sequence[Mapping[str, object]] = ()
    failed_scripts: Sequence[Mapping[str, object]] = ()
    skipped_scripts: Sequence[str] = ()


def build_report(node: Mapping[str, Any], host: HostFacts) -> dict[str, Any]:
    """Merge the node's snapshot and the host's facts into the status reply."""
    groups = [
        {**group, "addresses": list(host.addresses.get(group["key"], ())) or group["addresses"]}
        for group in node["groups"]
    ]
    if host.problems:
        node = {**node, "problems": [*node["problems"], *host.problems]}
    return {
        **node,
        "version": __version__,
        "pid": host.pid,
        "generation": host.generation,
        "groups": groups,
        "configuration_hash": host.configuration_hash,
        "cluster_hash": host.cluster_hash,
        "warnings": [*node.get("warnings", ()), *host.warnings],
        "hooks": list(host.hooks),
        "failed_scripts": list(host.failed_scripts),
        "skipped_scripts": list(host.skipped_scripts),
        "counters": dict(host.counters),
        "loop": dict(host.loop),
    }


def format_status_line(state: str, held: Sequence[str], peers: Mapping[str, str]) -> str:
    """Return the line for ``systemctl status``: this node's state, its groups and its peers."""
    groups = ", ".join(held) if len(held) <= _MAX_LISTED_GROUPS else f"{len(held)} groups"
    peer_states = ", ".join(f"{name} {status}" for name, status in peers.items())
    return f"{state}; holds {groups or 'nothing'}; peers: {peer_states or 'none'}"
