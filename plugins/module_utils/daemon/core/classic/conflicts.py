# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Classes that both nodes hold, or neither: how they are noticed and settled with the words of the classic protocol.

The protocol tells each change once, and a restart, a partition or a lost message can swallow that. So while the two
reports do not add up, each ``status`` of the other node is answered with two questions: ``starting`` (what do you
hold?) and ``reqnodes`` (do you hear us?). A C daemon answers both, but never corrects anything by itself.

* Both hold a class: it stays with the node whose own it is. If the other node keeps it all the same, we let go.
* Neither holds it: the node whose own it is takes it. If that one does not, we do.
* The other node does not hear us for a dead time: it has taken everything, so we let go.
* A C daemon restarts itself after a partition. We keep everything meanwhile, because it is about to stop its groups.
"""

from __future__ import annotations

from typing import Callable

from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from . import messages
from .messages import Holding
from .state import Ledger, Phase

#: The C daemon begins its restart 2 s after a partition has ended, later if one of its scripts runs.
RESTART_NS = 5 * SECOND
#: After so many answers without a change, the other node is not going to do its part.
ANSWERS = 3
#: A C daemon announces what it has taken for 5 s, even while it stops. Ours must be the last announcement.
ECHO_NS = 5 * SECOND
REPEAT_NS = 50 * MS
TIMER = "classic-announce"


class Conflicts:
    """``report(stable)`` sends our ``resource`` message."""

    def __init__(self, ledger: Ledger, report: Callable[[bool], None]) -> None:
        self._ledger, self._desk, self._report = ledger, ledger.desk, report
        self._contested = False
        self._restart_until = self._echo_until = 0
        self._statuses = 0  # heard in doubt, since the other node last showed that it hears us
        self._since = 0  # when the first of them came
        self._next = 0
        self._answers = 0

    def reset(self) -> None:
        """Nothing is in doubt, or what was counted says nothing any more."""
        self._statuses = self._answers = 0

    def expect_restart(self, expected: bool) -> None:
        """The other node has said what a C daemon says at the end of a partition, or what it would not say then."""
        self._restart_until = self._desk.now + RESTART_NS if expected else 0

    def status_heard(self, peer: str) -> bool:
        """The other node is active, and no hand-over is under way. True: it is deaf, and everything is left to it."""
        ledger, desk = self._ledger, self._desk
        if not self._in_doubt():
            self.reset()
            return False
        if desk.now < self._next:
            return False  # statuses that come in a burst count once
        self._next = desk.now + desk.configuration.settings.keepalive_ms * MS // 2
        self._statuses += 1
        if self._statuses == 1:
            self._since = desk.now
            if not self._answers:
                return False  # the usual exchange may be under way
        deaf = self._is_deaf()
        if deaf:
            ledger.theirs = Holding.ALL
            ledger.release(Holding.ALL, "deaf-peer", peer)
        ledger.other_stable = False
        desk.send(*messages.STARTING)
        self._report(ledger.stable())
        desk.send(*messages.reqnodes(peer))
        return deaf

    def answered(self) -> None:
        """``repnodes``: the other node hears us."""
        ledger = self._ledger
        self._statuses = 0
        self._answers = self._answers + 1 if ledger.stable() and ledger.other_stable else 0

    def settle(self, peer: str, *, moving: bool) -> bool:
        """Both nodes are stable, and the other one has reported. True: what we hold has changed."""
        ledger, before = self._ledger, self._ledger.mine
        stubborn = self._answers >= ANSWERS and not moving
        lost = ledger.shared() & (Holding.ALL if stubborn else Holding.FOREIGN)
        if lost and self._desk.now >= self._restart_until:
            ledger.release(lost, "conflict-lost", peer)
        if stubborn and ledger.orphaned():
            ledger.take(ledger.orphaned(), "nobody-holds", None)
            ledger.need_failback = True
        self._insist(peer)
        return ledger.mine is not before

    def peer_stops(self, peer: str) -> None:
        """The other node has begun its shutdown."""
        self._insist(peer)
        self._echo_until = self._desk.now + ECHO_NS
        self._desk.arm(TIMER, self._desk.now + REPEAT_NS)

    def timer(self) -> None:
        """Announce what is here again, until the other node has released it."""
        ledger, desk = self._ledger, self._desk
        if ledger.peer_stops and ledger.peer() is not None and desk.now < self._echo_until and not desk.hushed():
            ledger.announce(Holding.ALL)
            desk.arm(TIMER, desk.now + REPEAT_NS)

    def _insist(self, peer: str) -> None:
        """Announce what stays here, during a conflict and at its end: clients may have learnt the other node."""
        ledger, contested = self._ledger, bool(self._ledger.shared())
        if contested or self._contested:
            for key in ledger.announce(ledger.mine):
                if contested is not self._contested:
                    self._desk.log(
                        Level.WARNING, "conflict-won" if contested else "conflict-over", group=key, peer=peer
                    )
        self._contested = contested

    def _in_doubt(self) -> bool:
        ledger = self._ledger
        if ledger.phase in (Phase.INIT, Phase.SHUTDOWN) or ledger.peer_stops or self._desk.hushed():
            return False
        if len(self._desk.membership.peers) > 1:
            return False  # the reports of several nodes cannot be added up
        if ledger.theirs is None:
            return True
        return ledger.stable() and (not ledger.other_stable or bool(ledger.shared() | ledger.orphaned()))

    def _is_deaf(self) -> bool:
        """Never with fence devices: then a deaf node takes nothing before it has reset us."""
        settings = self._desk.configuration.settings
        often = self._statuses > settings.deadtime_ms // settings.keepalive_ms + 1
        return often and self._desk.now > self._since + settings.deadtime_ms * MS and not settings.fences
