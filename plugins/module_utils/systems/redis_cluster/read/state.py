# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the instances of this node, and the cluster as this node sees it."""

from __future__ import annotations

import os
import re
from collections.abc import Collection
from dataclasses import replace
from typing import Optional

from ....host.accounts import find_account
from ....host.files import read_text
from ....host.inspection import Node
from ....host.memory import read_memory_limit
from ....host.packages import detect_os_family
from ....host.peers import list_listening_uids
from ....host.process import Run
from ....host.selinux import has_selinux
from ....host.start_programs import check_start_programs
from ....pipeline.errors import ValidationError
from ....pipeline.types import Findings, select_keys
from ..change.instance import drain
from ..config import guard
from ..config.acl import check_logins, parse_acl
from ..config.desired import DesiredTopology, Instance
from ..config.hosts import describe_stopped_by_hand
from ..config.memory import MemoryState
from ..config.replies import NodeLine, parse_fields, parse_nodes
from ..config.slots import format_ranges
from ..types import ClusterReport, Connection, InstanceState, Layout, State
from .aof import has_damaged_aof
from .arguments import build_credentials, parse_desired_topology
from .discovery import read_views
from .found import find_foreign
from .local import LocalInstance, has_acl, list_ports
from .report import check_bus_ports, check_writes, describe_cluster, list_problems_of_reachable
from .resp import Client, CommandError, Credentials, Unreachable

#: those of redis_cluster_instances if it is not set
_DEFAULT_PORTS = [6379]


class InfoArguments(Connection, total=False):
    """The options of the module redis_cluster_info."""

    service_name: str
    unit_dir: str
    runtime_dir: str
    ports: Optional[list[int]]
    absent: list[str]
    write_test: bool
    check_majority: bool


def read_state(run: Run, arguments: InfoArguments) -> State:
    """Read the instances of this node and their cluster. Raises ValidationError, and PermissionError without root."""
    layout = select_keys(Layout, arguments)
    ports = arguments["ports"]
    if ports is None:
        ports = [] if arguments["nodes"] else list_ports(layout)
    is_undeclared = not arguments["nodes"] and arguments["ports"] in (None, _DEFAULT_PORTS) and not list_ports(layout)
    node = Node(run)
    users = arguments["service_users"]
    foreign = find_foreign(node, layout, ports, users) if ports or is_undeclared else {}
    ports = list(foreign) if foreign and is_undeclared else ports
    problems: list[str] = []
    warnings = [f"not checked: {message}" for message in node.not_checked.values()]
    if not foreign and is_undeclared:
        problems += warnings
    if arguments["ports"] is None and not ports and not arguments["nodes"]:
        problems.append("this node has no Redis instance. The playbook redis_cluster creates them")

    instances: dict[str, InstanceState] = {}
    member = None
    for port in ports:
        local = foreign.get(port) or LocalInstance(layout, port)
        instance, findings = _read_instance(run, local, write_test=arguments["write_test"])
        instances[str(port)] = {**instance, "is_foreign": local.is_foreign}
        if stranger := _find_stranger(local, users):
            instances[str(port)].update({"user": stranger, "is_stranger": True})
        problems += findings.errors
        # A drill names no ports. It must not begin without the instance.
        if arguments["ports"] is None and instance["is_stopped_by_hand"] and not findings.errors:
            problems.append(describe_stopped_by_hand(local.unit))
        warnings += findings.warnings
        if member is None and instance["running"] and instance["id"]:
            member = local
    other_ports = [port for port in list_ports(layout) if port not in ports] if arguments["ports"] is not None else []

    # While the service user changes, the instances of a node have different ones.
    members = [*foreign.values(), *(LocalInstance(layout, port) for port in (list_ports(layout) if member else ()))]
    uids = {local.account.uid for local in members if local.is_proven or local.account.name in users}
    cluster = None
    problems_of_reachable = list[str]()
    try:
        cluster, problems_of_reachable = _read_cluster(arguments, member, uids)
    except (CommandError, OSError) as error:
        # A node whose instances have left has no password file.
        if not (arguments["ports"] == [] and isinstance(error, FileNotFoundError)):
            problems.append(f"cannot read the cluster: {error}")
    memory = read_memory_limit(read_text)
    return State(
        running=any(instance["running"] for instance in instances.values())
        or (not ports and cluster is not None and any(node["reachable"] for node in cluster["nodes"].values())),
        problems=problems + (cluster["problems"] if cluster else []),
        instances=instances,
        other_instances={str(port): _read_instance(run, LocalInstance(layout, port))[0] for port in other_ports},
        cluster=cluster,
        problems_of_reachable=problems_of_reachable,
        instance_warnings=warnings,
        memory=MemoryState(bytes=memory.bytes, source=memory.source),
        os_family=detect_os_family(),
        has_selinux=has_selinux(),
    )


def _find_stranger(local: LocalInstance, named_users: Collection[str]) -> str:
    """Return the user who has a port of an instance, unless that is root, the user of its unit, or a named one."""
    config = local.written.config
    if not local.is_proven:
        uids = {local.account.uid}
    else:
        address = config.get("cluster-announce-ip") or "".join(config.bind_addresses[:1])
        ports = [int(port) for port in (config.get("port"), config.get("tls-port")) if port.isdecimal()]
        uids = {uid for port in ports for uid in list_listening_uids(address, port)} - {0, local.account.uid}
    return min({find_account(uid).name for uid in uids}.difference(named_users), default="")


def create_stopped_instance(node_id: str = "") -> InstanceState:
    """Return the state of an instance that does not run."""
    return InstanceState(
        running=False,
        stopped=True,
        is_stopped_by_hand=False,
        is_foreign=False,
        server="",
        tls_port=0,
        id=node_id,
        peers=[],
        is_master=False,
        shard_id="",
        is_drained=False,
        starts_drained=False,
        is_linked=False,
        replicas=0,
        slots=0,
        ranges="",
        has_slot_0=False,
        unit="",
        node_timeout_ms=0,
        client_files={},
        process=None,
        shares_files=False,
        user="",
        is_stranger=False,
        key_count=0,
    )


def _read_instance(run: Run, local: LocalInstance, *, write_test: bool = False) -> tuple[InstanceState, Findings]:
    """Return the state of an instance, and what is wrong with it."""
    logins = Findings()
    errors = list[str]()
    warnings = list[str]()
    saved = local.read_nodes()
    state = create_stopped_instance(next((line.id for line in saved if line.is_myself), ""))
    state["is_drained"] = state["starts_drained"] = starts_drained = drain.starts_drained(local)
    try:
        with local.connect() as client:
            info = parse_fields(client.call("INFO"))
            is_member = info["cluster_enabled"] == "1"
            lines = parse_nodes(client.call("CLUSTER", "NODES")) if is_member else ()
            state = _describe_running_instance(info, lines, int(local.started.config.get("tls-port", "0")))
            state["is_drained"] &= not local.written.config.get(drain.DIRECTIVE)
            state["starts_drained"] = starts_drained
            timeout_ms = local.started.config.get("cluster-node-timeout", "15000")
            if client.credentials.renamed.get("CONFIG") != "":
                timeout_ms = client.call("CONFIG", "GET", "cluster-node-timeout")[-1]
                # A server that was built without TLS returns nothing.
                state["tls_port"] = int([0, *client.call("CONFIG", "GET", "tls-port")][-1])
            state.update({"unit": local.unit, "node_timeout_ms": int(timeout_ms), "client_files": local.client_files})
            state.update({"process": local.process, "shares_files": local.shares_files, "user": local.account.name})
            if write_test and not is_member and state["is_master"]:
                _write_as_client(local, client.credentials, state["tls_port"])
            if write_test and has_acl(client, info):
                logins = check_logins(local.started.acl_text, client.call("ACL", "LIST"))
            if write_test and client.credentials.renamed.get("CONFIG") != "":
                errors, warnings = _compare_with_files(client, local)
            if write_test and local.written.unit_text and not local.is_enabled:
                warnings.append(f"{local.unit} does not start at boot. See redis_cluster_enabled")
            if write_test and local.unit:
                warnings += check_start_programs(run, local.unit)
            if write_test and has_damaged_aof(client, local.started.config.get("dir")):
                warnings.append(
                    "its AOF was damaged while the disk was full, so the next start would fail. No key is lost yet. "
                    "When the disk has room, send BGREWRITEAOF to this instance"
                )
    except (CommandError, Unreachable) as error:
        if isinstance(error, Unreachable) and error.is_refused and not state["running"]:
            state["is_stopped_by_hand"] = local.is_stopped_by_hand(run)
            return state, Findings(_explain_stopped_instance(local, is_by_hand=state["is_stopped_by_hand"]))
        return {**state, "stopped": False}, Findings([f"port {local.port}: {error}"])
    except (LookupError, TypeError, AttributeError):
        return {**state, "stopped": False}, Findings([f"port {local.port}: its replies are not those of Redis"])
    return state, Findings(
        *(
            [f"port {local.port}: {text}" for text in texts]
            for texts in ([*logins.errors, *errors], [*logins.warnings, *warnings])
        )
    )


def _compare_with_files(client: Client, local: LocalInstance) -> tuple[list[str], list[str]]:
    """Return errors and warnings for running settings that differ from redis.conf, and matter in a failover."""
    config = local.written.config
    errors = []
    warnings = []
    password = client.call("CONFIG", "GET", "masterauth")[-1]
    is_changed = password not in (config.get("masterauth"), local.started.config.get("masterauth"))
    if local.is_foreign:
        if client.credentials.password and not password:
            errors.append("masterauth is not set, so the instance cannot log in at a master. Set it")
    elif is_changed and not parse_acl(local.written.acl_text).accepts(config.get("masteruser", "default"), password):
        errors.append(
            "masterauth was changed, so the instance cannot log in at a master again. Run the playbook redis_cluster"
        )
    for name in ("appendonly", "appendfsync", "maxmemory-policy", "cluster-node-timeout"):
        value = client.call("CONFIG", "GET", name)[-1]
        declared = config.get(name, value).lower()
        if (name, value, declared) == ("appendonly", "no", "yes"):
            errors.append(
                "appendonly is off, but its file has it on. After a restart it would load an old AOF, and a replica "
                "would copy that. Do not restart it. Run the playbook redis_cluster"
            )
        elif value != declared:
            warnings.append(f"{name} is {value}, but its file has {declared}")
    return errors, warnings


def _write_as_client(local: LocalInstance, credentials: Credentials, tls_port: int) -> None:
    """Write to a standalone instance by the network. Raises CommandError, Unreachable."""
    config = local.started.config
    host = next((address for address in config.bind_addresses if address not in ("0.0.0.0", "::")), "127.0.0.1")  # noqa: S104 - compared, not bound
    if tls_port:
        credentials = replace(local.read_peer_credentials(), uses_tls=True)
    with Client(host, tls_port or int(config.get("port")), credentials) as client:
        client.call("SET", f"steadfast:verify:{os.getpid()}", "", "PX", 1)


def _explain_stopped_instance(local: LocalInstance, *, is_by_hand: bool) -> list[str]:
    """Return why an instance does not run, and how to start it.

    A cluster member that was stopped by hand gets no error here. The check of the cluster judges that.
    """
    config = local.written.config
    if local.is_foreign:
        return [f"{local.unit} does not run. See 'journalctl -u {local.unit}'"]
    if is_by_hand:
        is_standalone = bool(local.written.config_text) and config.get("cluster-enabled") != "yes"
        return [describe_stopped_by_hand(local.unit, is_member=False)] if is_standalone else []
    if refusal := config.get("dir") and guard.find_refusal(config.get("dir")):
        return [f"{local.unit} refuses to start: {refusal}. {guard.ADVICE}"]
    return [f"{local.unit} does not run. The playbook redis_cluster starts it"]


def _describe_running_instance(info: dict[str, str], lines: tuple[NodeLine, ...], tls_port: int) -> InstanceState:
    """Return the state of an instance from its replies to INFO and CLUSTER NODES."""
    myself = next((line for line in lines if line.is_myself), None)
    slots = myself.slots if myself else frozenset()
    return InstanceState(
        running=True,
        stopped=False,
        is_stopped_by_hand=False,
        is_foreign=False,
        server=f"{info.get('server_name', 'redis')} {info.get('valkey_version') or info['redis_version']}",
        tls_port=tls_port,
        id=myself.id if myself else "",
        peers=[line.id for line in lines if not line.is_myself],
        is_master=info["role"] == "master",
        shard_id=(myself.master or myself.id) if myself else "",
        is_drained=myself is not None and "nofailover" in myself.flags,
        starts_drained=False,
        is_linked=info.get("master_link_status") != "down",
        replicas=int(info["connected_slaves"]),
        slots=len(slots),
        ranges=format_ranges(slots),
        has_slot_0=0 in slots,
        unit="",
        node_timeout_ms=0,
        client_files={},
        process=None,
        shares_files=False,
        user="",
        is_stranger=False,
        key_count=sum(int(count) for value in info.values() for count in re.findall(r"^keys=(\d+),expires=", value)),
    )


def _read_cluster(
    arguments: InfoArguments, member: Optional[LocalInstance], uids_of_members: Collection[int]
) -> tuple[Optional[ClusterReport], list[str]]:
    """Compare the cluster with the option ``nodes``. Without it, with the members that a local instance knows.

    Return the report, and ``problems_of_reachable``.
    """
    layout_errors: list[str] = []
    if len(arguments["nodes"] or ()) == 1:
        credentials = build_credentials(arguments)
        with Client(arguments["nodes"][0]["host"], arguments["nodes"][0]["port"], credentials) as client:
            desired = _infer_topology(parse_nodes(client.call("CLUSTER", "NODES")), allows_failed=False)
    elif arguments["nodes"]:
        try:
            desired = parse_desired_topology(arguments)
        except ValidationError as error:
            relaxed: InfoArguments = {**arguments, "anti_affinity": "preferred"}
            desired = parse_desired_topology(relaxed)
            layout_errors = error.messages
        credentials = member.read_peer_credentials() if member and member.is_foreign else build_credentials(arguments)
        if member and not credentials.renamed:
            credentials = replace(credentials, renamed=member.started.config.renamed_commands)
    elif member:
        credentials = member.read_peer_credentials()
        lines = _read_known_members(member, credentials)
        suspects = {line.address for line in lines if line.is_failing or not line.is_connected}
        uids = [*credentials.server_uids, *uids_of_members]
        credentials = replace(credentials, suspects=suspects, server_uids=uids)
        desired = _infer_topology(lines, allows_failed=bool(arguments["absent"]))
        desired = replace(desired, needs_anti_affinity=member.is_foreign and len(desired.machines) > 1)
    else:
        return None, []
    check_majority = arguments["check_majority"] and bool(arguments["nodes"])
    views = read_views(desired.instances, credentials, deep=True)
    report, topology = describe_cluster(desired, views, check_majority=check_majority)
    failed_tests = check_writes(topology, credentials) if arguments["write_test"] else []
    # A firewall may open the bus to members only.
    if arguments["write_test"] and member and not report["problems"]:
        failed_tests += check_bus_ports(topology)
    report["problems"] += failed_tests + layout_errors
    if arguments["nodes"]:
        # The option names the instances that are down.
        return report, report["problems"]
    return report, list_problems_of_reachable(desired, views) + failed_tests


def _read_known_members(member: LocalInstance, credentials: Credentials) -> tuple[NodeLine, ...]:
    with member.connect() as client:
        lines = parse_nodes(client.call("CLUSTER", "NODES"))
    if credentials.uses_tls:
        # On a Unix socket, CLUSTER NODES has the ports without TLS. nodes.conf has the TLS ports.
        ports = {line.id: line.port for line in member.read_nodes()}
        lines = tuple(replace(line, port=ports.get(line.id, line.port)) for line in lines)
    return lines


def _infer_topology(lines: tuple[NodeLine, ...], *, allows_failed: bool) -> DesiredTopology:
    """Derive the expected topology from the members that an instance knows. Used without an inventory."""
    instances = [
        Instance(line.address, line.host, line.port, line.host, is_down=allows_failed and line.is_failing)
        for line in lines
        if line.host and "noaddr" not in line.flags
    ]
    masters = sum(bool(line.slots) for line in lines)
    replicas = sum(line.is_replica for line in lines)
    return DesiredTopology(tuple(instances), masters, int(replicas >= masters), needs_anti_affinity=False)
