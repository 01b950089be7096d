# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the instances of this node, and the cluster as this node sees it."""

from __future__ import annotations

from collections.abc import Collection
from dataclasses import replace
from typing import Optional

from ....catalogue.facts import Part
from ....catalogue.finding import Finding
from ....catalogue.output import format_problem
from ....host.accounts import find_account
from ....host.files import read_text
from ....host.inspection import Inspector
from ....host.memory import read_memory_limit
from ....host.packages import detect_os_family
from ....host.peers import list_listening_uids
from ....host.selinux import has_selinux
from ....pipeline.errors import ValidationError
from ....pipeline.types import select_keys
from ..config.desired import DesiredTopology, Instance, parse_desired_topology
from ..config.facts import Place
from ..config.hosts import describe_stopped_by_hand
from ..config.memory import MemoryState
from ..config.module_options import Connection
from ..config.replies import NodeLine, choose_tls_ports, parse_nodes
from ..rules import checks
from ..rules.catalogue import RULES
from ..rules.merge import build_topology
from ..types import InstanceState, Layout, State
from .arguments import build_credentials
from .discovery import read_views
from .found import find_foreign
from .free_space import read_free_space
from .instance import read_instance
from .local import LocalInstance, list_ports
from .report import check_bus_ports, check_writes, describe_cluster, list_findings_of_reachable
from .resp import Client, CommandError, Credentials

_RULES = {rule.name: rule for rule in RULES}
#: those of redis_cluster_instances if it is not set
_DEFAULT_PORTS = [6379]


class InfoArguments(Connection, total=False):
    """The options of the module redis_cluster_info."""

    service_name: str
    unit_dir: str
    runtime_dir: str
    data_dir: Optional[str]
    ports: Optional[list[int]]
    absent: list[str]
    write_test: bool
    check_majority: bool
    #: port -> its place
    places: dict[str, Place]
    parts: list[Part]


def read_state(node: Inspector, arguments: InfoArguments) -> State:
    """Read the instances of this node and their cluster. Raises ValidationError, and PermissionError without root."""
    layout = select_keys(Layout, arguments)
    ports = arguments["ports"]
    if ports is None:
        ports = [] if arguments["nodes"] else list_ports(layout)
    is_undeclared = not arguments["nodes"] and arguments["ports"] in (None, _DEFAULT_PORTS) and not list_ports(layout)
    users = arguments["service_users"]
    foreign = find_foreign(node, layout, ports, users) if ports or is_undeclared else {}
    if foreign and is_undeclared:
        ports = list(foreign)
    parts = list(arguments.get("parts", ()))
    if arguments["write_test"]:
        parts.append("files")
    instances: dict[str, InstanceState] = {}
    member = None
    for port in ports:
        local = foreign.get(port) or LocalInstance(layout, port)
        instance = read_instance(node, local, parts, write_test=arguments["write_test"])
        instance["place"] = arguments.get("places", {}).get(str(port), instance["place"])
        if stranger := _find_stranger(local, users):
            instance.update({"user": stranger, "is_stranger": True})
        instances[str(port)] = instance
        if member is None and instance["running"] and instance["id"]:
            member = local
    state = build_state(instances)
    if data_dir := arguments.get("data_dir"):
        pids = {port: instance["pid"] for port, instance in instances.items()}
        state["free_space"] = read_free_space(data_dir, pids, state["memory"]["bytes"])
    state["checks_majority"] = arguments["check_majority"]
    state["not_checked"] = list(node.not_checked.values())
    gaps = [f"not checked: {message}" for message in state["not_checked"]]
    state["instance_warnings"] += gaps
    if not foreign and is_undeclared:
        state["problems"] += gaps
    # While the service user changes, the instances of a node have different ones.
    neighbours: list[LocalInstance] = list(foreign.values())
    if member:
        neighbours += [LocalInstance(layout, port) for port in list_ports(layout)]
    uids = {local.account.uid for local in neighbours if local.is_proven or local.account.name in users}
    _add_cluster(state, arguments, member, uids)
    if arguments["ports"] is not None:
        others = [LocalInstance(layout, port) for port in list_ports(layout) if port not in ports]
        state["other_instances"] = {str(local.port): read_instance(node, local, ()) for local in others}
    elif not ports and not arguments["nodes"]:
        state["problems"].append("this node has no Redis instance. The playbook redis_cluster creates them")
    else:
        # A drill names no ports. It must not begin without the instance.
        state["problems"] += [
            describe_stopped_by_hand(instance["unit"])
            for instance in instances.values()
            if instance["is_stopped_by_hand"] and not instance["stop_reason"]
        ]
    return state


def build_state(instances: dict[str, InstanceState]) -> State:
    """Return the state of this node with these instances, before it has asked any other node."""
    problems = []
    warnings: list[str] = []
    for port, instance in instances.items():
        if instance["stop_reason"]:
            problems.append(instance["stop_reason"])
        for data in instance["findings"]:
            finding = _RULES[data["rule"]].complete(Finding(**data))
            messages = problems if finding.is_outage else warnings
            messages.append(f"port {port}: {format_problem(finding)}")
        messages = warnings if instance["running"] else problems
        messages += [f"port {port}: not checked: {reason}" for reason in instance["not_checked"]]
    memory = read_memory_limit(read_text)
    return State(
        running=any(instance["running"] for instance in instances.values()),
        problems=problems,
        instances=instances,
        other_instances={},
        cluster=None,
        problems_of_reachable=[],
        findings=[],
        findings_of_reachable=[],
        checks_majority=True,
        not_checked=[],
        instance_warnings=warnings,
        memory=MemoryState(bytes=memory.bytes, source=memory.source),
        free_space=None,
        os_family=detect_os_family(),
        has_selinux=has_selinux(),
    )


def is_settled(state: State, arguments: InfoArguments) -> bool:
    """Return whether waiting is of no use: there is no problem but the spread of masters, which stays as it is."""
    has_majority = _checks_majority(arguments) and state["cluster"] and state["cluster"]["majority_machine"]
    return len(state["problems"]) <= (1 if has_majority else 0)


def _checks_majority(arguments: InfoArguments) -> bool:
    return arguments["check_majority"] and bool(arguments["nodes"])


def _add_cluster(
    state: State, arguments: InfoArguments, member: Optional[LocalInstance], uids: Collection[int]
) -> None:
    try:
        _read_cluster(state, arguments, member, uids)
    except (CommandError, OSError) as error:
        # A node whose instances have left has no password file.
        if not (arguments["ports"] == [] and isinstance(error, FileNotFoundError)):
            finding = Finding("", f"cannot read the cluster: {error}", rule="member-unreachable")
            state["findings"] = [finding.to_data()]
            state["problems"].append(finding.text)
    if report := state["cluster"]:
        state["problems"] += report["problems"]
        state["running"] = state["running"] or (not state["instances"] and report["reachable_count"] > 0)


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


def _read_cluster(
    state: State, arguments: InfoArguments, member: Optional[LocalInstance], uids_of_members: Collection[int]
) -> None:
    """Compare the cluster with the option ``nodes``. Without it, with the members that a local instance knows."""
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
        return
    views = read_views(desired.instances, credentials, deep=True)
    topology = build_topology(views)
    findings = checks.list_findings(desired, topology, views)
    failed_tests = check_writes(topology, credentials) if arguments["write_test"] else []
    # A firewall may open the bus to members only.
    if arguments["write_test"] and member and not findings:
        failed_tests += check_bus_ports(topology)
    findings += failed_tests
    findings += [Finding("", message, rule="topology-not-as-declared") for message in layout_errors]
    of_reachable = findings
    # The option nodes names the instances that are down.
    if not arguments["nodes"] and any(view.error for view in views):
        of_reachable = list_findings_of_reachable(desired, views) + failed_tests
    state["cluster"] = describe_cluster(desired, views, topology, findings, check_majority=_checks_majority(arguments))
    state["problems_of_reachable"] = checks.describe(of_reachable)
    state["findings"] = [finding.to_data() for finding in findings]
    state["findings_of_reachable"] = [finding.to_data() for finding in of_reachable]


def _read_known_members(member: LocalInstance, credentials: Credentials) -> tuple[NodeLine, ...]:
    with member.connect() as client:
        lines = parse_nodes(client.call("CLUSTER", "NODES"))
    if credentials.uses_tls:
        # On a Unix socket, CLUSTER NODES has the ports without TLS. nodes.conf has the TLS ports.
        ports = {line.id: line.port for line in choose_tls_ports(member.read_nodes())}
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
