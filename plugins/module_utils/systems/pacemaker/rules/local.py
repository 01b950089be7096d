# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules that compare the real state of a node with what Pacemaker believes, and with what a takeover needs."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Optional

from ....catalogue.finding import Finding, Level, NotChecked, Outcome
from ....catalogue.rule import Rule
from ..config.nodes import get_own_name, is_banned, is_managed_here
from ..config.status import ResourceStatus
from ..types import LocalResource, PacemakerFacts, PacemakerRule, State
from .databases import find_unpromotable
from .files import MANUAL
from .node import OnEachNode, index_node_hosts, list_running_states
from .status import advise_start


def _list_known(state: State) -> list[tuple[str, LocalResource, ResourceStatus]]:
    return [
        (name, local, state["resources"][name]) for name, local in state["local"].items() if name in state["resources"]
    ]


def _find_differences(state: State) -> Iterator[Finding]:
    """Yield each unit or address whose real state on this node differs from Pacemaker's status."""
    node = get_own_name(state)
    for name, local, resource in _list_known(state):
        is_holder = node in resource["nodes"]
        if is_holder and local["dead_interface"]:
            text = f"{local['dead_interface']} has no carrier, so clients cannot reach {name}"
            yield Finding("", text, subject=name, remedy="Check the cable and the switch")
        if local["is_active"] in (None, is_holder) or not is_managed_here(state, resource):
            continue
        thing = local["unit"] or local["address"]
        if not local["is_active"]:
            text = f"Pacemaker shows {name} as started on this node, but {thing} is not active"
            yield Finding("", text, subject=name, remedy="Check its monitor")
        elif not resource["cloned"]:
            place = f"runs {name} on {' and '.join(resource['nodes'])}" if resource["nodes"] else f"has stopped {name}"
            command = f"systemctl stop {shlex.quote(thing)}" if local["unit"] else f"ip address flush to {thing}"
            yield Finding("", f"{thing} is active on this node, but Pacemaker {place}", subject=name, command=command)


_RESOURCE_MISPLACED: PacemakerRule = Rule(
    "resource-misplaced",
    "high",
    "service",
    needs=["runtime"],
    check=OnEachNode("resources", _find_differences),
    title="A node differs from what Pacemaker believes",
    consequence="Clients are not served, or two nodes answer",
    remedy="Let only Pacemaker start and stop it",
    source=MANUAL,
    is_transient=True,
)


def _find_leftover_addresses(state: State) -> Iterator[Finding]:
    advice = "Start Pacemaker here" if state["manual_stop"] else "Run steadfast.ha.pacemaker"
    for name, local in state["local"].items():
        if local["address"] and local["is_active"]:
            text = f"this node still has {local['address']} ({name}), so two nodes may answer"
            yield Finding("", text, subject=name, remedy=f"{advice}: the cluster then stops it on all nodes but one")


_ADDRESS_LEFT_BEHIND: PacemakerRule = Rule(
    "address-left-behind",
    "high",
    "service",
    needs=["runtime"],
    check=OnEachNode("nodes", _find_leftover_addresses, is_for_stopped=True),
    title="A node without Pacemaker still has a VIP",
    consequence="Two nodes may answer",
    remedy="Start Pacemaker there",
    source=MANUAL,
    is_transient=True,
)


def find_starts_beside_unit(name: str, local: LocalResource) -> Iterator[Finding]:
    """Yield how a node starts a resource without Pacemaker, in ways that the role does not switch off."""
    if local["boot_triggers"]:
        # The service may need such a unit.
        units = shlex.join(local["boot_triggers"])
        yield Finding(
            "",
            f"{units} is enabled, and can start {name} while another node runs it",
            subject=name,
            command=f"systemctl disable --now {units}",
            critical_hosts=(),
            remedy="If the service needs that unit, make it a resource of the same group. Otherwise disable it",
        )
    if local["boot_mount"]:
        yield Finding(
            "",
            f"/etc/fstab mounts {local['boot_mount']} at boot, so after a reboot {name} is mounted on two nodes, "
            "which destroys its data",
            subject=name,
            critical_hosts=(),
            remedy="Remove that line, or add the option noauto",
        )


def _find_boot_starts(state: State) -> Iterator[Finding]:
    for name, local, _resource in _list_known(state):
        if local["is_enabled"]:
            yield Finding(
                "",
                f"{local['unit']} starts at boot, so after a reboot {name} runs twice",
                subject=name,
                command=f"systemctl disable {shlex.quote(local['unit'])}",
                critical_hosts=(),
                remedy="Disable the unit",
            )
        yield from find_starts_beside_unit(name, local)


_SERVICE_STARTS_AT_BOOT: PacemakerRule = Rule(
    "service-starts-at-boot",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("takeover", _find_boot_starts),
    title="A resource also starts at boot",
    consequence="After a reboot it runs on two nodes",
    remedy="Disable the unit, or add noauto in /etc/fstab",
    source=MANUAL,
)


def may_run_later(state: State, local: LocalResource) -> bool:
    """Return whether a resource may come to this node. The ban of a move may be gone on the day of the failover."""
    without_moves = state.copy()
    without_moves["bans"] = [ban for ban in state["bans"] if ban["id"] not in state["cib"]["moves"]]
    return state["symmetric"] and not is_banned(without_moves, local)


def can_start_all(state: State) -> bool:
    """Return whether a node has the units, agents and interfaces of all resources that it may get now."""
    return not any(
        local["missing"]
        and (get_own_name(state) in resource["nodes"] or (state["symmetric"] and not is_banned(state, local)))
        for _name, local, resource in _list_known(state)
    )


def _find_obstacles(state: State) -> Iterator[Finding]:
    node = get_own_name(state)
    for name, local, resource in _list_known(state):
        is_holder = node in resource["nodes"]
        if not is_holder and not may_run_later(state, local):
            continue
        level: Optional[Level] = "medium" if not is_holder and is_banned(state, local) else None
        if local["dead_interface"] and not is_holder:
            text = f"{local['dead_interface']} has no carrier, so this node cannot take over {name}"
            yield Finding("", text, subject=name, level=level, remedy="Check the cable and the switch")
        if local["missing"]:
            yield Finding("", f"this node cannot start {name}: {local['missing']}", subject=name, level=level)


_RESOURCE_CANNOT_START: PacemakerRule = Rule(
    "resource-cannot-start",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("takeover", _find_obstacles),
    title="A node lacks what a resource needs",
    consequence="The takeover fails on that node",
    remedy="Install the unit or the agent there, or correct the interface",
    source=MANUAL,
)


def _find_undeclared_state(state: State) -> Iterator[Finding]:
    for name, address in state["expectation"]["expected_resources"].items():
        resource = state["resources"].get(name)
        local = state["local"].get(name)
        if resource is None:
            yield Finding("", f"{name} is declared, but the cluster does not have it", subject=name)
            continue
        if address and local and local["address"] != address:
            yield Finding("", f"{name} has {local['address']}, but {address} is declared", subject=name)
        if not resource["active"] and resource["target_role"] == "Stopped" and name not in state["fencing"]["devices"]:
            remedy = f"{advise_start(state, name)}. Or declare 'target-role: Stopped' in its meta"
            yield Finding("", f"{name} serves no clients: an operator has stopped it", subject=name, remedy=remedy)


_RESOURCE_NOT_AS_DECLARED: PacemakerRule = Rule(
    "resource-not-as-declared",
    "high",
    "service",
    needs=["runtime"],
    check=OnEachNode("resources", _find_undeclared_state, is_for_cluster=True),
    title="A declared resource is missing, differs or is stopped",
    consequence="Its clients are not served",
    remedy="Run steadfast.ha.pacemaker",
    source="the inventory",
)


def find_stranded(state: State) -> Iterator[Finding]:
    """Yield what crm_simulate expects to stay stopped after the loss of this node."""
    if not state["slow"]:
        return
    failover = state["slow"]["failover"]
    node = get_own_name(state)
    if failover["limited"]:
        yield Finding(
            "",
            f"if {node} fails, no other node may run {', '.join(failover['limited'])}",
            subject=node,
            is_intended=True,
            level="medium",
            remedy="That follows from the inventory: from its members, its locations, or a check with primary_only",
        )
    if not failover["stranded"]:
        return
    remedies = [
        f"A move has left the ban {ban}: run steadfast.ha.pacemaker_clear -e ha_resource={resource}"
        for ban, resource in failover["move_bans"].items()
    ]
    causes = [finding.text for finding in find_unpromotable(state) if node in (finding.critical_hosts or ())]
    yield Finding(
        "",
        f"if {node} fails, no other node may run {', '.join(failover['stranded'])}",
        subject=node,
        command="crm_mon --one-shot --include=bans,failcounts",
        is_intended=failover["is_intended"],
        remedy=". ".join([*(causes or ["See standby, constraints, capacities and fail counts"]), *remedies]),
    )


def _check_takeover(facts: PacemakerFacts) -> Iterator[Outcome]:
    for host, state in list_running_states(facts).items():
        if state["slow"] and (error := state["slow"]["failover"]["error"]):
            yield NotChecked(f"the loss of this node was not simulated, because {error}", host, hides_service=True)
        for finding in find_stranded(state):
            yield replace(finding, host=host, critical_hosts=[host])
    yield from _check_standbys(facts)


_NO_TAKEOVER: PacemakerRule = Rule(
    "no-takeover",
    "high",
    "failover",
    needs=["runtime", "slow"],
    check=_check_takeover,
    title="No other node would take a resource over",
    consequence="The service ends with its node",
    remedy="See crm_mon -1 --include=bans,failcounts, and remove what keeps it off the others",
    source="crm_simulate(8)",
)


def _check_standbys(facts: PacemakerFacts) -> Iterator[Finding]:
    """Pacemaker's simulation counts on nodes that lack a unit or an agent."""
    states = {get_own_name(state): state for state in facts.runtimes.values()}
    for host, state in facts.runtimes.items():
        holder = get_own_name(state)
        others = [states.get(name) for name in state["nodes"] if name != holder]
        for name, resource in state["resources"].items():
            if resource["nodes"] != [holder]:
                continue
            places = [(other, other["local"][name]) for other in others if other and name in other["local"]]
            allowed = [local for other, local in places if not is_banned(other, local)]
            if len(places) == len(others) and allowed and all(local["missing"] for local in allowed):
                text = f"if {holder} fails, no node that may run {name} can start it"
                yield Finding(host, text, subject=name, critical_hosts=[host], remedy="Install there what it lacks")


def has_filesystem(state: State) -> bool:
    """Return whether a takeover mounts something, and so may bring files."""
    return any(resource["agent"].endswith("Filesystem") for resource in state["resources"].values())


def _check_files(facts: PacemakerFacts) -> Iterator[Outcome]:
    for host, state in facts.runtimes.items():
        if not state["slow"]:
            continue
        for name, files in state["slow"]["missing_files"].items():
            text = f"{name} lacks {' and '.join(files)}"
            if name not in state["resources"]:
                yield Finding(host, f"the alert {text}", subject=name, level="medium")
            elif has_filesystem(state) and name not in state["fencing"]["devices"]:
                yield NotChecked(f"{text}, which may come with the takeover", host)
            else:
                yield Finding(host, text, subject=name)


_AGENT_CANNOT_RUN: PacemakerRule = Rule(
    "agent-cannot-run",
    "high",
    "failover",
    needs=["runtime", "slow"],
    check=_check_files,
    title="A resource, a fence device or an alert lacks a file",
    consequence="The takeover, the fencing or the alert fails on that node",
    remedy="Copy the file there, or install the agent",
    source=MANUAL,
)


def _check_fence_access(facts: PacemakerFacts) -> Iterator[Outcome]:
    """It is high if no other node can fence that peer either."""
    states = list_running_states(facts)
    hosts = index_node_hosts(facts)
    for host, state in states.items():
        unasked = state["slow"]["unasked_devices"] if state["slow"] else None
        if unasked is None and state["fencing"]["devices"]:
            reason = "no fence agent was run, so it is unknown whether each node can log in at the fence devices"
            yield NotChecked(reason, is_usual=True)
        for peer, devices in (unasked or {}).items():
            yield NotChecked(f"whether this node can fence {peer} with {', '.join(devices)}", host)
        for peer, text in state["fence_failures"].items():
            fencers = [other for other in states.values() if get_own_name(other) != peer]
            if any(peer not in other["fence_failures"] for other in fencers):
                yield Finding(host, text, subject=peer, level="medium")
            else:
                yield Finding(host, text, subject=peer, critical_hosts=[hosts.get(peer.lower(), peer)])


_FENCE_DEVICE_UNREACHABLE: PacemakerRule = Rule(
    "fence-device-unreachable",
    "high",
    "failover",
    needs=["runtime", "slow"],
    check=_check_fence_access,
    title="A node cannot reach the fence devices of a peer",
    consequence="If that peer fails, nothing is taken over",
    remedy="Check the network to that device, and that this node has its agent and the files that it needs",
    source=MANUAL,
)


RULES: Sequence[PacemakerRule] = (
    _RESOURCE_MISPLACED,
    _ADDRESS_LEFT_BEHIND,
    _RESOURCE_NOT_AS_DECLARED,
    _SERVICE_STARTS_AT_BOOT,
    _RESOURCE_CANNOT_START,
    _AGENT_CANNOT_RUN,
    _FENCE_DEVICE_UNREACHABLE,
    _NO_TAKEOVER,
)
