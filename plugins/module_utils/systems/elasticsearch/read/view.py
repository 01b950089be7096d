# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks a node how it sees its cluster."""

from __future__ import annotations

from urllib.parse import urlsplit

from ....host.client import check_ports
from ..config.selection import VERIFY_PREFIX
from ..config.upgrade import get_index_version
from ..config.view import NodeView, View
from ..rules import shards
from .api import ApiError, Client, Unreachable
from .local import LOCAL_NODE, LocalNode

_FILTER = (
    "blocks,master_node,nodes.*.name,nodes.*.transport_address,metadata.cluster_uuid,metadata.cluster_coordination,"
    "metadata.indices.*.settings.index.auto_expand_replicas,routing_table,"
    "metadata.indices.*.settings.index.version,metadata.indices.*.settings.index.verified_read_only,"
    "metadata.indices.*.settings.index.store.type"
)
#: Elasticsearch's numbers for blocks: of the cluster, with the settings behind them; and of a full or closed index
_READ_ONLY_BLOCKS = {"6": "cluster.blocks.read_only", "13": "cluster.blocks.read_only_allow_delete"}
_FLOOD_BLOCK = "12"
_CLOSED_BLOCK = "4"
_READ_BLOCK = "7"
_NOT_RECOVERED_BLOCK = "1"
#: statuses of HTTP
_LASTING_ERRORS = (400, 405, 413, 414, 431)
#: the view of a node that does not answer
NO_VIEW: View = {
    "error": "",
    "is_login_refused": False,
    "is_request_refused": False,
    "certificate_error": "",
    "name": "",
    "cluster_name": "",
    "cluster_uuid": "",
    "master": "",
    "status": "",
    "members": [],
    "eligible": [],
    "voting": [],
    "excluded_voters": [],
    "unassigned": [],
    "only_copies": {},
    "copies": {},
    "placements": [],
    "cluster_settings": {},
    "read_only_settings": [],
    "flooded_indices": [],
    "closed_indices": [],
    "unreadable_indices": [],
    "index_versions": {},
    "is_waiting_for_nodes": False,
    "transports": {},
}


def ask_node(node: LocalNode, *, is_running: bool) -> NodeView:
    """Return the view of a node, or why it does not answer."""
    view: NodeView = {**NO_VIEW, "running": is_running}
    try:
        if is_running:
            view = {**read_view(node.client), "running": True}
    except (Unreachable, ApiError) as error:
        view["error"] = str(error)
        view["is_login_refused"] = isinstance(error, ApiError) and error.status == 401
        view["is_request_refused"] = isinstance(error, ApiError) and error.status in _LASTING_ERRORS
    except (LookupError, TypeError, AttributeError):
        view["error"] = f"the answers on port {node.port} are not those of Elasticsearch"
    return view


def find_unreachable_members(view: View) -> dict[str, str]:
    """Return member -> error, for the transport ports that refuse a new connection.

    A firewall can keep old connections alive, and refuse those that an election needs.
    """
    peers = {name: urlsplit(f"//{address}") for name, address in view["transports"].items() if name != view["name"]}
    errors = check_ports([{"address": peer.hostname or "", "port": peer.port or 0} for peer in peers.values()])
    return {name: f"{peer.netloc}: {error}" for (name, peer), error in zip(peers.items(), errors) if error}


def read_view(client: Client) -> View:
    """Return master, members, shards and blocks of the cluster, as one node sees them.

    The node is asked for its own copy of the state, so one without a master answers at once.
    """
    local = client.call("GET", LOCAL_NODE, query={"filter_path": "cluster_name,nodes.*.name"})
    cluster_state = client.call("GET", "/_cluster/state", query={"local": "true", "filter_path": _FILTER})
    # Other nodes create and delete them during a watch.
    tables = cluster_state.get("routing_table", {}).get("indices", {})
    for index in [index for index in tables if index.startswith(VERIFY_PREFIX)]:
        del tables[index]
    view: View = {
        **NO_VIEW,
        "name": next((entry["name"] for entry in local.get("nodes", {}).values()), ""),
        "cluster_name": local["cluster_name"],
        "certificate_error": client.certificate_error,
    }
    if not cluster_state.get("master_node"):
        return view
    names = {node_id: entry["name"] for node_id, entry in cluster_state["nodes"].items()}
    metadata = cluster_state["metadata"]
    coordination = metadata.get("cluster_coordination", {})
    votes = coordination.get("last_committed_config", [])
    eligible = client.call("GET", "/_nodes/master:true/os", query={"filter_path": "nodes.*.name", "timeout": "5s"})
    settings = read_settings(client)
    blocks = cluster_state.get("blocks", {})
    view = {
        **view,
        "cluster_uuid": metadata["cluster_uuid"],
        "master": names[cluster_state["master_node"]],
        "members": sorted(names.values()),
        "eligible": sorted(entry["name"] for entry in eligible.get("nodes", {}).values()),
        "voting": sorted(names.get(node_id, node_id) for node_id in votes),
        "excluded_voters": sorted(entry["node_name"] for entry in coordination.get("voting_config_exclusions", ())),
        "cluster_settings": settings,
        "read_only_settings": [
            name for number, name in _READ_ONLY_BLOCKS.items() if number in blocks.get("global", ())
        ],
        "flooded_indices": sorted(
            name for name, block_ids in blocks.get("indices", {}).items() if _FLOOD_BLOCK in block_ids
        ),
        "closed_indices": sorted(
            name for name, block_ids in blocks.get("indices", {}).items() if _CLOSED_BLOCK in block_ids
        ),
        "unreadable_indices": sorted(
            name for name, block_ids in blocks.get("indices", {}).items() if _READ_BLOCK in block_ids
        ),
        "index_versions": {
            name: get_index_version(index["settings"]["index"]) for name, index in metadata.get("indices", {}).items()
        },
        "is_waiting_for_nodes": _NOT_RECOVERED_BLOCK in blocks.get("global", ()),
        "transports": {
            entry["name"]: entry["transport_address"]
            for entry in cluster_state["nodes"].values()
            if "transport_address" in entry
        },
        **shards.summarize_shards(
            cluster_state, lambda shard: client.call("POST", "/_cluster/allocation/explain", shard), settings
        ),
    }
    return {**view, "placements": shards.select_placements(view["placements"], view["name"], view["transports"])}


def read_settings(client: Client) -> dict[str, str]:
    """Return the cluster settings that are in force."""
    response = client.call("GET", "/_cluster/settings", query={"flat_settings": "true"})
    settings = {**response["persistent"], **response["transient"]}
    # A list comes back as the operator has sent it: as an array, or as one text with commas.
    return {key: ",".join(value) if isinstance(value, list) else str(value) for key, value in settings.items()}
