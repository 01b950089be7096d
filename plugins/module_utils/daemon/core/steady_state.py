# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A shortcut for the usual case: nothing happens, and all nodes repeat their status.

Then a keepalive needs no decision, and a peer's status only moves its deadline. The shortcut gives the same effects as
the full path of :class:`~.node.CoreNode`; a simulation compares them. Any other event ends it.
"""

from __future__ import annotations

from ..protocol.clock import MS
from ..protocol.effects import Effects
from ..protocol.events import ServiceState
from ..protocol.message import Message
from .context import Context
from .peers.membership import ACTIVE

_RESTING = frozenset({ServiceState.RUNNING, ServiceState.STOPPED})


def is_at_rest(context: Context) -> bool:
    """Return whether only the silence of a peer or ping node can change something outside of the dialect."""
    return (
        context.status == ACTIVE
        and context.next_timer() is None
        and context.foreign_daemons.next_deadline() is None
        and not context.is_suppressed()
        and not context.address_conflicts.list_findings()
        and _RESTING.issuperset(context.services.here.values())
        and all(peer.is_alive() and not peer.has_left for peer in context.membership.peers.values())
    )


class SteadyState:
    """What repeats. ``keepalive``: the effects of each own heartbeat. ``end_ns``: from then on, they may differ."""

    def __init__(self, context: Context, keepalive: Effects, end_ns: int) -> None:
        settings = context.configuration.settings
        self.keepalive = keepalive
        self.end_ns = end_ns
        self.interval_ns = settings.keepalive_ms * MS
        #: peer -> its last status, which has changed nothing
        self.statuses: dict[str, Message] = {}
        self._membership = context.membership
        self._warntime_ns = settings.warntime_ms * MS
        #: No peer, link or ping node needs attention before this time. It may be too early, but is never too late.
        self.timeout_ns = 0
        #: An event that is later than this may be the end of a pause of this process.
        self.pause_ns = 0
        self.read_dead_times()

    def read_dead_times(self) -> None:
        """Call this after a status that may have another dead time."""
        self.timeout_ns = 0
        self.pause_ns = self._membership.get_deadtime_ns() // 2

    def record_packet(self, name: str, link: str, status: Message | None, now: int) -> bool:
        """Record a repeated status, or with None another packet. Return False, and do nothing, if it is any news."""
        peer = self._membership.peers.get(name)
        if peer is None or link not in peer.links or not peer.links[link].up:
            return False
        if status is not None:
            if status is not self.statuses.get(name) or now - peer.silent_since_ns > self._warntime_ns:
                return False
            peer.last_status_ns = peer.silent_since_ns = now
        peer.links[link].last_ns = now
        return True

    def find_deadline(self, next_status_ns: int) -> int:
        """Return when the next keepalive, probe or timeout is due."""
        if self.timeout_ns <= next_status_ns:
            self.timeout_ns = self._membership.find_next_doubt()
        return min(next_status_ns, self.timeout_ns)
