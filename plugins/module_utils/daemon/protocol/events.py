# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What can happen to a node. Every event is a frozen value; ``Node.handle(event, now)`` is the only way in.

``now`` is an integer of nanoseconds on a monotonic clock (the virtual one in the simulator).
"""

from __future__ import annotations

import enum
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Union

from .message import Message


@dataclass(frozen=True)
class Heard:
    """An authentic message of a configured peer got through delivery (in order or late, never a duplicate). It shows
    that the link lives, too: each datagram is one event.

    ``restarted``: the peer's generation rose. ``after_partition``: same generation, but we held it dead.
    ``for_us``: addressed to us or to everybody; otherwise only liveness counts.
    """

    peer: str
    message: Message
    link: str
    restarted: bool = False
    after_partition: bool = False
    for_us: bool = True


@dataclass(frozen=True)
class LinkAlive:
    """An authentic packet of ``peer`` arrived through ``link`` and says nothing new: a duplicate, or about delivery."""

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
    """How far the host is with a group."""

    FOUND = "found"  # at start: the group's addresses are already on this machine (left by a crash)
    ADDRESSES_UP = "addresses-up"  # every address is configured and announced
    STARTED = "started"  # everything of the group runs
    START_FAILED = "start-failed"  # given up and stopped again
    SERVICE_FAILED = "service-failed"  # a service did not start; the rest stays up, and recovery decides
    ADDRESSES_DOWN = "addresses-down"  # the addresses were removed before the services, which still stop
    SERVICES_STOPPED = "services-stopped"  # addresses still configured (first half of a hand-over)
    STOPPED = "stopped"  # nothing of the group is left here
    STOP_FAILED = "stop-failed"  # something would not stop: the group must not be given away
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
class ServicesSeen:
    """The state of every service on this machine, by its label. Complete each time."""

    states: Mapping[str, ServiceState]


@dataclass(frozen=True)
class MachineAnswered:
    """The machine with this hardware address has answered a probe for the address ``ip`` on our ``device``."""

    mac: str
    ip: str
    device: str


@dataclass(frozen=True)
class HeartbeatsDropped:
    """Heartbeats from this hardware address arrive at an interface, but not at the daemon: a firewall drops them."""

    mac: str


@dataclass(frozen=True)
class Fenced:
    """A try to reset a silent peer has ended. ``ok``: it is dead for certain."""

    peer: str
    ok: bool
    detail: str = ""


class Verb(enum.Enum):
    """What an operator may ask for."""

    STANDBY = "standby"  # give away all/local/foreign groups, or one
    TAKEOVER = "takeover"  # get all/local/foreign groups, or one
    SHUTDOWN = "shutdown"  # hand over, then exit
    PAUSE = "pause"  # restart, move and stop no service because of its status
    RESUME = "resume"
    CLEANUP = "cleanup"  # forget the failures of services on this node
    CONFIRM_OFF = "confirm-off"  # a silent peer is off for certain: somebody has looked


@dataclass(frozen=True)
class Command:
    """An operator's request; answered by exactly one ``Answer`` effect with the same ``request``."""

    verb: Verb
    scope: str = "all"  # all | local | foreign | failback | group | node
    key: str | None = None  # the group or the node, with scope "group" or "node"
    request: int = 0


@dataclass(frozen=True)
class Tick:
    """A deadline passed (``Node.next_deadline``), or nothing in particular: always harmless."""


@dataclass(frozen=True)
class Woke:
    """This process was not run for ``gap_ms`` (frozen, paused VM): its own lateness is not the peers' silence."""

    gap_ms: int


@dataclass(frozen=True)
class Unmanaged:
    """An address of a group that is on this machine, and that the daemon did not add. ``place``: as ``ip address del``
    wants it. ``own``: the machine needs it for itself."""

    ip: str
    place: str
    own: bool = False


@dataclass(frozen=True)
class AddressesSeen:
    """What there is beside what the daemon did; complete each time. ``macs``: this machine's hardware addresses;
    ``answers``: (address of a group, hardware address) of whoever else answers for it on the network; ``peers``: (peer,
    hardware address), for the peers that answer on every network of a group; ``mute``: it has no address of its own to
    send heartbeats from, so peers cannot hear it; ``flushed``: interfaces in use that had an address of their own,
    and have none now."""

    unmanaged: tuple[Unmanaged, ...] = ()
    macs: frozenset[str] = frozenset()
    answers: frozenset[tuple[str, str]] = frozenset()
    peers: frozenset[tuple[str, str]] = frozenset()
    mute: bool = False
    flushed: frozenset[str] = frozenset()


class Outsider(enum.Enum):
    """Heartbeats that are refused, but show that a daemon runs. A namesake is another machine with our name; the older
    of two has the smaller generation."""

    OTHER_KEY = "other-key"
    OLDER_NAMESAKE = "older-namesake"
    YOUNGER_NAMESAKE = "younger-namesake"


Event = Union[
    Outsider,
    Heard,
    LinkAlive,
    PingAnswered,
    CarrierChanged,
    GroupReport,
    AddressesSeen,
    Fenced,
    Command,
    Tick,
    Woke,
    ServicesSeen,
    MachineAnswered,
    HeartbeatsDropped,
]

Keys = tuple[str, ...]
