# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state machine of a series of drills.

::

    CHECK -> CLIENT -> PLAN -> PROBE -> BREAK -> REJOIN -> SETTLE -> COLLECT -> INSPECT -> HEAL -> CHECK -> JUDGE -> END
                                 ^------------------------- the next step -------------------------------------'

In each phase, some hosts get a request, one after the other. An error does not end the loop at once: the probes
are removed, and the faults are healed.
"""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import replace
from typing import NamedTuple

from . import client, controller, faults, nodes
from .series import begin_gameday, list_drills, order_gameday
from .state import Machine, Phase
from .types import CONTROLLER, Assess, DrillError, Reply, Request, Settings


class _Rule(NamedTuple):
    list_hosts: Callable[[Machine], list[str]]
    build_request: Callable[[Machine, str], Request]
    handle_reply: Callable[[Machine, str, Reply], None]
    #: returns the next phase, when all hosts have answered
    finish: Callable[[Machine, Assess], Phase]


def _list_controller(_machine: Machine) -> list[str]:
    return [CONTROLLER]


def _list_client(machine: Machine) -> list[str]:
    return [machine.client]


def _go_to(phase: Phase) -> Callable[[Machine, Assess], Phase]:
    return lambda _machine, _assess: phase


_RULES: Mapping[Phase, _Rule] = {
    Phase.CHECK: _Rule(nodes.list_checked_nodes, nodes.request_check, nodes.handle_node_reply, nodes.finish_check),
    Phase.CLIENT: _Rule(
        client.list_candidates, client.request_client_test, client.handle_client_test, client.finish_client_choice
    ),
    Phase.PLAN: _Rule(_list_controller, lambda *_all: Request(), lambda *_all: None, controller.finish_plan),
    Phase.PROBE: _Rule(client.list_probe_hosts, client.request_probes, client.handle_probe_start, client.finish_probes),
    Phase.BREAK: _Rule(faults.list_fault_host, faults.request_fault, faults.handle_fault, faults.finish_fault),
    Phase.REJOIN: _Rule(faults.list_rejoin_hosts, faults.request_rejoin, faults.handle_rejoin, faults.finish_rejoin),
    Phase.SETTLE: _Rule(
        nodes.list_settling_nodes, nodes.request_settling, nodes.handle_node_reply, nodes.finish_settling
    ),
    Phase.COLLECT: _Rule(_list_client, client.request_samples, client.handle_samples, _go_to(Phase.INSPECT)),
    Phase.INSPECT: _Rule(
        nodes.list_inspected_nodes, nodes.request_inspection, nodes.handle_inspection, _go_to(Phase.HEAL)
    ),
    Phase.HEAL: _Rule(faults.list_healing_hosts, faults.request_healing, faults.handle_healing, _go_to(Phase.CHECK)),
    Phase.JUDGE: _Rule(
        _list_controller, controller.request_verdict, controller.handle_verdict, controller.finish_verdict
    ),
}


def begin_series(settings: Settings) -> Machine:
    """Return a machine in its first phase. Raises DrillError if the drills are invalid."""
    drills = list_drills(settings)
    progress = begin_gameday(settings, drills) if settings.is_gameday else None
    if progress:
        drills = order_gameday(progress, drills)
    return Machine(settings, drills, progress, pending=list(settings.nodes))


def begin_clusters(clusters: Sequence[Settings]) -> Machine:
    """Return the machine of the first cluster. Raises DrillError if the drills of any cluster are invalid.

    Of several clusters, each is checked and planned before the first one is broken: they may share machines. One
    that shares a machine with a later one is checked again at the end.
    """
    for settings in clusters:
        list_drills(settings)
    series = list(clusters)
    if len(clusters) > 1 and clusters[0].may_break:
        series = [*(replace(settings, may_break=False) for settings in clusters[1:]), *clusters]
        for index, settings in enumerate(clusters):
            later_nodes = {node for later in clusters[index + 1 :] for node in later.nodes}
            if later_nodes.intersection(settings.nodes):
                series.append(replace(settings, may_break=False, is_last_check=True))
    return replace(begin_series(series[0]), following=series[1:])


def begin_next_cluster(machine: Machine) -> Machine:
    """Return the machine that follows one that has ended. The verdicts add up."""
    following = begin_series(machine.following[0])
    return replace(
        following,
        following=machine.following[1:],
        verdicts=machine.verdicts,
        earlier_runs=list(machine.verdicts),
        partial_runs=machine.partial_runs,
        causes=machine.causes,
    )


def build_request(machine: Machine) -> Request:
    """Return what has to be done on ``machine.pending[0]``."""
    return _RULES[machine.phase].build_request(machine, machine.pending[0])


def handle_reply(machine: Machine, reply: Reply, assess: Assess) -> None:
    """Handle the reply of ``machine.pending[0]``, and go on to the next phase in which a host has something to do."""
    host = machine.pending.pop(0)
    if reply.clock:
        machine.clocks[host] = reply.clock
    _RULES[machine.phase].handle_reply(machine, host, reply)
    while not machine.pending and machine.phase is not Phase.END:
        try:
            machine.phase = _RULES[machine.phase].finish(machine, assess)
            machine.pending = [] if machine.phase is Phase.END else _RULES[machine.phase].list_hosts(machine)
        except DrillError as error:
            # It is raised only between two drills, when nothing is broken.
            machine.fail(str(error))
            machine.phase = Phase.END
