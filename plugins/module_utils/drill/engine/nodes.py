# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases that read the nodes: SETTLE while a fault is measured, CHECK before the first step and after each."""

from __future__ import annotations

import shlex

from ..fault.record import IN_FORCE
from ..fault.state_directory import ROOT_DIRECTORY
from ..fault.types import FaultOptions
from . import logs, names, services
from .coverage import find_service_fault
from .series import RETURNS
from .state import Machine, Phase, Round
from .steps import DrillCluster, get_unit
from .types import Assess, Assessment, NodeArguments, NodeFacts, Reply, Request, StateRequest

#: Nodes are read one after the other, and an address may just be moving. So a disagreement is checked again.
_ROUNDS = 8
_PAUSE_S = 1.0
#: seconds that a cluster gets before the first fault
_FIRST_WAIT_S = 10
#: Prints something else after each boot. A container may share the kernel's id, so the start time of init is added.
_BOOT = "echo $(cat /proc/sys/kernel/random/boot_id)-$(cut -d ' ' -f 22 /proc/1/stat)"
#: succeeds while a fault of an earlier run is in force on this node
_FAULTS = (
    f"""grep -hE '"state": "({"|".join(IN_FORCE)})"' {ROOT_DIRECTORY}/*.json"""
    r' | grep -qF "\"target\": \"$NODE\""'
)
#: After these faults, the daemon of the node may be stopped. It stops with a unit that it needs, and a node that was
#: cut off may have been fenced.
_LEAVE_STOPPED = (
    "service_stop",
    "service_start",
    "service_restart",
    "process_kill",
    "power_off",
    "power_on",
    "reboot",
    "heal",
    "isolate",
    "cut",
    "freeze",
    "nic_down",
    "unplug",
)


def list_intact_nodes(machine: Machine) -> list[str]:
    """Return the nodes without a fault. The one that had it is first, because the others may wait for its repair."""
    target = machine.measurement.planned.target if machine.measurement else ""
    nodes = [node for node in machine.settings.nodes if node not in machine.broken_nodes]
    return sorted(nodes, key=lambda node: node != target)


def list_checked_nodes(machine: Machine) -> list[str]:
    """Return the nodes without a fault. Then the node whose daemon was just stopped: only its log says how it ended."""
    nodes = list_intact_nodes(machine)
    if machine.measurement:
        planned = machine.measurement.planned
        if planned.fault == "service_stop" and planned.target in machine.broken_nodes:
            nodes.append(planned.target)
    return nodes


def list_settling_nodes(machine: Machine) -> list[str]:
    """Return the nodes that have to settle while the probes run, in their order.

    A reboot is a loss and a return. So the others settle twice, and the probes also see a failback.
    """
    planned = machine.current.planned
    nodes = [node for node in list_intact_nodes(machine) if node != planned.target or planned.fault in RETURNS]
    nodes = [node for node in nodes if machine.settings.system or _get_settled_command(machine, node)]
    return [*nodes, planned.target, *nodes] if planned.fault == "reboot" and not planned.rebuild else nodes


def request_settling(machine: Machine, node: str) -> Request:
    """Wait until a node has no problem of its own."""
    settings = machine.settings
    planned = machine.current.planned
    timeout_s = _compute_remaining_timeout(machine, max(settings.timeout_seconds, 2 * planned.watch_s))
    wait_command = _get_settled_command(machine, node)
    absent = [other for other in settings.nodes if other not in list_settling_nodes(machine)]
    if planned.fault == "reboot":
        if node == planned.target:
            last_boot = machine.cluster.facts[node]["outputs"]["boot"]["text"].strip()
            wait_command = f'test "$({_BOOT})" != {shlex.quote(last_boot)} || ! echo "$NODE has not rebooted"'
        elif planned.target in machine.round.facts:
            wait_command = ""
        else:
            absent.append(planned.target)
    arguments = _build_arguments(machine, node, wait_command, timeout_s)
    if node == planned.target and planned.cleanup_command and not machine.faults:
        # The service may move back now, and the probes have to see that.
        arguments["heal_command"] = planned.cleanup_command
    return Request(
        node=arguments if arguments["wait_command"] or arguments.keys() & {"start_unit", "heal_command"} else None,
        state=StateRequest(timeout_s, absent, is_fault_measured=True) if _can_judge_states(machine) else None,
        retry_s=timeout_s,
    )


def list_inspected_nodes(machine: Machine) -> list[str]:
    """Return the nodes that can show why the client is not served again, or why the cluster has not settled."""
    service = machine.services.get(machine.vip)
    has_failed = machine.current.fault and (machine.error or not machine.current.is_served)
    if not (has_failed and service and service.unit):
        return []
    is_of_service = find_service_fault(service, machine.current.planned)
    return list(machine.settings.nodes) if is_of_service else list_intact_nodes(machine)


def request_inspection(machine: Machine, _node: str) -> Request:
    """Read the addresses of a node, and the state of the user's service there."""
    command = f"systemctl is-active -- {shlex.quote(machine.services[machine.vip].unit)}"
    return Request(node={"commands": {services.UNIT_STATE: command}, "timeout": _FIRST_WAIT_S})


def handle_inspection(machine: Machine, node: str, reply: Reply) -> None:
    """A node that does not answer is left out: the fault has to be healed now."""
    if not reply.error:
        machine.current.inspected[node] = reply.node


def request_check(machine: Machine, node: str) -> Request:
    """Wait until a node is healthy, and read what the next drill and the report need."""
    settings = machine.settings
    commands = machine.settings.get_commands(node)
    measurement = machine.measurement
    if node in machine.broken_nodes:
        only_logs = _build_arguments(machine, node, "", _FIRST_WAIT_S)
        only_logs.pop("start_unit", None)
        only_logs["commands"] = {"log": logs.build_command(machine, node)}
        only_logs["log_files"] = logs.list_files(machine, node)
        return Request(node=only_logs)
    timeout_s = (
        _compute_remaining_timeout(machine, settings.timeout_seconds)
        # The drill of another cluster may have broken the same machines.
        if measurement or machine.verdicts
        else min(settings.timeout_seconds, _FIRST_WAIT_S)
    )
    is_healed = measurement is not None and not machine.broken_nodes
    arguments = _build_arguments(machine, node, commands.healthy or commands.settled * is_healed, timeout_s)
    queries = {"holder": commands.holder, "about": "" if node in machine.about else commands.about}
    queries["boot"] = _BOOT
    queries["faults"] = "" if measurement else _FAULTS
    options = [step.get("options", {}) for drill in machine.queue for step in drill["steps"]]
    named_units: list[FaultOptions] = [{"unit": settings.service}, {"unit": settings.vip_unit}]
    queries[names.OUTPUT] = "" if measurement else names.build_name_check([*named_units, *options])
    queries[services.ACTIVE_UNITS] = "" if measurement else services.LIST_ACTIVE_UNITS
    if measurement and node not in measurement.visited:
        queries["log"] = logs.build_command(machine, node)
        arguments["log_files"] = logs.list_files(machine, node)
        if is_healed and node == measurement.planned.target:
            planned = measurement.planned
            arguments["heal_command"] = planned.step.get("heal_command") or planned.cleanup_command
    arguments["commands"] = {name: command for name, command in queries.items() if command}
    restore = machine.round.restore
    return Request(
        pause_s=_PAUSE_S if machine.round.number > 1 and not machine.round.facts else 0,
        reads_clock=settings.may_break and node not in machine.clocks,
        restore=restore if restore and restore.node == node else None,
        node=arguments,
        state=StateRequest(timeout_s, machine.broken_nodes, bool(machine.broken_nodes))
        if _can_judge_states(machine)
        else None,
        retry_s=timeout_s if measurement else 0,
    )


def handle_node_reply(machine: Machine, node: str, reply: Reply) -> None:
    """Record the facts, state, log and problems that a node has returned."""
    facts = reply.node
    measurement = machine.measurement
    if measurement and machine.phase is Phase.CHECK and node in machine.broken_nodes:
        # The cluster may have fenced it, and that is no reason to end the drill.
        logs.record_logs(
            machine, node, {"log_gaps": [f"the log was not read: {reply.error}"]} if reply.error else facts
        )
        return
    if reply.error or facts.get("problem"):
        machine.round.problems.append(f"{node}: {reply.error or facts['problem']}")
    machine.round.facts[node] = facts
    machine.round.waited_s += (reply.done_ns - reply.at_ns) / 10**9
    if reply.state is not None:
        machine.round.states[node] = reply.state
    outputs = {name: output["text"].strip() for name, output in facts.get("outputs", {}).items()}
    if outputs.get("about"):
        machine.about[node] = outputs["about"]
    if measurement and facts.get("has_started"):
        unit = measurement.planned.restarts_unit or get_unit(machine.settings, machine.cluster, node)
        measurement.notes.append(f"{unit} did not start by itself on {node}. The drill started it.")
    if measurement and machine.phase is Phase.CHECK:
        measurement.visited.add(node)
        logs.record_logs(machine, node, facts)


def finish_settling(machine: Machine, assess: Assess) -> Phase:
    """Fail the series if the nodes have not settled. Collect the samples in any case: they show what clients saw."""
    reading = machine.round
    machine.round = Round()
    problems = reading.problems or (assess(reading.states, {}).node_problems if reading.states else ())
    if problems:
        machine.fail(f"The cluster did not settle after '{machine.current.planned.title}': {'; '.join(problems)}")
    return Phase.COLLECT


def finish_check(machine: Machine, assess: Assess) -> Phase:
    """Assess the health of the cluster, and return the next phase. Repeat the check while the service is moving."""
    reading = machine.round
    machine.round = Round()
    # What a system chooses for a drill must not depend on the order of the reading.
    reading.states = {node: reading.states[node] for node in machine.settings.nodes if node in reading.states}
    reading.facts = {node: reading.facts[node] for node in machine.settings.nodes if node in reading.facts}
    has_no_fault = not machine.broken_nodes
    can_assess = reading.states and not reading.problems
    assessment = assess(reading.states, reading.facts if has_no_fault else {}) if can_assess else Assessment()
    problems = reading.problems or assessment.node_problems
    is_moving = assessment.cluster_problems or any(facts.get("has_waited") for facts in reading.facts.values())
    if not problems and has_no_fault and is_moving and reading.number < _ROUNDS:
        machine.round = Round(reading.number + 1, has_restored=reading.has_restored)
        return Phase.CHECK
    if problems := problems or assessment.cluster_problems:
        when = _describe_moment(machine)
        problems = _describe_earlier_faults(reading.facts) or problems
        machine.fail(f"The cluster is not healthy {when}: {'; '.join(problem.rstrip('.') for problem in problems)}")
    elif has_no_fault:
        before = machine.cluster_before.profile if machine.cluster_before else None
        if before and assessment.profile and before.restore != assessment.profile.restore and not reading.has_restored:
            machine.round = Round(restore=before.restore, has_restored=True)
            return Phase.CHECK
        holders = _find_holders(machine, reading.facts, assessment)
        machine.cluster = DrillCluster(
            reading.facts, holders, assessment.profile, assessment.profile_error, assessment.other_profiles
        )
    if machine.measurement:
        return Phase.JUDGE
    return Phase.END if machine.error or machine.settings.is_last_check else Phase.CLIENT


def find_stopped_unit(machine: Machine) -> str:
    """Return the unit that the present fault may leave stopped on its node, or ''."""
    planned = machine.current.planned
    unit = get_unit(machine.settings, machine.cluster, planned.target)
    is_left = machine.settings.system and unit and planned.fault in _LEAVE_STOPPED and not planned.rebuild
    return (planned.restarts_unit or unit) if is_left else ""


def _describe_moment(machine: Machine) -> str:
    if machine.measurement:
        return f"after '{machine.current.planned.title}'"
    return "after the drills of other clusters" if machine.verdicts else "now, so nothing was broken"


def _can_judge_states(machine: Machine) -> bool:
    """Return whether the health rules of the system apply now.

    They do not while a disk is full: that node may leave and join the cluster repeatedly.
    """
    return bool(machine.settings.system) and all(fault.planned.fault != "disk_full" for fault in machine.faults)


def _compute_remaining_timeout(machine: Machine, timeout_s: float) -> float:
    """Return the timeout for the next node. All nodes share one timeout, because clients may be without service."""
    return max(timeout_s - machine.round.waited_s, min(timeout_s, _FIRST_WAIT_S))


def _describe_earlier_faults(facts: dict[str, NodeFacts]) -> list[str]:
    return [
        f"a fault of an earlier drill is in force on {node}. It ends by itself. To end it now, run: "
        f"ansible -i INVENTORY {node} --become -m steadfast.ha.drill_fault -a state=healed"
        for node, node_facts in facts.items()
        if "faults" in node_facts.get("outputs", {}) and not node_facts["outputs"]["faults"]["code"]
    ]


def _find_holders(machine: Machine, facts: dict[str, NodeFacts], assessment: Assessment) -> list[str]:
    settings = machine.settings
    if any(settings.get_commands(node).holder for node in facts):
        return [
            node
            for node in facts
            if "holder" in facts[node]["outputs"] and not facts[node]["outputs"]["holder"]["code"]
        ]
    # With an address and probes of the user, the holder is the node that has this address.
    if assessment.profile and not (settings.vip and settings.probes):
        return [assessment.profile.holder]
    if settings.system:
        return list(assessment.holders)
    return [node for node in facts if settings.vip in facts[node]["addresses"]]


def _get_settled_command(machine: Machine, node: str) -> str:
    return machine.current.planned.step.get("settled_command") or machine.settings.get_commands(node).settled


def _build_arguments(machine: Machine, node: str, wait_command: str, timeout_s: float) -> NodeArguments:
    measurement = machine.measurement
    unit = get_unit(machine.settings, machine.cluster, node)
    environment = {"NODE": node, "UNIT": unit, "TARGET": measurement.planned.target if measurement else node}
    arguments: NodeArguments = {"wait_command": wait_command, "timeout": timeout_s, "environment": environment}
    if measurement:
        offset_ns = machine.clocks[node]["offset_ns"] if node in machine.clocks else 0
        environment["SINCE"] = str((measurement.began_ns + offset_ns) // 10**9)
        if node == measurement.planned.target and (stopped := find_stopped_unit(machine)):
            arguments["start_unit"] = stopped
    return arguments
