# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Detect and resolve classes that both nodes hold, or that neither holds.

The protocol reports each change once. A restart, a partition or packet loss can lose that report. While the reports
of the two nodes are inconsistent, each ``status`` of the peer is answered with ``starting`` (to get its resources)
and ``reqnodes`` (to test whether it hears us). A C daemon answers both, but corrects nothing itself.

* Both hold a class: its preferred node keeps it. If the peer does not release it, we do.
* Neither holds it: its preferred node takes it. If the peer does not, we do.
* The peer does not hear us for a dead time: it has taken all groups, so we release them.
* A C daemon restarts after a partition. We keep all groups, because it is about to stop its own.
"""

from __future__ import annotations

from typing import Callable

from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from . import messages
from .messages import Holding
from .state import ClassicState, Phase

#: The C daemon begins its restart 2 s after a partition has ended, later if one of its scripts runs.
RESTART_NS = 5 * SECOND
#: After so many answers without a change, the other node is not going to do its part.
MAX_ANSWERS = 3
#: A C daemon announces what it has taken for 5 s, even while it stops. Ours must be the last announcement.
ECHO_NS = 5 * SECOND
REPEAT_NS = 50 * MS
TIMER = "classic-announce"


class Conflicts:
    """``report(stable)`` sends our ``resource`` message."""

    def __init__(self, protocol: ClassicState, report: Callable[[bool], None]) -> None:
        self._protocol = protocol
        self._context = protocol.context
        self._report = report
        self._contested = False
        self._restart_until = self._echo_until = 0
        self._statuses = 0  # statuses with inconsistent reports since the peer last answered
        self._since = 0  # when the first of them came
        self._next_query_ns = 0
        self._answers = 0

    def reset(self) -> None:
        """Reset the counts of statuses and answers."""
        self._statuses = self._answers = 0

    def expect_restart(self, expected: bool) -> None:
        """Set whether the peer is about to restart, as a C daemon does after a partition."""
        self._restart_until = self._context.now + RESTART_NS if expected else 0

    def on_peer_status(self, peer: str) -> bool:
        """Query the peer while reports are inconsistent. If it is deaf, release all groups and return True."""
        protocol = self._protocol
        context = self._context
        if not self._are_reports_inconsistent():
            self.reset()
            return False
        if context.now < self._next_query_ns:
            return False  # statuses that come in a burst count once
        self._next_query_ns = context.now + context.configuration.settings.keepalive_ms * MS // 2
        self._statuses += 1
        if self._statuses == 1:
            self._since = context.now
            if not self._answers:
                return False  # the usual exchange may be under way
        cannot_hear_us = self._is_peer_deaf()
        if cannot_hear_us:
            protocol.peer_classes = Holding.ALL
            protocol.release(Holding.ALL, "deaf-peer", peer)
        protocol.is_peer_stable = False
        context.send(*messages.STARTING)
        self._report(protocol.is_stable())
        context.send(*messages.build_reqnodes(peer))
        return cannot_hear_us

    def on_node_list(self) -> None:
        """Count a ``repnodes`` answer, which shows that the peer hears us."""
        protocol = self._protocol
        self._statuses = 0
        self._answers = self._answers + 1 if protocol.is_stable() and protocol.is_peer_stable else 0

    def resolve(self, peer: str, *, moving: bool) -> bool:
        """Resolve shared and orphaned classes once both nodes are stable. Return True if our classes have changed."""
        protocol = self._protocol
        before = self._protocol.own_classes
        peer_does_not_act = self._answers >= MAX_ANSWERS and not moving
        lost = protocol.get_shared_classes() & (Holding.ALL if peer_does_not_act else Holding.FOREIGN)
        if lost and self._context.now >= self._restart_until:
            protocol.release(lost, "conflict-lost", peer)
        if peer_does_not_act and protocol.get_orphaned_classes():
            protocol.take(protocol.get_orphaned_classes(), "nobody-holds", None)
            protocol.need_failback = True
        self._announce_during_conflict(peer)
        return protocol.own_classes is not before

    def on_peer_stopping(self, peer: str) -> None:
        """Start to repeat our announcements while the peer shuts down."""
        self._announce_during_conflict(peer)
        self._echo_until = self._context.now + ECHO_NS
        self._context.set_timer(TIMER, self._context.now + REPEAT_NS)

    def on_timer(self) -> None:
        """Announce what is here again, until the other node has released it."""
        protocol = self._protocol
        context = self._context
        if (
            protocol.is_peer_stopping
            and protocol.find_peer() is not None
            and context.now < self._echo_until
            and not context.is_suppressed()
        ):
            protocol.announce(Holding.ALL)
            context.set_timer(TIMER, context.now + REPEAT_NS)

    def _announce_during_conflict(self, peer: str) -> None:
        """Announce what stays here, during a conflict and at its end: clients may have learnt the other node."""
        protocol = self._protocol
        contested = bool(self._protocol.get_shared_classes())
        if contested or self._contested:
            for key in protocol.announce(protocol.own_classes):
                if not contested:
                    self._context.start_again(key)
                if contested is not self._contested:
                    self._context.log(
                        Level.WARNING, "conflict-won" if contested else "conflict-over", group=key, peer=peer
                    )
        self._contested = contested

    def _are_reports_inconsistent(self) -> bool:
        protocol = self._protocol
        if protocol.phase in (Phase.INIT, Phase.SHUTDOWN) or protocol.is_peer_stopping or self._context.is_suppressed():
            return False
        if len(self._context.membership.peers) > 1:
            return False  # the reports of several nodes cannot be added up
        if protocol.peer_classes is None:
            return True
        return protocol.is_stable() and (
            not protocol.is_peer_stable or bool(protocol.get_shared_classes() | protocol.get_orphaned_classes())
        )

    def _is_peer_deaf(self) -> bool:
        """Return whether the peer has not answered for a dead time.

        Always False with fence devices: a deaf peer then takes nothing before it has reset this node.
        """
        settings = self._context.configuration.settings
        has_many_unanswered = self._statuses > settings.deadtime_ms // settings.keepalive_ms + 1
        return (
            has_many_unanswered and self._context.now > self._since + settings.deadtime_ms * MS and not settings.fences
        )
