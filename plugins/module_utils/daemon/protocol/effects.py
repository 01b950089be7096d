# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node wants done. Effects are values; the daemon carries them out in order, the simulator plays them."""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from typing import Union

from .message import Message


@dataclass(frozen=True)
class Send:
    """Send to the cluster. ``message`` holds the type-specific fields (and ``dest`` where directed);
    the station adds the control fields (src, srcuuid, seq, hg, ts, ld, ttl), signs and keeps history."""

    message: Message


@dataclass(frozen=True)
class TakeGroup:
    """Bring a group up: addresses and services left to right; what already runs is left running,
    addresses are announced in any case. Reports ADDRESSES_UP, then STARTED, or START_FAILED. ``formerly``: what this
    group was called when it came up; what is up under that name is its own."""

    key: str
    formerly: str = ""


@dataclass(frozen=True)
class StopServices:
    """Stop the group's services right to left, keep its addresses. Reports SERVICES_STOPPED or STOP_FAILED."""

    key: str


@dataclass(frozen=True)
class ReleaseGroup:
    """Stop everything of a group right to left. Reports STOPPED or STOP_FAILED. ``addresses_first``: another node
    serves the group, so the addresses go before the services (ADDRESSES_DOWN is reported between)."""

    key: str
    addresses_first: bool = field(default=False, compare=False)


@dataclass(frozen=True)
class AbandonGroup:
    """Stop everything of a group that cannot run here. Reports START_FAILED with ``reason``, or STOP_FAILED."""

    key: str
    reason: str = ""


@dataclass(frozen=True)
class AllowStart:
    """The service with this label, which is WAITING, may start: no other node runs it."""

    service: str


@dataclass(frozen=True)
class StopService:
    """Stop the service with this label, which no group needs here. Only its state is reported."""

    service: str


@dataclass(frozen=True)
class ForgetMissingServices:
    """Count every service as stopped whose script or unit no longer exists."""


@dataclass(frozen=True)
class ProbeMachines:
    """Look for signs of life of these peers' machines, and ask who has the first address of these groups."""

    peers: tuple[str, ...]
    keys: tuple[str, ...]


@dataclass(frozen=True)
class ResetMachine:
    """Reboot this machine at once, without waiting for any service."""


@dataclass(frozen=True)
class Announce:
    """Send gratuitous ARP / unsolicited neighbour advertisements for a group's addresses again."""

    key: str


@dataclass(frozen=True)
class Silence:
    """Stop repeating the announcements of a group, until it is taken or announced again: somebody else may have it."""

    key: str


@dataclass(frozen=True)
class Redirect:
    """Announce a group's addresses for the other machine that has them, if there is one: it will not do so itself."""

    key: str


@dataclass(frozen=True)
class AskAgain:
    """Forget that these hardware addresses have answered for addresses of groups, and ask the network again."""

    macs: frozenset[str]


@dataclass(frozen=True)
class Fence:
    """Reset a silent peer by one of the fence devices. Reported as :class:`~.events.Fenced`."""

    peer: str


@dataclass(frozen=True)
class Avoid:
    """These addresses belong to other machines: have none of them, whatever the groups say. Complete each time."""

    addresses: frozenset[str]


class Level(enum.Enum):
    """Log levels, by syslog's names."""

    DEBUG = "debug"
    INFO = "info"
    NOTICE = "notice"
    WARNING = "warning"
    ERROR = "err"
    CRITICAL = "crit"


@dataclass(frozen=True)
class Log:
    """One decision or observation: ``code`` is a key of the reason catalogue, ``facts`` fill its sentence."""

    level: Level
    code: str
    facts: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Answer:
    """The result of a ``Command``."""

    request: int
    ok: bool
    text: str


@dataclass(frozen=True)
class BecameActive:
    """Start-up is complete: readiness is announced, respawn clients start."""


@dataclass(frozen=True)
class PeerStatusChanged:
    """A peer or ping node is init, up, active, dead or ping now: for the wire, which asks only who is up for what is
    missing, and for ``rc.d`` hooks."""

    peer: str
    status: str


@dataclass(frozen=True)
class Exit:
    """The daemon ends. ``clean``: everything is released; else something would not stop, and stays."""

    clean: bool = True


Effect = Union[
    Send,
    TakeGroup,
    StopServices,
    ReleaseGroup,
    AbandonGroup,
    AllowStart,
    StopService,
    ForgetMissingServices,
    ProbeMachines,
    ResetMachine,
    Announce,
    Silence,
    Redirect,
    AskAgain,
    Avoid,
    Fence,
    Log,
    Answer,
    BecameActive,
    PeerStatusChanged,
    Exit,
]

Effects = tuple[Effect, ...]
