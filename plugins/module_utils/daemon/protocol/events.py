# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Events: the inputs of the core. Each is a frozen value that is passed to ``CoreNode.handle(event, now)``.

``now`` is an integer of nanoseconds on a monotonic clock (the virtual one in the simulator).
"""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass
from typing import NamedTuple, Union

from .message import Message


@dataclass(frozen=True)
class MessageReceived:
    """An authentic message from a configured peer. It may be late, but is never a duplicate.

    It also shows that the link is up, because each datagram produces only one event.

    * ``restarted``: the generation of the peer has increased.
    * ``after_partition``: the generation is the same, but the peer was considered dead.
    * ``for_us``: addressed to this node or to all nodes. Otherwise it only shows that the peer is alive.
    """

    peer: str
    message: Message
    link: str
    restarted: bool = False
    after_partition: bool = False
    for_us: bool = True


@dataclass(frozen=True)
class LinkAlive:
    """An authentic duplicate or delivery control packet from ``peer`` arrived on ``link``."""

    peer: str
    link: str


@dataclass(frozen=True)
class PingAnswered:
    """A ping node (or a member of a ping group) answered an echo request."""

    name: str


@dataclass(frozen=True)
class CarrierChanged:
    """The kernel reported a device's carrier."""

    device: str
    up: bool


class Stage(enum.Enum):
    """The progress that the host reports for a group."""

    LEFTOVER = "found"  # at start: the group's addresses are already on this machine (left by a crash)
    ADDRESSES_UP = "addresses-up"  # every address is configured and announced
    STARTED = "started"  # everything of the group runs
    START_FAILED = "start-failed"  # given up and stopped again
    SERVICE_FAILED = "service-failed"  # a service did not start; the rest stays up, and recovery decides
    ADDRESSES_DOWN = "addresses-down"  # the addresses were removed before the services, which still stop
    SERVICES_STOPPED = "services-stopped"  # addresses still configured (first half of a hand-over)
    STOPPED = "stopped"  # nothing of the group is left here
    STOP_FAILED = "stop-failed"  # something failed to stop: the group must not be given away
    ADDRESS_LOST = "address-lost"  # an address is gone, and not by us


@dataclass(frozen=True)
class GroupReport:
    """The host finished a step of a group. ``interface``: named if the step failed because it is missing or down."""

    key: str
    stage: Stage
    detail: str = ""
    interface: str = ""


class ServiceState(enum.Enum):
    """What one service is doing on one machine. The value is its letter on the wire."""

    STOPPED = "-"  # it does not run, and need not
    UNCHECKED = "p"  # its status was not asked for yet
    UNANSWERED = "n"  # it need not run, and its status call gives no answer
    ABSENT = "a"  # this machine has no script or unit of that name
    STRAY = "s"  # it runs, but the daemon did not start it
    WAITING = "w"  # it is to be started, as soon as the core allows that
    CHANGING = "c"  # it is being started or stopped, by the daemon or by systemd
    RUNNING = "r"
    MISSING = "m"  # it should run, and did not at the last status call
    DEAD = "d"  # the same twice in a row, or its start failed
    UNKNOWN = "u"  # it should run, and its status call gives no answer
    STUCK = "x"  # its stop has failed
    KEPT = "k"  # its stop has failed, and its group was brought up here again


@dataclass(frozen=True)
class ServiceReport:
    """The state of every service on this machine, by label. Replaces the previous report."""

    states: Mapping[str, ServiceState]


class CheckState(enum.Enum):
    """What a health check says on this machine, after ``fall`` and ``rise``."""

    IDLE = "idle"  # it does not run, because its services do not run here
    STARTING = "starting"  # it has neither passed nor failed yet
    PASSING = "passing"
    FAILING = "failing"


class CheckResult(NamedTuple):
    """One health check of the group ``key``."""

    key: str
    name: str
    state: CheckState
    #: why the last try has failed, or ''
    error: str
    #: whether it is about the services of the group. Otherwise it says which node should hold the group.
    restarts: bool
    primary_only: bool
    #: whether it has ever passed on this daemon
    has_passed: bool


class CheckReport(NamedTuple):
    """All health checks on this machine. Replaces the previous report."""

    results: tuple[CheckResult, ...]


@dataclass(frozen=True)
class MachineAnswered:
    """The machine with this hardware address has answered a probe for the address ``ip`` on our ``device``.

    The answer to a ping has only ``ip`` and ``peer``.
    """

    mac: str
    ip: str
    device: str
    peer: str = ""


@dataclass(frozen=True)
class HeartbeatsDropped:
    """Heartbeats from this hardware address arrive at an interface, but not at the daemon: a firewall drops them."""

    mac: str


@dataclass(frozen=True)
class FenceResult:
    """The result of an attempt to reset a silent peer. ``ok``: the reset is confirmed."""

    peer: str
    ok: bool
    detail: str = ""


class Verb(enum.Enum):
    """The commands of an operator."""

    STANDBY = "standby"  # give away all/local/foreign groups, or one
    TAKEOVER = "takeover"  # get all/local/foreign groups, or one
    SHUTDOWN = "shutdown"  # hand over, then exit
    DRAIN = "drain"  # hand over, and take no group; this outlives a restart
    UNDRAIN = "undrain"
    PAUSE = "pause"  # restart, move and stop no service because of its status
    RESUME = "resume"
    CLEANUP = "cleanup"  # forget the failures of services on this node
    CONFIRM_OFF = "confirm-off"  # the operator has checked that a silent peer is off


@dataclass(frozen=True)
class Command:
    """An operator's request; answered by exactly one ``Answer`` effect with the same ``request``."""

    verb: Verb
    scope: str = "all"  # all | local | foreign | failback | group | node
    key: str | None = None  # the group or the node, with scope "group" or "node"
    request: int = 0


@dataclass(frozen=True)
class Tick:
    """Makes the node check its deadlines (``Node.next_deadline``). An extra tick is harmless."""


@dataclass(frozen=True)
class ProcessResumed:
    """This process did not run for ``gap_ms`` (frozen, paused VM). The gap does not count as silence of the peers."""

    gap_ms: int


@dataclass(frozen=True)
class UnmanagedAddress:
    """A group address on this machine that the daemon did not add.

    ``place``: the arguments for ``ip address del``. ``is_own``: it is the machine's own address.
    """

    ip: str
    place: str
    is_own: bool = False


@dataclass(frozen=True)
class AddressReport:
    """The result of the host's address audit. Replaces the previous report.

    * ``macs``: the hardware addresses of this machine.
    * ``answers``: (group address, hardware address) for each other machine that answers for a group address.
    * ``peers``: (peer, hardware address) for the peers that answer on every network of a group.
    * ``mute``: this machine has no address of its own to send heartbeats from.
    * ``flushed``: interfaces in use that have lost their own address.
    """

    unmanaged: tuple[UnmanagedAddress, ...] = ()
    macs: frozenset[str] = frozenset()
    answers: frozenset[tuple[str, str]] = frozenset()
    peers: frozenset[tuple[str, str]] = frozenset()
    mute: bool = False
    flushed: frozenset[str] = frozenset()


class ForeignDaemon(enum.Enum):
    """The sender of rejected heartbeats: a daemon with another key, or a clone that has this node's name.

    Of two clones, the older one has the smaller generation.
    """

    OTHER_KEY = "other-key"
    OLDER_CLONE = "older-clone"
    YOUNGER_CLONE = "younger-clone"


Event = Union[
    ForeignDaemon,
    MessageReceived,
    LinkAlive,
    PingAnswered,
    CarrierChanged,
    GroupReport,
    AddressReport,
    FenceResult,
    Command,
    Tick,
    ProcessResumed,
    ServiceReport,
    CheckReport,
    MachineAnswered,
    HeartbeatsDropped,
]

Keys = tuple[str, ...]
