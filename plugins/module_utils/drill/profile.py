# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a drill has to know about a running cluster. Each system works it out from the states of its nodes."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import Enum
from typing import Optional

from .probe.spec import ProbeOptions

#: Milliseconds that kernel, network and the pace of a probe add to any timer.
REACTION_MS = 200


class Effect(Enum):
    """How a cluster learns of a fault. That decides which timers it has to wait for."""

    #: the daemon stops cleanly, and informs its peers
    STOP = "stop"
    #: all daemons of the node stop cleanly; like STOP, unless the node runs several
    REBOOT = "reboot"
    #: its process ends, and the kernel closes its connections
    CRASH = "crash"
    #: the daemon hangs, and its node goes on serving; like SILENCE, unless the system has a shorter bound
    HANG = "hang"
    #: the node is silent: power loss, cut
    SILENCE = "silence"
    #: the node cannot write; like SILENCE, unless the system has timers for it
    FULL_DISK = "full disk"
    #: a service fails that the cluster watches
    SERVICE = "service"
    #: a node that was stopped or off comes back
    RETURN = "return"
    #: a node comes back that kept running while it was cut off
    REJOIN = "rejoin"


@dataclass(frozen=True)
class Bound:
    """The longest outage that a fault should cause."""

    outage_ms: float
    #: the timers behind it, such as ``heartbeat_deadtime is 5 s``; empty if clients should notice nothing
    cause: str = ""
    #: how long clients may still be served before the outage begins
    delay_ms: float = 0


NO_OUTAGE = Bound(REACTION_MS)


@dataclass(frozen=True)
class ClientFile:
    """A password or a certificate that the probes need: a file on a node, or a text."""

    node: str = ""
    path: str = ""
    text: str = field(default="", repr=False)
    #: takes what the probes need out of the text of the file; it has to survive ``pickle``
    extract: Callable[[str], str] = str


@dataclass(frozen=True)
class ModuleCall:
    """A module that runs on a node."""

    node: str
    module: str
    arguments: Mapping[str, object]


@dataclass(frozen=True)
class Profile:
    """One service of a healthy cluster."""

    #: one sentence: who serves what
    summary: str
    #: the node that serves what the probes ask, and those that would take over, the next one first
    holder: str
    standbys: Sequence[str]
    #: node -> the unit that a fault stops, kills or freezes there
    units: Mapping[str, str]
    probes: Sequence[ProbeOptions]
    #: Node -> what its faults may cost. A node that is not listed serves no client, and may cost nothing.
    bounds: Mapping[str, Mapping[Effect, Bound]]
    #: Node -> the ``host.process_unit.ProcessUnit`` of its entry in ``units``, if that was started by hand.
    processes: Mapping[str, Mapping[str, object]] = field(default_factory=dict)
    #: All members are on the holder, so that only the loss of its unit can be survived. The client runs there, too.
    is_one_machine: bool = False
    #: in a stack, the node that has the VIP in front of ``holder``
    balancer: str = ""
    #: What else the report needs from each journal than the units here: options of journalctl, such as ``--unit=a*``.
    journals: Sequence[str] = ()
    #: Node -> patterns of its log files. Root reads them, so they never come from what another account can change.
    log_files: Mapping[str, Sequence[str]] = field(default_factory=dict)
    #: further daemons of the cluster itself; their loss is judged like that of ``units``
    other_units: Sequence[str] = ()
    #: a unit that the cluster starts where it belongs -> an address that it moves with, or ''
    managed_units: Mapping[str, str] = field(default_factory=dict)
    #: runs on the broken node after a service has failed there, so that the cluster forgets the failure
    cleanup_command: str = ""
    #: probes that are left out if they are not answered, for example because of a firewall
    optional_probes: Sequence[str] = ()
    #: those of them without which a service, or a port that the user has named, is not tested
    service_probes: Sequence[str] = ()
    #: a service or a named port that none of ``probes`` asks -> why, and what to do
    unasked: Mapping[str, str] = field(default_factory=dict)
    #: name of a probe -> its limits beside the outage, such as ``lost_writes: 0``
    limits: Mapping[str, Mapping[str, float]] = field(default_factory=dict)
    #: Name of a probe -> a key of ``limits`` -> why the cluster has nothing that this measure could prove.
    untested: Mapping[str, Mapping[str, str]] = field(default_factory=dict)
    #: by the names that the probes use in options such as ``password_file``
    files: Mapping[str, ClientFile] = field(default_factory=dict)
    #: addresses that move between the nodes
    vips: Sequence[str] = ()
    #: the one of them that the probes ask, and one address of each other set that moves together
    vip: str = ""
    other_vips: Sequence[str] = ()
    #: The units or programs that the resources and checks of ``vip`` name. None if no service is watched there.
    watched: Optional[Sequence[str]] = None
    #: nodes that cannot become the holder, so that one of them can be the client
    bystanders: Sequence[str] = ()
    #: why it can destroy stored data to cut the holder off, or ''
    data_risk: str = ""
    #: the same for a restart of one of ``units``
    restart_risk: str = ""
    #: node -> what only that node has, although its peers should have a copy
    sole_copies: Mapping[str, str] = field(default_factory=dict)
    #: Node -> the faults after which it must not rejoin by itself -> what to do then. The series ends there.
    rebuilds: Mapping[str, Mapping[Effect, str]] = field(default_factory=dict)
    #: what else clients may notice, or ''
    warning: str = ""
    #: brings back the present roles, if the cluster would not survive the next fault without that
    restore: Optional[ModuleCall] = None
