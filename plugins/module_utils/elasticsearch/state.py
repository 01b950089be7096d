# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what is true about the node of this machine, and what it sees of its cluster. Changes nothing."""

from __future__ import annotations

import os
import time
from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any

from ..common import network, systemd
from ..common.files import text_of
from ..host.memory import read_memory_limit
from . import allocation, disk, health, shards
from .api import ApiError, Client, Unreachable
from .local import ARGUMENTS, JOINED, PACKAGE_DATA, UNIT_FILE, Node, listeners, version_in
from .settings import SHARED

_FILTER = (
    "master_node,nodes.*.name,metadata.cluster_uuid,metadata.cluster_coordination,"
    "metadata.indices.*.settings.index.auto_expand_replicas,routing_table"
)
#: the view of a node that does not answer
NO_VIEW: Mapping[str, Any] = {
    **dict.fromkeys(("error", "distrust", "name", "cluster_name", "cluster_uuid", "master", "status"), ""),
    **{key: [] for key in ("members", "eligible", "voting", "unassigned")},
    **{key: {} for key in ("only_copies", "copies", "cluster_settings")},
}


def read(node: Node, judge: Callable[[health.State], list[str]], wait_s: float) -> dict[str, Any]:
    """Return the state; see RETURN of elasticsearch_info. Waits until ``judge`` finds no problems."""
    deadline = time.monotonic() + wait_s
    while True:
        node = replace(node)
        state = {**NO_VIEW, "running": systemd.runs(node.unit)}
        try:
            state.update(view(node.client) if state["running"] else {})
        except (Unreachable, ApiError) as error:
            state["error"] = str(error)
        problems = judge(state)
        has_failed = judge is health.outside and (not state["running"] or node.unit["NRestarts"] != "0")
        if not problems or has_failed or time.monotonic() >= deadline:
            break
        time.sleep(0.5)
    if problems and wait_s and not state["master"]:
        since = os.path.getmtime(ARGUMENTS) if os.path.exists(ARGUMENTS) else time.time() - wait_s - 60
        problems.append(f"its log says: {node.log(since)}")
    return {**_machine(node), **state, "problems": problems}


def view(client: Client) -> dict[str, Any]:
    """Return what a node sees. It is asked for its own copy of the state, so one without a master answers at once."""
    main = client.call("GET", "/")
    told = client.call("GET", "/_cluster/state", query={"local": "true", "filter_path": _FILTER})
    found = {"name": main["name"], "cluster_name": main["cluster_name"], "distrust": client.distrust}
    if not told.get("master_node"):
        return found
    names = {node_id: entry["name"] for node_id, entry in told["nodes"].items()}
    metadata = told["metadata"]
    votes = metadata.get("cluster_coordination", {}).get("last_committed_config", [])
    eligible = client.call("GET", "/_nodes/master:true/os", query={"filter_path": "nodes.*.name", "timeout": "5s"})
    settings = allocation.settings_of(client)
    return {
        **found,
        "cluster_uuid": metadata["cluster_uuid"],
        "master": names[told["master_node"]],
        "members": sorted(names.values()),
        "eligible": sorted(entry["name"] for entry in eligible.get("nodes", {}).values()),
        "voting": sorted(names.get(node_id, node_id) for node_id in votes),
        "cluster_settings": settings,
        **shards.survey(told, lambda shard: client.call("POST", "/_cluster/allocation/explain", shard), settings),
    }


def _machine(node: Node) -> dict[str, Any]:
    data = disk.identities([*node.data_dirs, PACKAGE_DATA])
    memory = read_memory_limit(text_of)
    return {
        "is_listening": node.unit.get("UID") in listeners(node.port),
        "version": version_in(node.home),
        "settings": {key: node.settings[key] for key in SHARED if key in node.settings},
        "is_foreign": bool(data and node.settings) and "role steadfast.ha" not in text_of(UNIT_FILE),
        "data": data,
        # the file that shows it. Earlier versions of the role left only their unit
        "joined": JOINED if os.path.exists(JOINED) else UNIT_FILE if "/revision" in text_of(UNIT_FILE) else "",
        "memory": {"bytes": memory.bytes, "source": memory.source},
        "interfaces": network.interfaces(network.links(node.run)),
        "default_interface": network.default_interface(node.run),
        "os_family": "Debian" if os.path.exists("/usr/bin/apt-get") else "RedHat",
    }
