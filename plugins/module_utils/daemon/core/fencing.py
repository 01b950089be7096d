# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Silent peers whose death is not certain. With fence devices nothing is taken while there is one.

A peer that said goodbye has released everything, and needs no fencing. Neither does one from which this node wants
nothing: a dialect asks for it as the last step before it takes a group, so who may not take fences nobody. What a
device or an operator has confirmed holds until the peer is heard again.
"""

from __future__ import annotations

from dataclasses import dataclass

from ..protocol.clock import SECOND
from .membership import Membership

#: Between two tries, at first; each failure doubles it.
PAUSE_NS = 5 * SECOND
LONGEST_PAUSE_NS = 60 * SECOND
#: Two nodes that lose sight of each other and both want to take would reset each other at the same moment. So one of
#: them gives the other this much time.
COURTESY_NS = 3 * SECOND


@dataclass
class Case:
    """One silent peer from which something is wanted. ``detail``: why the last try failed."""

    next_ns: int
    tries: int = 0
    is_busy: bool = False
    detail: str = ""


class Fencing:
    """One per life of a node."""

    def __init__(self) -> None:
        self._confirmed: set[str] = set()
        self.cases: dict[str, Case] = {}

    def suspect(self, membership: Membership) -> str | None:
        """The first silent peer that may still hold something."""
        dead = (peer for peer in membership.dead() if not peer.goodbye)
        return next((peer.name for peer in dead if peer.name not in self._confirmed), None)

    def is_confirmed(self, peer: str) -> bool:
        """Is it certain that this peer is dead?"""
        return peer in self._confirmed

    def begin(self, peer: str, now: int, courtesy: bool) -> bool:
        """Something is wanted from this peer. True: fence it now. Else a try is under way, or due at ``next_ns``."""
        case = self.cases.setdefault(peer, Case(now + COURTESY_NS * courtesy))
        if case.is_busy or now < case.next_ns:
            return False
        case.is_busy = True
        case.tries += 1
        return True

    def failed(self, peer: str, detail: str, now: int) -> Case | None:
        """A try has failed. None: nobody waits for it any more."""
        case = self.cases.get(peer)
        if case is not None:
            case.is_busy, case.detail = False, detail
            case.next_ns = now + min(PAUSE_NS << min(case.tries - 1, 8), LONGEST_PAUSE_NS)
        return case

    def confirm(self, peer: str) -> None:
        """It is dead for certain."""
        self.cases.pop(peer, None)
        self._confirmed.add(peer)

    def heard(self, peer: str) -> None:
        """It is alive."""
        self.cases.pop(peer, None)
        self._confirmed.discard(peer)
