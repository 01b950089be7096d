# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the wanted files of every node, before any node is touched."""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..common.cluster import Cluster
from ..common.refusal import Refused, unknown
from ..common.revision import revised
from . import clashes, config
from .adverts import group_addresses, watched
from .derive import Node


def draft(cluster: Cluster) -> dict[str, dict[str, Any]]:
    """Return node -> what the module keepalived_trial takes. Raises Refused with everything that can't work."""
    nodes = {member: _node(cluster, member) for member in cluster.members}
    # without an interface nothing else can be told
    _refuse(
        sentence for name, request in cluster.requests.items() for sentence in _interfaces(request, name, nodes[name])
    )
    refusals: list[str] = []
    drafts = {}
    for name, request in cluster.requests.items():
        try:
            refusals += clashes.within(request, cluster.members, nodes) + clashes.own(request, cluster.states)
            refusals += clashes.with_others(request, cluster.members, nodes, cluster.inventory)
            drafts[name] = _draft(request, name, cluster.members, nodes)
        except Refused as error:
            refusals += error.args
    _refuse(refusals)
    return drafts


def _refuse(sentences: Iterable[str]) -> None:
    """Raise Refused if there are any; what several nodes have in common is said once."""
    every = dict.fromkeys(sentences)
    if every:
        raise Refused(*every)


def _node(cluster: Cluster, member: str) -> Node:
    """What the others need to know of a member; of one that is down only what the inventory says."""
    request = cluster.requests.get(member) or cluster.inventory.get(member) or {}
    state = cluster.states.get(member, {})
    return {**state, "addresses": request.get("addresses") or {}, "instances": request.get("instances") or ()}


def _interfaces(request: Mapping[str, Any], name: str, node: Node) -> list[str]:
    """Name the interfaces that a node does not have. keepalived waits for one only with ``dynamic_interfaces``."""
    if (request.get("global_options") or {}).get("dynamic_interfaces"):
        return []
    return [
        f"keepalived_instances {instance['name']}: {name} has no interface "
        + unknown(instance["interface"], node["interfaces"])
        for instance in request["instances"]
        if instance.get("interface") and instance["interface"] not in node["interfaces"]
    ]


def _draft(request: Mapping[str, Any], me: str, members: Sequence[str], nodes: Mapping[str, Node]) -> dict[str, Any]:
    services = [str(entry["service"]) for entry in request.get("scripts") or () if entry.get("service")]
    beside = {
        "config_file": f"{request['config_dir']}/keepalived.conf",
        "files": [{**one, "content": revised(one["content"])} if "content" in one else one for one in request["files"]],
        "settings": {str(name): str(value) for name, value in (request.get("sysctl") or {}).items()},
        "units": sorted({f"steadfast-keepalived-restart@{name.removesuffix('.service')}.path" for name in services}),
        "services": services,
        "addresses": config.moving(request),
        "user": str(request["script_user"]).split()[0],
        "is_enabled": request["is_enabled"],
        "package": str(request["packages"][0]),
        "version": str(request.get("version") or ""),
        "watch": watched(request, me, nodes),
        "group": group_addresses(members, nodes),
        "seconds": float(request["listen_seconds"]),
    }
    return {"config": config.configuration(request, me, members, nodes), "draft": beside}
