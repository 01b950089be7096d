# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the instances of this node, and the cluster as this node sees it."""

from __future__ import annotations

import os
from dataclasses import replace
from typing import Optional

from ...host.files import read_text
from ...host.memory import read_memory_limit
from ...host.packages import detect_os_family
from ...pipeline.types import select_keys
from .arguments import build_credentials, parse_desired_topology
from .instance.local import LocalInstance, list_ports, read_saved_nodes
from .replies import NodeLine, parse_fields, parse_nodes
from .resp import CommandError, Credentials, Unreachable
from .topology.desired import DesiredTopology, Instance
from .topology.report import build_report, check_writes
from .topology.slots import format_ranges
from .types import ClusterReport, InfoArguments, InstanceState, Layout, MemoryState, State


def read_state(arguments: InfoArguments) -> State:
    """Return what the module redis_cluster_info returns. Raises ValidationError, and PermissionError without root."""
    layout = select_keys(Layout, arguments)
    ports = arguments["ports"]
    if ports is None:
        ports = [] if arguments["nodes"] else list_ports(layout)
    problems = []
    if arguments["ports"] is None and not ports and not arguments["nodes"]:
        problems.append("this node has no instance. The playbook redis_cluster creates them")

    instances: dict[str, InstanceState] = {}
    member = None
    for port in ports:
        local = LocalInstance(layout, port)
        instance, problem = _read_instance(local, write_test=arguments["write_test"])
        instances[str(port)] = instance
        problems += [problem] if problem else []
        if member is None and instance["running"] and instance["id"]:
            member = local
    other_ports = [port for port in list_ports(layout) if port not in ports] if arguments["ports"] is not None else []

    cluster = None
    try:
        cluster = _read_cluster(arguments, member)
    except (CommandError, OSError) as error:
        problems.append(f"cannot read the cluster: {error}")
    memory = read_memory_limit(read_text)
    return State(
        running=any(instance["running"] for instance in instances.values())
        or (not ports and cluster is not None and any(node["reachable"] for node in cluster["nodes"].values())),
        problems=problems + (cluster["problems"] if cluster else []),
        instances=instances,
        other_instances={str(port): _read_instance(LocalInstance(layout, port))[0] for port in other_ports},
        cluster=cluster,
        memory=MemoryState(bytes=memory.bytes, source=memory.source),
        os_family=detect_os_family(),
    )


def create_stopped_instance(node_id: str = "") -> InstanceState:
    """Return the state of an instance that does not run."""
    return InstanceState(
        running=False,
        stopped=True,
        server="",
        tls_port=0,
        id=node_id,
        peers=[],
        is_master=False,
        is_linked=False,
        replicas=0,
        slots=0,
        ranges="",
        has_slot_0=False,
        has_keys=False,
    )


def _read_instance(local: LocalInstance, *, write_test: bool = False) -> tuple[InstanceState, str]:
    """Return the state of an instance, and its problem or ''."""
    saved = read_saved_nodes(local.written.config.get("dir"))
    state = create_stopped_instance(next((line.id for line in saved if line.is_myself), ""))
    try:
        with local.connect() as client:
            info = parse_fields(client.call("INFO"))
            is_member = info["cluster_enabled"] == "1"
            lines = parse_nodes(client.call("CLUSTER", "NODES")) if is_member else ()
            state = _describe_running(info, lines, int(local.started.config.get("tls-port", "0")))
            if client.credentials.renamed.get("CONFIG") != "":
                # A server that was built without TLS returns nothing.
                state["tls_port"] = int([0, *client.call("CONFIG", "GET", "tls-port")][-1])
            if write_test and not is_member and state["is_master"]:
                client.call("SET", f"steadfast:verify:{os.getpid()}", "", "PX", 1)
    except (CommandError, Unreachable) as error:
        if isinstance(error, Unreachable) and error.is_refused:
            return state, f"{local.unit} does not run. The playbook redis_cluster starts it"
        return {**state, "stopped": False}, f"port {local.port}: {error}"
    return state, ""


def _describe_running(info: dict[str, str], lines: tuple[NodeLine, ...], tls_port: int) -> InstanceState:
    myself = next((line for line in lines if line.is_myself), None)
    slots = myself.slots if myself else frozenset()
    return InstanceState(
        running=True,
        stopped=False,
        server=f"{info.get('server_name', 'redis')} {info.get('valkey_version') or info['redis_version']}",
        tls_port=tls_port,
        id=myself.id if myself else "",
        peers=[line.id for line in lines if not line.is_myself],
        is_master=info["role"] == "master",
        is_linked=info.get("master_link_status") != "down",
        replicas=int(info["connected_slaves"]),
        slots=len(slots),
        ranges=format_ranges(slots),
        has_slot_0=0 in slots,
        has_keys="db0" in info,
    )


def _read_cluster(arguments: InfoArguments, member: Optional[LocalInstance]) -> Optional[ClusterReport]:
    """Compare the cluster with the option ``nodes``. Without it, with the members that a local instance knows."""
    if arguments["nodes"]:
        desired, credentials = parse_desired_topology(arguments), build_credentials(arguments)
        if member and not credentials.renamed:
            credentials = replace(credentials, renamed=member.started.config.renamed_commands)
    elif member:
        credentials = member.read_peer_credentials()
        desired = _infer_topology(member, credentials, allows_failed=bool(arguments["absent"]))
    else:
        return None
    check_majority = arguments["check_majority"] and bool(arguments["nodes"])
    report, topology = build_report(desired, credentials, check_majority=check_majority)
    if arguments["write_test"]:
        report["problems"] += check_writes(topology, credentials)
    return report


def _infer_topology(member: LocalInstance, credentials: Credentials, *, allows_failed: bool) -> DesiredTopology:
    with member.connect() as client:
        lines = parse_nodes(client.call("CLUSTER", "NODES"))
    if credentials.uses_tls:
        # On a Unix socket, CLUSTER NODES has the ports without TLS. nodes.conf has the TLS ports.
        ports = {line.id: line.port for line in read_saved_nodes(member.started.config.get("dir"))}
        lines = tuple(replace(line, port=ports.get(line.id, line.port)) for line in lines)
    instances = [
        Instance(line.address, line.host, line.port, line.host, is_down=allows_failed and line.is_failing)
        for line in lines
        if line.host and "noaddr" not in line.flags
    ]
    masters, replicas = sum(bool(line.slots) for line in lines), sum(line.is_replica for line in lines)
    return DesiredTopology(tuple(instances), masters, int(replicas >= masters), needs_anti_affinity=False)
