# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Effects: the actions that the core requests. The host or the simulator executes them in order."""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from typing import Union

from .message import Message


@dataclass(frozen=True)
class Send:
    """Send to the cluster. ``message`` holds the type-specific fields (and ``dest`` where directed);
    the endpoint adds the control fields (src, srcuuid, seq, hg, ts, ld, ttl), signs and keeps history."""

    message: Message


@dataclass(frozen=True)
class TakeGroup:
    """Start the addresses and services of a group, left to right.

    Running resources keep running. Addresses are always announced. Reports ADDRESSES_UP, then STARTED or
    START_FAILED. ``former_key``: the key of the group before a reload renamed it. The group inherits the resources
    of that key.
    """

    key: str
    former_key: str = ""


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
class MarkHung:
    """The services of this group do not answer. Its next start or stop ends them first, the last one by force."""

    key: str


@dataclass(frozen=True)
class StartAgain:
    """Another node has held this group, too. Restart its scripts that have no status: they may call a provider."""

    key: str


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
    """Probe whether the machines of these peers are up, and which machine has the first address of these groups."""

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
class StopAnnouncing:
    """Stop announcing a group until it is taken or announced again. Another node may hold it."""

    key: str


@dataclass(frozen=True)
class Redirect:
    """Announce a group's addresses on behalf of another machine that has them and does not announce them."""

    key: str


@dataclass(frozen=True)
class RepeatAddressProbes:
    """Discard the probe replies from these hardware addresses, and probe the group addresses again."""

    macs: frozenset[str]


@dataclass(frozen=True)
class Fence:
    """Reset a silent peer with a fence device. The host reports a :class:`~.events.FenceResult`."""

    peer: str


@dataclass(frozen=True)
class ExcludeAddresses:
    """Never configure these addresses, because they belong to other machines. Replaces the previous set."""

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
    """A log entry. ``code`` is a key of the reason catalogue, and ``facts`` fill its placeholders."""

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
    """A peer or ping node has a new status: init, up, active, dead or ping.

    This triggers the ``rc.d`` hooks. The wire layer needs it to request retransmissions only from live peers.
    """

    peer: str
    status: str


@dataclass(frozen=True)
class Exit:
    """End the daemon. ``clean`` is False if a resource failed to stop and stays on this machine."""

    clean: bool = True


Effect = Union[
    Send,
    TakeGroup,
    StopServices,
    ReleaseGroup,
    AbandonGroup,
    MarkHung,
    StartAgain,
    AllowStart,
    StopService,
    ForgetMissingServices,
    ProbeMachines,
    ResetMachine,
    Announce,
    StopAnnouncing,
    Redirect,
    RepeatAddressProbes,
    ExcludeAddresses,
    Fence,
    Log,
    Answer,
    BecameActive,
    PeerStatusChanged,
    Exit,
]

Effects = tuple[Effect, ...]
