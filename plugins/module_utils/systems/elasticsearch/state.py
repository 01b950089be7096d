# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state: reads the node of this machine, and what it sees of its cluster. Changes nothing."""

from __future__ import annotations

import os
import time
from collections.abc import Callable
from dataclasses import replace

from ...host import network, systemd
from ...host.files import read_text
from ...host.memory import read_memory_limit
from ...host.packages import detect_os_family
from ...pipeline.types import Arguments, StateQuery
from . import allocation, disk, health, shards
from .api import ApiError, Client, Unreachable
from .local import ARGUMENTS, JOINED, PACKAGE_DATA, UNIT_FILE, Node, read_listeners, read_version
from .settings import SHARED, compute_longest_election_ms
from .types import NodeView, Params, State, View

_FILTER = (
    "master_node,nodes.*.name,metadata.cluster_uuid,metadata.cluster_coordination,"
    "metadata.indices.*.settings.index.auto_expand_replicas,routing_table"
)
#: the view of a node that does not answer
NO_VIEW: View = {
    "error": "",
    "certificate_error": "",
    "name": "",
    "cluster_name": "",
    "cluster_uuid": "",
    "master": "",
    "status": "",
    "members": [],
    "eligible": [],
    "voting": [],
    "unassigned": [],
    "only_copies": {},
    "copies": {},
    "cluster_settings": {},
}


def build_state_arguments(query: StateQuery[Params]) -> Arguments:
    """Return the arguments of the module elasticsearch_info. A node that leaves does not have to be healthy."""
    if params := query.params:
        expect = "nothing" if query.host in params["leaving"] else "healthy"
        return {"user": params["user"], "password": params["password"], "absent": query.absent, "expect": expect}
    login = {key: query.get_variable(query.host, f"elasticsearch_{key}") for key in ("user", "password")}
    return {**{key: value for key, value in login.items() if value is not None}, "absent": query.absent}


def read_state(node: Node, check: Callable[[NodeView], list[str]], wait_s: float) -> State:
    """Return the state, as soon as ``check`` finds no problems, or after ``wait_s`` seconds."""
    deadline = time.monotonic() + wait_s
    while True:
        node = replace(node)
        view: NodeView = {**NO_VIEW, "running": systemd.is_running(node.unit)}
        try:
            if view["running"]:
                view = {**read_view(node.client), "running": True}
        except (Unreachable, ApiError) as error:
            view["error"] = str(error)
        problems = check(view)
        has_failed = check is health.check_joined and (not view["running"] or node.unit["NRestarts"] != "0")
        if not problems or has_failed or time.monotonic() >= deadline:
            break
        time.sleep(0.5)
    if problems and wait_s and not view["master"]:
        since = os.path.getmtime(ARGUMENTS) if os.path.exists(ARGUMENTS) else time.time() - wait_s - 60
        problems.append(f"its log says: {node.log(since)}")
    data, memory = disk.read_identities([*node.data_dirs, PACKAGE_DATA]), read_memory_limit(read_text)
    unit_text = read_text(UNIT_FILE)
    return {
        **view,
        "problems": problems,
        "is_listening": node.unit.get("UID") in read_listeners(node.port),
        "version": read_version(node.home),
        "settings": {name: node.settings[name] for name in SHARED if name in node.settings},
        "longest_election_ms": compute_longest_election_ms(node.settings),
        "is_foreign": bool(data and node.settings) and "role steadfast.ha" not in unit_text,
        "data": data,
        # Earlier versions of the role left only their unit.
        "joined": JOINED if os.path.exists(JOINED) else UNIT_FILE if "/revision" in unit_text else "",
        "memory": {"bytes": memory.bytes, "source": memory.source},
        "interfaces": network.read_interfaces(node.run),
        "default_interface": network.read_default_interface(node.run),
        "os_family": detect_os_family(),
    }


def read_view(client: Client) -> View:
    """Return what a node sees. It is asked for its own copy of the state, so one without a master answers at once."""
    root = client.call("GET", "/")
    cluster_state = client.call("GET", "/_cluster/state", query={"local": "true", "filter_path": _FILTER})
    view: View = {
        **NO_VIEW,
        "name": root["name"],
        "cluster_name": root["cluster_name"],
        "certificate_error": client.certificate_error,
    }
    if not cluster_state.get("master_node"):
        return view
    names = {node_id: entry["name"] for node_id, entry in cluster_state["nodes"].items()}
    metadata = cluster_state["metadata"]
    votes = metadata.get("cluster_coordination", {}).get("last_committed_config", [])
    eligible = client.call("GET", "/_nodes/master:true/os", query={"filter_path": "nodes.*.name", "timeout": "5s"})
    settings = allocation.read_settings(client)
    return {
        **view,
        "cluster_uuid": metadata["cluster_uuid"],
        "master": names[cluster_state["master_node"]],
        "members": sorted(names.values()),
        "eligible": sorted(entry["name"] for entry in eligible.get("nodes", {}).values()),
        "voting": sorted(names.get(node_id, node_id) for node_id in votes),
        "cluster_settings": settings,
        **shards.summarize_shards(
            cluster_state, lambda shard: client.call("POST", "/_cluster/allocation/explain", shard), settings
        ),
    }
