# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The result of receiving a datagram."""

from __future__ import annotations

from dataclasses import dataclass, field

from ..protocol.effects import Level, Log
from ..protocol.events import Event, ForeignDaemon
from .errors import Reason


@dataclass(frozen=True)
class Rejection:
    """A rejected datagram. ``peer`` is the sender that it names, if that could be read."""

    reason: Reason
    text: str
    link: str
    peer: str | None = None


@dataclass(frozen=True)
class ReceiveResult:
    """The result of one datagram: an event for the node, replies for all media, and log entries."""

    event: Event | None = None
    datagrams: tuple[bytes, ...] = ()
    rejected: Rejection | None = None
    logs: tuple[Log, ...] = ()
    #: the peer whose newest message this was, whichever link brought it
    sender: str | None = None
    #: set if a rejected datagram shows a daemon with another key, or with our name
    foreign_daemon: ForeignDaemon | None = None


@dataclass
class Outcome:
    """Collects the parts of a ``ReceiveResult`` while a datagram is processed."""

    event: Event | None = None
    datagrams: list[bytes] = field(default_factory=list)
    logs: list[Log] = field(default_factory=list)
    sender: str | None = None
    foreign_daemon: ForeignDaemon | None = None

    def log(self, level: Level, code: str, **facts: object) -> None:
        """Add a log entry."""
        self.logs.append(Log(level, code, {name: str(value) for name, value in facts.items()}))
