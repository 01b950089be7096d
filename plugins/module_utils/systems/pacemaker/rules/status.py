# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for what Pacemaker reports of its resources, its fence devices and its switches."""

from __future__ import annotations

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import replace
from typing import Optional

from ....catalogue.finding import Finding, Level
from ....catalogue.rule import Rule
from ..config.cib.elements import MONITOR_ID_PREFIXES
from ..config.nodes import list_available_nodes, list_expected_nodes, list_resources_on
from ..config.status import Failure, Status
from ..types import PacemakerFacts, PacemakerRule, State
from .files import MANUAL
from .node import STATUS_COMMAND, OnEachNode, list_running_states


def _find_broken_resources(state: State) -> Iterator[Finding]:
    for name, resource in state["resources"].items():
        is_device = resource["agent"].startswith("stonith:")
        conditions = []
        if resource["failed"] and not is_device:
            conditions.append(f"has failed on {', '.join(resource['nodes']) or 'no node'}")
        if resource["blocked"]:
            conditions.append("is blocked: the cluster cannot start, stop or move it")
        if resource["orphaned"]:
            conditions.append("runs and is no longer configured")
        may_be_stopped = resource["target_role"] == "Stopped" or state["maintenance_mode"] or not resource["managed"]
        may_be_stopped = may_be_stopped or name in state["cib"]["missing_tickets"]
        if not resource["active"] and not may_be_stopped and not is_device:
            conditions.append(f"runs nowhere{_explain_stopped_resource(state, name, resource['parent'])}")
        if len(resource["nodes"]) > 1 and not resource["cloned"] and not resource["failed"]:
            conditions.append(f"runs on {' and '.join(resource['nodes'])} at once")
        has_clients = not is_device and not name.startswith(MONITOR_ID_PREFIXES)
        for condition in conditions:
            yield Finding("", f"resource {name} {condition}", subject=name, stake=None if has_clients else "failover")


_RESOURCE_UNHEALTHY: PacemakerRule = Rule(
    "resource-unhealthy",
    "high",
    "service",
    needs=["runtime"],
    check=OnEachNode("resources", _find_broken_resources, is_for_cluster=True),
    title="A resource does not run as Pacemaker wants",
    consequence="Clients are not served, or two nodes answer",
    remedy="Repair the cause, and run crm_resource --cleanup",
    source=MANUAL,
    is_transient=True,
)


def _explain_stopped_resource(status: Status, *names: str) -> str:
    """Return the probable reason why a resource runs nowhere, as the end of a message; '' if it is unknown."""
    if not list_available_nodes(status):
        return ": every node is offline, in standby or in maintenance"
    unclean = [name for name, node in status["nodes"].items() if node["unclean"]]
    if unclean:
        return f": the cluster waits until {' and '.join(unclean)} is fenced"
    starts = [failure for failure in status["failures"] if failure["action"] == "start"]
    if nodes := sorted({failure["node"] for failure in starts if failure["resource"] in names}):
        return f": its start failed on {' and '.join(nodes)}. See the journal of the service there"
    bans = dict.fromkeys(ban["id"] for ban in status["bans"] if ban["resource"] in names)
    if bans:
        return f": see the constraints {', '.join(bans)}"
    return "" if status["quorate"] else ": the cluster has no quorum"


def _find_broken_clones(status: Status) -> Iterator[Finding]:
    """Yield each clone that has too few instances, or no promoted one."""
    for name, clone in status["clones"].items():
        if status["maintenance_mode"] or not clone["managed"] or clone["target_role"] == "Stopped":
            continue
        names = [name, *(member for member, resource in status["resources"].items() if resource["parent"] == name)]
        banned = {ban["node"] for ban in status["bans"] if ban["resource"] in names and not ban["promoted_only"]}
        allowed = [node for node in list_available_nodes(status) if node not in banned]
        expected_count = min(clone["instances"], len(allowed))
        # Instances of a unique clone may share a node, and an opt-in cluster does not show where a clone may run.
        # A clone that runs nowhere is reported through its members.
        if 0 < len(clone["nodes"]) < expected_count and not clone["unique"] and status["symmetric"]:
            missing = [node for node in allowed if node not in clone["nodes"]]
            text = (
                f"clone {name} runs on {len(clone['nodes'])} of the {expected_count} nodes that it may run on, "
                f"not on {' and '.join(missing)}"
            )
            yield Finding("", text, subject=name, stake="failover")
        if clone["promotable"] and clone["nodes"] and not clone["promoted"] and clone["target_role"] != "Unpromoted":
            yield Finding("", f"clone {name} has no promoted instance", subject=name, stake="service")


_CLONE_INCOMPLETE: PacemakerRule = Rule(
    "clone-incomplete",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("resources", _find_broken_clones, is_for_cluster=True),
    title="A clone lacks an instance, or a promoted one",
    consequence="What depends on it cannot run there",
    remedy="Repair the cause, and run crm_resource --cleanup",
    source=MANUAL,
    is_transient=True,
)


def format_reason(failure: Failure) -> str:
    """Return what the agent has said, as the end of a sentence."""
    return f" ({failure['reason']})" if failure["reason"] else ""


def format_failure(failure: Failure) -> str:
    """Return a sentence without its full stop."""
    return (
        f"{failure['action']} of {failure['resource']} failed on {failure['node']} at {failure['at']}: "
        f"{failure['status']}{format_reason(failure)}"
    )


def _find_failed_actions(state: State) -> Iterator[Finding]:
    for failure in state["failures"]:
        yield Finding("", format_failure(failure), subject=failure["resource"])


_FAILED_ACTION: PacemakerRule = Rule(
    "failed-action",
    "medium",
    "upkeep",
    needs=["runtime"],
    check=OnEachNode("failures", _find_failed_actions, is_for_cluster=True),
    title="An action has failed, and was not cleaned up",
    consequence="The cause may come back",
    remedy="When it is repaired, run steadfast.ha.pacemaker_cleanup",
    source=MANUAL,
)


def _check_fail_counts(facts: PacemakerFacts) -> Iterator[Finding]:
    for state in list_running_states(facts).values():
        yield from find_fail_counts(state)


_FAIL_COUNTS: PacemakerRule = Rule(
    "fail-counts",
    "medium",
    "failover",
    needs=["runtime"],
    check=_check_fail_counts,
    title="Old failures still count",
    consequence="At migration-threshold, the resource may not run on that node",
    remedy="Run crm_resource --cleanup, and set failure-timeout",
    source=MANUAL,
)


def find_fail_counts(state: State) -> Iterator[Finding]:
    """Yield each fail count whose failure is not reported as a failed action."""
    reported = {(failure["resource"], failure["node"]) for failure in state["failures"]}
    for resource, node, count in state["cib"]["fail_counts"]:
        if (resource, node) not in reported:
            command = f"crm_resource --cleanup --resource {shlex.quote(resource)}"
            yield Finding("", f"{resource} has the fail count {count} on {node}", subject=resource, command=command)


def _find_disabled_fencing(state: State) -> Iterator[Finding]:
    if state["expectation"]["wants_fencing"] and not state["fencing"]["enabled"]:
        yield Finding("", "fencing is switched off (stonith-enabled or fencing-enabled): a failed node is not fenced")


_FENCING_NOT_AS_DECLARED: PacemakerRule = Rule(
    "fencing-not-as-declared",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("fencing", _find_disabled_fencing, is_for_cluster=True),
    title="Fencing is off, although the variables have it on",
    consequence="After a split or a hang, two nodes run the same resource",
    remedy="Run steadfast.ha.pacemaker, which switches it on again",
    source=MANUAL,
)


def describe_unfenced_node(name: str) -> Finding:
    """Return the finding for a node without a fence device."""
    text = f"no fence device covers node {name}: if it fails, the cluster blocks"
    return Finding("", text, subject=name, critical_hosts=[name])


def find_unfenced(state: State) -> Iterator[Finding]:
    """Yield the nodes that the running cluster could not fence."""
    if not state["fencing"]["enabled"]:
        return
    if not state["fencing"]["devices"]:
        yield Finding("", "fencing is on, and there is no device for it")
    expected = list_expected_nodes(state)
    for name in state["unfenced"]:
        yield replace(describe_unfenced_node(name), is_intended=name not in expected)


def _find_stopped_devices(state: State) -> Iterator[Finding]:
    for name in state["fencing"]["devices"]:
        device = state["resources"][name]
        if device["failed"]:
            yield Finding("", f"fence device {name} has failed", subject=name, command=STATUS_COMMAND)
        # maintenance mode starts no device, and is a finding of its own
        elif device["active"] or state["maintenance_mode"] or not state["fencing"]["enabled"]:
            continue
        elif device["target_role"] == "Stopped":
            command = f"crm_resource --resource {shlex.quote(name)} --meta --delete-parameter target-role"
            yield Finding("", f"fence device {name} runs nowhere: it is disabled", subject=name, command=command)
        else:
            yield Finding("", f"fence device {name} runs nowhere", subject=name)


_FENCE_DEVICE_DOWN: PacemakerRule = Rule(
    "fence-device-down",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("fencing", _find_stopped_devices, is_for_cluster=True),
    title="A fence device is stopped or has failed",
    consequence="The fencing may fail, and then nothing is taken over",
    remedy="Repair its address or login, enable it, and run crm_resource --cleanup",
    source=MANUAL,
    is_transient=True,
)


def _find_maintenance(state: State) -> Iterator[Finding]:
    """Yield what is set aside. Verify passes if the inventory declares that, or if it is a node without resources."""
    if state["maintenance_mode"]:
        is_left_over = state["cib"]["in_run_maintenance"]
        playbook = "pacemaker: a run was interrupted" if is_left_over else "pacemaker_maintenance -e maintenance=false"
        remedy = f"To end it, run steadfast.ha.{playbook}"
        yield Finding("", "maintenance-mode is on: nothing fails over", subject="cluster", remedy=remedy)
    in_maintenance = [name for name, node in state["nodes"].items() if node["maintenance"]]
    for name in in_maintenance:
        yield Finding(
            "",
            f"{name} is in maintenance, and cannot take over",
            subject=name,
            command=f"crm_attribute --node {shlex.quote(name)} --name maintenance --delete",
            is_intended=True,
            critical_hosts=[name] if list_resources_on(state, name) else (),
        )
    declared = [*state["expectation"]["declared"].get("unmanaged", ())]
    declared += state["template_record"]["unmanaged"] if state["template_record"] else []
    for name, resource in state["resources"].items():
        if (
            not resource["managed"]
            and not state["maintenance_mode"]
            and set(in_maintenance).isdisjoint(resource["nodes"])
        ):
            text = f"{name} is unmanaged (is-managed or maintenance), so it is neither restarted nor moved"
            level: Optional[Level] = "medium" if name in declared else None
            yield Finding("", text, subject=name, is_intended=True, critical_hosts=resource["nodes"], level=level)


_MAINTENANCE_LEFT_ON: PacemakerRule = Rule(
    "maintenance-left-on",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("maintenance", _find_maintenance, is_for_cluster=True),
    title="Maintenance or unmanaged is left on",
    consequence="Resources are not restarted, or cannot move there",
    remedy="End it when the work is done",
    source=MANUAL,
)


def _find_stop_of_all(state: State) -> Iterator[Finding]:
    if state["cib"]["stops_all"]:
        command = "crm_attribute --type crm_config --name stop-all-resources --delete"
        yield Finding("", "stop-all-resources is on, so nothing runs", command=command)


_ALL_RESOURCES_STOPPED: PacemakerRule = Rule(
    "all-resources-stopped",
    "high",
    "service",
    needs=["runtime"],
    check=OnEachNode("resources", _find_stop_of_all, is_for_cluster=True),
    title="The cluster is told to run nothing",
    consequence="Clients are not served",
    remedy="Remove that property",
    source=MANUAL,
)


def _find_missing_probes(state: State) -> Iterator[Finding]:
    if not state["cib"]["has_probes"]:
        command = "crm_attribute --type crm_config --name enable-startup-probes --delete"
        yield Finding("", "enable-startup-probes is off, so a resource may start twice", command=command)


_STARTUP_PROBES_OFF: PacemakerRule = Rule(
    "startup-probes-off",
    "high",
    "failover",
    needs=["runtime"],
    check=OnEachNode("probes", _find_missing_probes, is_for_cluster=True),
    title="Pacemaker does not look for running resources",
    consequence="After a restart, a resource may start a second time",
    remedy="Remove that property",
    source=MANUAL,
)


def _find_stopped_resources(state: State) -> Iterator[Finding]:
    for name, resource in state["resources"].items():
        if resource["target_role"] == "Stopped" and not resource["active"] and name not in state["fencing"]["devices"]:
            text = f"{name} is stopped (target-role), and serves no clients"
            yield Finding("", text, subject=name, is_intended=True, remedy=advise_start(state, name))


_RESOURCE_STOPPED: PacemakerRule = Rule(
    "resource-stopped",
    "medium",
    "service",
    needs=["runtime"],
    check=OnEachNode("resources", _find_stopped_resources, is_for_cluster=True),
    title="An operator has stopped a resource",
    consequence="It serves no clients",
    remedy="To start it, run crm_resource --resource NAME --meta --delete-parameter target-role",
    source=MANUAL,
)


def advise_start(state: State, name: str) -> str:
    """Return the remedy for a resource that an operator has stopped. Its group or its clone may have the role."""
    owners = state["local"][name]["containers"] if name in state["local"] else [name]
    commands = [f"'crm_resource --resource {owner} --meta --delete-parameter target-role'" for owner in owners]
    return f"To start it, run {' or '.join(commands)}"


def _check_tickets(facts: PacemakerFacts) -> Iterator[Finding]:
    """A run does not read the slow facts, and only warns: a new ticket is granted after it."""
    for state in list_running_states(facts).values():
        waiting: dict[str, list[str]] = {}
        for name, resource in state["resources"].items():
            ticket = state["cib"]["missing_tickets"].get(name)
            if ticket and not resource["active"] and resource["target_role"] != "Stopped":
                waiting.setdefault(ticket, []).append(name)
        for ticket, names in waiting.items():
            yield Finding(
                "",
                f"the ticket {ticket} is not granted, or is in standby. That stops {', '.join(names)}",
                subject=ticket,
                is_intended="slow" not in facts.parts,
                command=f"crm_ticket --ticket {shlex.quote(ticket)} --grant --activate --force",
            )


_TICKET_MISSING: PacemakerRule = Rule(
    "ticket-missing",
    "high",
    "service",
    needs=["runtime"],
    check=_check_tickets,
    title="A resource waits for its ticket",
    consequence="This site serves no clients with it",
    remedy="Grant it by booth. Without booth, first make sure that no other site has it. If this is the "
    "passive site, write ticket-missing into its ha_accept",
    source=MANUAL,
)


def _find_paused_monitors(state: State) -> Iterator[Finding]:
    for name in state["cib"]["paused_monitors"]:
        text = f"a monitor of {name} is disabled, so a failure may go unnoticed"
        yield Finding("", text, subject=name, is_intended=True)


_MONITOR_PAUSED: PacemakerRule = Rule(
    "monitor-paused",
    "medium",
    "failover",
    needs=["runtime"],
    check=OnEachNode("resources", _find_paused_monitors, is_for_cluster=True),
    title="An operator has disabled a monitor",
    consequence="A failure may go unnoticed",
    remedy="Enable it when the work is done",
    source=MANUAL,
)


def find_moves(state: State) -> Iterator[Finding]:
    """Yield the constraints that moves have left. If one leaves a resource without a standby, that is no-takeover."""
    for name, resource in state["cib"]["moves"].items():
        remedy = f"Remove it with steadfast.ha.pacemaker_clear -e ha_resource={resource}"
        yield Finding("", f"a move has left the constraint {name}", subject=name, remedy=remedy)


def _check_moves(facts: PacemakerFacts) -> Iterator[Finding]:
    for state in list_running_states(facts).values():
        yield from find_moves(state)


_MOVE_LEFT_OVER: PacemakerRule = Rule(
    "move-left-over",
    "medium",
    "failover",
    needs=["runtime"],
    check=_check_moves,
    title="A move has left a constraint",
    consequence="The resource may not start on the surviving node, or moves back at once",
    remedy="Run crm_resource --clear --resource NAME",
    source="github.com/ClusterLabs/pcs/issues/697",
)


RULES: Sequence[PacemakerRule] = (
    _RESOURCE_UNHEALTHY,
    _CLONE_INCOMPLETE,
    _ALL_RESOURCES_STOPPED,
    _FENCING_NOT_AS_DECLARED,
    _FENCE_DEVICE_DOWN,
    _MAINTENANCE_LEFT_ON,
    _STARTUP_PROBES_OFF,
    _FAILED_ACTION,
    _FAIL_COUNTS,
    _MOVE_LEFT_OVER,
    _RESOURCE_STOPPED,
    _TICKET_MISSING,
    _MONITOR_PAUSED,
)
