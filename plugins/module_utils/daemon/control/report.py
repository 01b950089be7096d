# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status reply: what the node knows, completed by what only the host knows. ``schema_version`` 1."""

from __future__ import annotations

from dataclasses import dataclass
from typing import TYPE_CHECKING, Any

from .. import __version__

if TYPE_CHECKING:
    from collections.abc import Mapping, Sequence


#: More groups than this are only counted.
_LISTED = 10


@dataclass(frozen=True)
class HostFacts:
    """The host's share of the report. ``addresses``: per group the VIPs as they are, or would be, configured."""

    pid: int
    generation: int
    configuration_hash: str
    cluster_hash: str
    warnings: Sequence[str]
    addresses: Mapping[str, Sequence[str]]
    counters: Mapping[str, Any]
    loop: Mapping[str, Any]
    hooks: Sequence[str] = ()


def report(node: Mapping[str, Any], host: HostFacts) -> dict[str, Any]:
    """Both shares as one object."""
    groups = [
        {**group, "addresses": list(host.addresses.get(group["key"], ())) or group["addresses"]}
        for group in node["groups"]
    ]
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
        "counters": dict(host.counters),
        "loop": dict(host.loop),
    }


def one_line(state: str, held: Sequence[str], peers: Mapping[str, str]) -> str:
    """For ``systemctl status``: our state, what we hold, who is there."""
    groups = ", ".join(held) if len(held) <= _LISTED else f"{len(held)} groups"
    there = ", ".join(f"{name} {status}" for name, status in peers.items())
    return f"{state}; holds {groups or 'nothing'}; peers: {there or 'none'}"
