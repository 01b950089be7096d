# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of a series of drills."""

from __future__ import annotations

import os
from collections.abc import Mapping
from dataclasses import dataclass, field
from enum import Enum
from typing import Optional

from ..analysis.clock import Clock
from ..probe.spec import ProbeOptions
from ..profile import ModuleCall
from ..report.arguments import FaultTime
from .series import format_title
from .services import Service
from .steps import DrillCluster, PlannedStep
from .types import CONTROLLER, Drill, NodeFacts, Progress, Settings


class Phase(Enum):
    """Each phase is one task of the role."""

    CHECK = "check"
    CLIENT = "client"
    PLAN = "plan"
    PROBE = "probe"
    BREAK = "break"
    REJOIN = "rejoin"
    SETTLE = "settle"
    COLLECT = "collect"
    INSPECT = "inspect"
    HEAL = "heal"
    JUDGE = "judge"
    END = "end"


@dataclass(frozen=True)
class ActiveFault:
    """A fault that is in force."""

    id: str
    planned: PlannedStep
    #: when the auto-heal timer heals it, on the wall clock of the controller
    deadline_ns: int


@dataclass
class Measurement:
    """The step that is running."""

    #: of its probes and its fault; a repetition has another one
    id: str
    planned: PlannedStep
    fault: Optional[FaultTime] = None
    samples: str = ""
    #: node and format -> text
    logs: dict[tuple[str, str], str] = field(default_factory=dict)
    notes: list[str] = field(default_factory=list)
    began_ns: int = 0
    has_rejoined: bool = False
    #: whether the client was served steadily again. If not: what the nodes have shown then.
    is_served: bool = True
    inspected: dict[str, NodeFacts] = field(default_factory=dict)
    #: see ``Profile.processes``; None once it has its unit
    process: Optional[Mapping[str, object]] = None
    #: the nodes that were asked for their logs, and to start what the fault has left stopped
    visited: set[str] = field(default_factory=set)


@dataclass
class Round:
    """One reading of the nodes."""

    number: int = 1
    facts: dict[str, NodeFacts] = field(default_factory=dict)
    states: dict[str, object] = field(default_factory=dict)
    problems: list[str] = field(default_factory=list)
    #: seconds that the nodes have taken so far
    waited_s: float = 0
    #: runs first, on its node
    restore: Optional[ModuleCall] = None
    has_restored: bool = False


@dataclass
class Machine:
    """Everything that is kept between two tasks."""

    settings: Settings
    #: the drills that are left; the first is running
    queue: list[Drill]
    progress: Optional[Progress] = None
    #: the series of other clusters, which run after this one
    following: list[Settings] = field(default_factory=list)
    phase: Phase = Phase.CHECK
    #: the hosts that have yet to answer in this phase
    pending: list[str] = field(default_factory=list)
    round: Round = field(default_factory=Round)
    clocks: dict[str, Clock] = field(default_factory=lambda: {CONTROLLER: Clock(offset_ns=0, uncertainty_ns=0)})
    about: dict[str, str] = field(default_factory=dict)
    #: the cluster when it last had no fault, and when the present drill began
    cluster: DrillCluster = field(default_factory=lambda: DrillCluster({}, [], None))
    cluster_before: Optional[DrillCluster] = None
    #: VIP -> its service, as found before the first fault. The first is the VIP of the profile.
    services: dict[str, Service] = field(default_factory=dict)
    client: str = ""
    #: candidate -> why it is not the client
    rejected_clients: dict[str, str] = field(default_factory=dict)
    #: the probes that the client has got no good answer for -> why
    dropped_probes: dict[str, str] = field(default_factory=dict)
    #: see ``ProbeReply``
    mysql_probes: list[str] = field(default_factory=list)
    #: name of a probe -> its interval in milliseconds, if the usual one is too short for the time of an answer
    intervals: dict[str, float] = field(default_factory=dict)
    client_files: dict[str, str] = field(default_factory=dict, repr=False)
    #: of the present drill: its probes, its steps, the verdicts of those that are done, and the number of this try
    probes: list[ProbeOptions] = field(default_factory=list)
    steps: list[PlannedStep] = field(default_factory=list)
    step_verdicts: list[str] = field(default_factory=list)
    attempt: int = 1
    #: file -> the cookies with which the user of a stack goes on in the next step
    sessions: dict[str, str] = field(default_factory=dict, repr=False)
    measurement: Optional[Measurement] = None
    measurement_count: int = 0
    last_target: str = ""
    faults: list[ActiveFault] = field(default_factory=list)
    #: id of a run in the report -> its verdict
    verdicts: dict[str, str] = field(default_factory=dict)
    #: those of ``verdicts`` that belong to earlier clusters
    earlier_runs: list[str] = field(default_factory=list)
    #: the runs that are "untested" only for a service without a probe
    partial_runs: list[str] = field(default_factory=list)
    #: why clients were not served again, for each such drill whose cause is known
    causes: list[str] = field(default_factory=list)
    #: Why the series ends early. What is broken is healed first.
    error: str = ""
    #: for the screen; the action takes them out
    messages: list[str] = field(default_factory=list)

    @property
    def current(self) -> Measurement:
        """The step that is running."""
        if self.measurement is None:
            raise RuntimeError(f"no step is running in the phase {self.phase.value}")
        return self.measurement

    @property
    def vip(self) -> str:
        """The VIP at which the client asks in the present drill, or ''."""
        return (self.queue[0].get("vip") if self.queue else "") or next(iter(self.services), "")

    @property
    def view(self) -> DrillCluster:
        """The cluster as the client of the present drill sees it."""
        return self.cluster.select_vip(self.vip)

    @property
    def broken_nodes(self) -> list[str]:
        """The nodes that have a fault now, or that need a rebuild after it."""
        nodes = {fault.planned.target for fault in self.faults}
        if measurement := self.measurement:
            planned = measurement.planned
            if (measurement.fault and planned.rebuild) or (planned.rejoins and not measurement.has_rejoined):
                nodes.add(planned.target)
        return sorted(nodes)

    @property
    def titles_left(self) -> list[str]:
        """The steps that are still to be judged, without later repetitions."""
        titles = [format_title(step) for drill in self.queue for step in drill["steps"]]
        return [] if self.phase is Phase.END else titles[len(self.step_verdicts) :]

    @property
    def report_dir(self) -> str:
        """Each game day has a directory of its own."""
        base = self.settings.report_dir
        return os.path.join(base, self.progress["id"]) if self.progress else base

    def fail(self, message: str) -> None:
        """Let the series end. Later errors are added, because a fault that does not heal must be reported."""
        self.error = f"{self.error} {message.rstrip('.')}.".strip()
