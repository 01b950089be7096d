# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The phases that change the cluster: BREAK and HEAL."""

from __future__ import annotations

import os
import shlex

from ..fault.safety import ACCEPT_QUORUM_LOSS
from .nodes import find_stopped_unit
from .series import RETURNS
from .state import ActiveFault, Machine, Phase
from .steps import get_unit, has_local_standby
from .types import CONTROLLER, Assess, Reply, Request

#: a return -> the fault that it ends
_ENDS = {"power_on": "power_off", "service_start": "service_stop"}
_UNKNOWN_NS = 10**9


def list_fault_host(machine: Machine) -> list[str]:
    """Return where the fault is started, or where the one of the step before is healed."""
    planned = machine.current.planned
    return [machine.faults[-1].planned.host if planned.fault == "heal" and machine.faults else planned.host]


def request_fault(machine: Machine, host: str) -> Request:
    """Start the fault. Its module arms the auto-heal timer first."""
    settings = machine.settings
    planned = machine.current.planned
    if planned.fault == "heal":
        return _build_heal_request(machine, machine.faults[-1]) if machine.faults else Request()
    consent = planned.step.get("accept_quorum_loss") or settings.accept_quorum_loss
    return Request(
        reads_clock=host not in machine.clocks,
        fault={
            "state": "started",
            "id": machine.current.id,
            "kind": planned.fault,
            "target": planned.target,
            "confirm": True,
            "members": list(settings.nodes),
            "quorum": settings.quorum,
            "faulted": machine.broken_nodes,
            "accept_quorum_loss": ACCEPT_QUORUM_LOSS if has_local_standby(planned, machine.cluster) else consent,
            "max_seconds": planned.max_seconds,
            "recovery_command": _build_recovery_command(machine),
            "keep_record": False,
            "options": planned.options,
        },
    )


def handle_fault(machine: Machine, host: str, reply: Reply) -> None:
    """Record when the fault began, and which faults are in force now."""
    measurement = machine.current
    planned = machine.current.planned
    fault = reply.fault
    if reply.error:
        machine.fail(f"'{planned.title}' could not be started on {host}: {reply.error}")
        # The answer may have been lost after the fault began.
        machine.faults += [] if planned.fault in RETURNS else [ActiveFault(measurement.id, planned, 0)]
        return
    at_ns = reply.at_ns
    uncertainty_ns = _UNKNOWN_NS
    if "t0" in fault:
        clock = machine.clocks[host]
        at_ns = fault["t0"]["wall_ns"] - clock["offset_ns"]
        uncertainty_ns = fault["uncertainty_ns"] + clock["uncertainty_ns"]
    else:
        measurement.notes.append("The fault had ended before: the node was restarted, or its time was over.")
    text = ". ".join([fault.get("words", "ends the fault"), *fault.get("notes", ())])
    measurement.fault = {
        "kind": planned.fault,
        "target": planned.target,
        "at_ns": at_ns,
        "uncertainty_ns": uncertainty_ns,
        "text": text,
    }
    if planned.is_last:
        measurement.notes.append(f"The drill ends here, without {planned.target}. {planned.rebuild}")
        if titles := machine.titles_left[1:]:
            measurement.notes.append(f"Not played: {'; '.join(titles)}.")
    if planned.fault == "heal":
        del machine.faults[-1:]
    ended = _ENDS.get(planned.fault), planned.target
    machine.faults = [other for other in machine.faults if (other.planned.fault, other.planned.target) != ended]
    if fault.get("heals"):
        machine.faults.append(ActiveFault(measurement.id, planned, at_ns + round(planned.max_seconds * 10**9)))
        text += f". If this run is interrupted, that ends by itself after {planned.max_seconds:g} s"
    machine.messages.append(f"{planned.target}: {text.rstrip('.')}.")


def finish_fault(machine: Machine, _assess: Assess) -> Phase:
    """Go on. If the fault did not start, only remove the probes."""
    return Phase.COLLECT if machine.error else Phase.REJOIN


def list_rejoin_hosts(machine: Machine) -> list[str]:
    """Return the node that needs a rebuild, and then the controller, which runs the user's playbook."""
    planned = machine.current.planned
    return [planned.target, CONTROLLER] if planned.rejoins else []


def request_rejoin(machine: Machine, host: str) -> Request:
    """Wait until the node answers, or run the playbook."""
    if host != CONTROLLER:
        return Request(node={}, retry_s=machine.settings.timeout_seconds)
    return Request(rejoin={"lost_node": machine.current.planned.target})


def handle_rejoin(machine: Machine, host: str, reply: Reply) -> None:
    """Without its rebuild, the node stays out of the cluster."""
    measurement = machine.current
    target = measurement.planned.target
    name = os.path.basename(machine.settings.rejoin_playbook)
    if reply.error:
        machine.fail(f"{name} has not rebuilt {target}, which stays out of the cluster: {reply.error}")
        machine.pending = []
    elif host == CONTROLLER:
        measurement.has_rejoined = True
        measurement.notes.append(f"{name} has rebuilt {target} in {(reply.done_ns - reply.at_ns) / 10**9:.0f} s.")


def finish_rejoin(machine: Machine, _assess: Assess) -> Phase:
    """Go on to wait for the nodes. After an error, only collect the samples."""
    return Phase.COLLECT if machine.error else Phase.SETTLE


def list_healing_hosts(machine: Machine) -> list[str]:
    """Return the host of each fault that ends now, the newest first."""
    is_due = machine.error or machine.current.planned.is_healed
    return [fault.planned.host for fault in reversed(machine.faults)] if is_due else []


def request_healing(machine: Machine, _host: str) -> Request:
    """Heal the newest fault."""
    return _build_heal_request(machine, machine.faults[-1])


def handle_healing(machine: Machine, host: str, reply: Reply) -> None:
    """Drop the newest fault from the list. Fail the series if it was not healed; its timer will try again."""
    fault = machine.faults.pop()
    if reply.error:
        machine.fail(
            f"'{fault.planned.title}' could not be healed on {host}: {reply.error.rstrip('.')}. "
            f"Look at {fault.planned.target}. If it was fenced and is off, switch it on"
        )


def _build_recovery_command(machine: Machine) -> str:
    """Return what the phase CHECK does on the broken node, for the case that the drill does not get so far."""
    planned = machine.current.planned
    # Nothing heals these later, so an auto-heal timer for them would fire into the next drill.
    is_over = planned.fault in (*RETURNS, "service_restart", "reboot") or (
        planned.fault == "process_kill" and not planned.is_healed
    )
    unit = find_stopped_unit(machine)
    cleanup = planned.step.get("heal_command") or planned.cleanup_command
    if is_over or planned.host != planned.target or not (unit or cleanup):
        return ""
    node = shlex.quote(planned.target)
    own_unit = get_unit(machine.settings, machine.cluster, planned.target)
    variables = f"export NODE={node} TARGET={node} UNIT={shlex.quote(own_unit)}"
    start = f"systemctl start {shlex.quote(unit)}" if unit else ""
    return "\n".join(filter(None, [variables, start, cleanup]))


def _build_heal_request(machine: Machine, fault: ActiveFault) -> Request:
    """Return the request that heals a fault.

    It is retried: a node that is cut off answers only after its auto-heal timer has fired, or after its boot.
    """
    patience_s = max(machine.settings.timeout_seconds, min(fault.planned.max_seconds, 300)) if fault.deadline_ns else 0
    return Request(fault={"state": "healed", "id": fault.id}, retry_s=patience_s)
