# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The input of the state machine, and what it exchanges with the hosts."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Optional, TypedDict, Union

from ...catalogue.acceptance import Acceptance
from ..analysis.clock import Clock
from ..analysis.measures import Budgets
from ..fault.types import FaultArguments, FaultOptions, FaultReply
from ..probe.actions import ProbeArguments, ProbeReply
from ..probe.spec import ProbeOptions
from ..profile import ModuleCall, Profile
from ..report.arguments import ReportArguments, ReportReply

CONTROLLER = "localhost"


class DrillError(Exception):
    """A drill cannot begin or go on. The message says why, and what to do next."""


#: One entry of ``drill_series``; the role documents the keys. ``from`` is a keyword of Python.
Step = TypedDict(
    "Step",
    {
        "title": str,
        "fault": str,
        "target": str,
        "options": FaultOptions,
        "from": list[str],
        "budgets": Budgets,
        "heal": bool,
        "heal_command": str,
        "settled_command": str,
        "max_seconds": float,
        "accept_quorum_loss": str,
    },
    total=False,
)


class _OfService(TypedDict, total=False):
    #: for a drill of the user's service: the VIP at which the client asks
    vip: str


class Drill(_OfService):
    """Steps that belong together, such as a power loss and the return of that node."""

    name: str
    steps: list[Step]


class Progress(TypedDict):
    """How far a game day has come. It is kept in a file, so that a later run can go on."""

    id: str
    seed: str
    #: of the drills; another list begins another day
    checksum: str
    order: list[str]
    done: list[str]


@dataclass(frozen=True)
class Commands:
    """The user's shell commands for one node. Each may be empty."""

    holder: str = ""
    healthy: str = ""
    settled: str = ""
    about: str = ""
    log: str = ""
    #: with their arguments; they run on ``power_host``
    power_off: Sequence[str] = ()
    power_on: Sequence[str] = ()


@dataclass(frozen=True)
class Layer:
    """One cluster whose health a drill judges."""

    system: str
    nodes: Sequence[str]
    #: ``ha_accept`` of its group
    acceptance: Acceptance = field(default_factory=Acceptance)


@dataclass(frozen=True)
class Settings:
    """The variables of the role, without their prefix."""

    #: unique for this run of the playbook
    id: str
    nodes: Sequence[str]
    #: empty for a system that this collection does not know
    system: str = ""
    #: the cluster of ``system``; in a stack, then the one that has the VIP
    layers: Sequence[Layer] = ()
    #: names the cluster in a report that has several, or ''
    label: str = ""
    #: false without ``drill_confirm``, and in check mode
    may_break: bool = False
    #: only the health is checked, since the drills of another cluster have broken the same machines
    is_last_check: bool = False
    #: ``ha_accept``
    acceptance: Acceptance = field(default_factory=Acceptance)
    client: str = ""
    vip: str = ""
    service: str = ""
    vip_unit: str = ""
    probes: Sequence[ProbeOptions] = ()
    #: empty for the standard series
    drills: Sequence[Drill] = ()
    budgets: Budgets = field(default_factory=dict)
    budget_factor: float = 1
    commands: Mapping[str, Commands] = field(default_factory=dict)
    power_host: str = CONTROLLER
    power_environment: Mapping[str, str] = field(default_factory=dict, repr=False)
    #: with its full path, or ''
    rejoin_playbook: str = ""
    quorum: Optional[int] = None
    accept_quorum_loss: str = ""
    baseline_ms: float = 2000
    steady_ms: float = 3000
    timeout_seconds: float = 120
    max_downtime: Optional[float] = None
    tries: int = 3
    enforce: bool = True
    report_dir: str = ""
    title: str = ""
    about: Mapping[str, str] = field(default_factory=dict)
    log_format: str = "journal"
    log_reader: str = ""
    is_gameday: bool = False
    seed: str = ""
    #: of the last game day, if it may be continued
    progress: Optional[Progress] = None

    @property
    def is_stack(self) -> bool:
        """Whether Tomcats are drilled together with the VIP of their balancers."""
        return len(self.layers) > 1

    @property
    def systems(self) -> list[str]:
        """Those of the layers."""
        return [layer.system for layer in self.layers] or [self.system]

    def get_commands(self, node: str) -> Commands:
        """Return the commands for a node."""
        return self.commands.get(node, Commands())


class NodeArguments(TypedDict, total=False):
    """The options of the module drill_node."""

    process: Mapping[str, object]
    start_unit: str
    heal_command: str
    wait_command: str
    timeout: float
    commands: dict[str, str]
    files: dict[str, str]
    log_files: list[str]
    environment: dict[str, str]


class Output(TypedDict):
    """The result of a shell command."""

    code: int
    text: str


class Socket(TypedDict):
    """A TCP socket that waits for clients."""

    address: str
    port: int
    #: without ``.service``
    units: list[str]


class NodeFacts(TypedDict, total=False):
    """The result of the module drill_node, which documents the keys."""

    addresses: list[str]
    ports: list[int]
    sockets: list[Socket]
    systems: list[str]
    host_name: str
    has_started: bool
    has_waited: bool
    problem: str
    outputs: dict[str, Output]
    files: dict[str, str]
    log: str
    log_gaps: list[str]
    #: added by the action
    is_controller: bool


@dataclass(frozen=True)
class StateRequest:
    """Read the state of the system, as soon as this node has no problem."""

    wait_s: float
    #: the nodes that are broken on purpose
    absent: Sequence[str]
    #: see ``StateQuery``
    is_fault_measured: bool = False


@dataclass(frozen=True)
class Request:
    """What is to be done on one host, in this order."""

    pause_s: float = 0
    reads_clock: bool = False
    restore: Optional[ModuleCall] = None
    node: Optional[NodeArguments] = None
    state: Optional[StateRequest] = None
    #: run ``Settings.rejoin_playbook`` with these variables
    rejoin: Optional[Mapping[str, str]] = None
    probe: Optional[ProbeArguments] = None
    fault: Optional[FaultArguments] = None
    report: Optional[ReportArguments] = None
    #: seconds in which all of it is tried again, because the host may be starting
    retry_s: float = 0


@dataclass
class Reply:
    """The results of a request. After an error, the rest was not done."""

    #: when the request began and ended, on the wall clock of the controller
    at_ns: int = 0
    done_ns: int = 0
    error: str = ""
    clock: Optional[Clock] = None
    node: NodeFacts = field(default_factory=NodeFacts)
    #: system -> its state, which only that system can read
    state: object = None
    probe: ProbeReply = field(default_factory=ProbeReply)
    fault: FaultReply = field(default_factory=FaultReply)
    report: Optional[ReportReply] = None


@dataclass(frozen=True)
class Assessment:
    """What a system says about the states of its nodes."""

    #: what is wrong with single nodes, which have had their time to settle
    node_problems: Sequence[str] = ()
    #: These may pass when the nodes are read again, because an address may just be moving.
    cluster_problems: Sequence[str] = ()
    holders: Sequence[str] = ()
    profile: Optional[Profile] = None
    #: why there is no profile
    profile_error: str = ""
    #: each of ``profile.other_vips`` -> its profile, or why it has none
    other_profiles: Mapping[str, Union[Profile, str]] = field(default_factory=dict)


#: The system's judgement of its states and of the facts of the nodes, both by node.
Assess = Callable[[Mapping[str, object], Mapping[str, NodeFacts]], Assessment]
