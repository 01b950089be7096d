# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step state: reads the node of this machine, and what it sees of its cluster. Changes nothing."""

from __future__ import annotations

import os
import time
from collections.abc import Callable
from dataclasses import replace
from urllib.parse import urlsplit

from ...host import network, systemd
from ...host.client import check_ports
from ...host.files import read_text
from ...host.listeners import list_own_addresses
from ...host.memory import read_memory_limit
from ...host.packages import detect_os_family
from ...host.start_programs import check_start_programs
from ...pipeline.types import Arguments, StateQuery
from . import allocation, by_hand, disk, health, shards
from .api import ApiError, Client, Unreachable
from .certificate import read_certificates
from .local import LOCAL_NODE, PACKAGE_DATA, ROLE_MARK, Node, locate_node, read_version
from .settings import FOR_CLIENTS, SHARED, compute_fault_detection_ms, compute_longest_election_ms
from .types import NodeView, Params, State, View
from .upgrade import get_index_version
from .yaml_reader import YamlError, read_entries

_FILTER = (
    "blocks,master_node,nodes.*.name,nodes.*.transport_address,metadata.cluster_uuid,metadata.cluster_coordination,"
    "metadata.indices.*.settings.index.auto_expand_replicas,routing_table,"
    "metadata.indices.*.settings.index.version,metadata.indices.*.settings.index.verified_read_only"
)
#: Elasticsearch's numbers for blocks: of the cluster, with the settings behind them; and of a full or closed index
_READ_ONLY_BLOCKS = {"6": "cluster.blocks.read_only", "13": "cluster.blocks.read_only_allow_delete"}
_FLOOD_BLOCK = "12"
_CLOSED_BLOCK = "4"
_READ_BLOCK = "7"
_NOT_RECOVERED_BLOCK = "1"
#: the variables that the module takes
_OPTIONS = ("user", "password", "service_name", "service_user", "work_dir")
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
    "excluded_voters": [],
    "unassigned": [],
    "only_copies": {},
    "copies": {},
    "cluster_settings": {},
    "read_only_settings": [],
    "flooded_indices": [],
    "closed_indices": [],
    "unreadable_indices": [],
    "index_versions": {},
    "is_waiting_for_nodes": False,
    "transports": {},
}


def build_state_arguments(query: StateQuery[Params]) -> Arguments:
    """Return the arguments of the module elasticsearch_info.

    A node that leaves does not have to be healthy. A drill needs all nodes, also one that an operator has stopped.
    """
    if params := query.params:
        expect = "nothing" if query.host in params["leaving"] else "healthy_or_stopped"
        arguments = {**{key: params.get(key) for key in _OPTIONS}, "absent": query.absent, "expect": expect}
        if query.request.verb in ("backup", "restore", "restore_drill"):
            arguments["repository"] = query.request.backup.partition("/")[0]
        if query.request.verb == "rotate":
            arguments["former_password"] = params["former_password"]
        return arguments
    options = {key: query.get_variable(query.host, f"elasticsearch_{key}") for key in _OPTIONS}
    return {**{key: value for key, value in options.items() if value is not None}, "absent": query.absent}


def read_state(node: Node, check: Callable[[NodeView], list[str]], wait_s: float) -> State:
    """Return the state, as soon as ``check`` finds no problems, or after ``wait_s`` seconds."""
    deadline = time.monotonic() + wait_s
    service = node.service
    while True:
        node = replace(node)
        view: NodeView = {**NO_VIEW, "running": systemd.is_running(node.unit)}
        try:
            if view["running"]:
                view = {**read_view(node.client), "running": True}
        except (Unreachable, ApiError) as error:
            view["error"] = str(error)
        except (LookupError, TypeError, AttributeError):
            view["error"] = f"the answers on port {node.port} are not those of Elasticsearch"
        problems = check(view)
        has_failed = check is health.check_joined and (not view["running"] or node.unit["NRestarts"] != "0")
        if not problems or has_failed or time.monotonic() >= deadline:
            break
        time.sleep(0.5)
        if not (node.server and node.server.pid):
            # A server that the role did not make is found only when its launcher has started it.
            node = locate_node(node)
    if problems and wait_s and not view["master"]:
        arguments = service.arguments_file
        since = os.path.getmtime(arguments) if os.path.exists(arguments) else time.time() - wait_s - 60
        problems.append(f"the log of the node says: {node.read_log(since)}")
    not_checked = [f"not checked: {message}" for message in node.not_checked]
    if problems and not view["running"]:
        problems += not_checked
    data = disk.read_identities([*node.data_dirs, PACKAGE_DATA])
    memory = read_memory_limit(read_text)
    # Earlier versions of the role left only their unit.
    joined_unit = node.unit.get("FragmentPath", "") if "/revision" in node.unit_text else ""
    interfaces = network.read_interfaces(node.run)
    manual_stop = "" if view["running"] else node.describe_manual_stop()
    addresses = [entry["address"] for entries in interfaces.values() for entry in entries if entry["scope"] == "global"]
    return {
        **view,
        "problems": problems,
        "manual_stop": manual_stop,
        "endpoints": [{"address": own, "port": node.port} for own in list_own_addresses(node.http_sockets, addresses)],
        "is_listening": bool(node.http_sockets),
        "version": read_version(node.home),
        "settings": {name: node.settings[name] for name in (*SHARED, *FOR_CLIENTS) if name in node.settings},
        "longest_election_ms": compute_longest_election_ms(node.settings),
        "fault_detection_ms": compute_fault_detection_ms(node.settings),
        "ca_file": node.ca_file if node.can_read(node.ca_file) else "",
        "trusted_cas": read_certificates(f"{node.config_dir}/certs/ca.crt"),
        "has_former_password": False,
        "snapshots": {},
        "is_foreign": bool(data and node.settings) and ROLE_MARK not in node.unit_text and not node.is_masked,
        "boot_warnings": [*_check_boot(node), *not_checked] if view["running"] else [],
        "unreachable_members": find_unreachable_members(view),
        "data": data,
        "joined": service.joined_file if os.path.exists(service.joined_file) else joined_unit,
        "service_name": service.service_name,
        "process": by_hand.find_process(node),
        "neighbours": _list_neighbours(view) if node.server else [],
        "restart_error": by_hand.check_restart(node),
        "memory": {"bytes": memory.bytes, "source": memory.source},
        "interfaces": interfaces,
        "default_interface": network.read_default_interface(node.run),
        "os_family": detect_os_family(),
    }


def _list_neighbours(view: View) -> list[str]:
    addresses = {name: transport.rpartition(":")[0] for name, transport in view["transports"].items()}
    own = addresses.pop(view["name"], "")
    return sorted(name for name, address in addresses.items() if address == own)


def find_unreachable_members(view: View) -> dict[str, str]:
    """Return member -> error, for the transport ports that refuse a new connection.

    A firewall can keep old connections alive, and refuse those that an election needs.
    """
    peers = {name: urlsplit(f"//{address}") for name, address in view["transports"].items() if name != view["name"]}
    errors = check_ports([{"address": peer.hostname or "", "port": peer.port or 0} for peer in peers.values()])
    return {name: f"{peer.netloc}: {error}" for (name, peer), error in zip(peers.items(), errors) if error}


def _check_boot(node: Node) -> list[str]:
    """Return why the node would not start after a reboot: a disabled unit, or a damaged file."""
    warnings = check_start_programs(node.run, node.service.unit_name)
    path = f"{node.config_dir}/elasticsearch.yml"
    if node.unit.get("UnitFileState") == "disabled":
        warnings.append(f"{node.service.unit_name} does not start at boot. See elasticsearch_enabled")
    try:
        read_entries(node.read_file(path))
    except YamlError as error:
        warnings.append(f"{path}:{error.line} is damaged, so the node may not start again. Run the playbook")
    return warnings


def read_view(client: Client) -> View:
    """Return master, members, shards and blocks of the cluster, as one node sees them.

    The node is asked for its own copy of the state, so one without a master answers at once.
    """
    local = client.call("GET", LOCAL_NODE, query={"filter_path": "cluster_name,nodes.*.name"})
    cluster_state = client.call("GET", "/_cluster/state", query={"local": "true", "filter_path": _FILTER})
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
    settings = allocation.read_settings(client)
    blocks = cluster_state.get("blocks", {})
    return {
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
