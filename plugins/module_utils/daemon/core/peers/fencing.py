# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Track the fencing of silent peers. With fence devices, no group is taken while a silent peer is unfenced.

A peer that has shut down cleanly needs no fencing. A dialect requests fencing as the last step before it takes a
group. So a node that takes nothing fences no peer. A confirmation is valid until the peer is heard again.
"""

from __future__ import annotations

from dataclasses import dataclass

from ...protocol.clock import SECOND
from .membership import Membership

#: The first pause between two attempts. Each failure doubles it.
PAUSE_NS = 5 * SECOND
LONGEST_PAUSE_NS = 60 * SECOND
#: After a partition, two nodes could reset each other at the same time. So one of them waits this long.
RACE_DELAY_NS = 3 * SECOND


@dataclass
class FenceRequest:
    """The progress of fencing one peer. ``detail``: the error of the last attempt."""

    next_ns: int
    tries: int = 0
    is_busy: bool = False
    detail: str = ""


class Fencing:
    """The pending fence requests, and the peers that are confirmed off."""

    def __init__(self) -> None:
        self._confirmed: set[str] = set()
        self.pending: dict[str, FenceRequest] = {}

    def find_unfenced_peer(self, membership: Membership) -> str | None:
        """Return the first silent peer that may still hold a group, or None."""
        dead = (peer for peer in membership.list_dead() if not peer.has_left)
        return next((peer.name for peer in dead if peer.name not in self._confirmed), None)

    def is_confirmed(self, peer: str) -> bool:
        """Return whether the peer is confirmed off."""
        return peer in self._confirmed

    def try_start(self, peer: str, now: int, delay: bool) -> bool:
        """Request fencing of a peer. Return True to fence it now, False if an attempt is running or not due yet."""
        request = self.pending.setdefault(peer, FenceRequest(now + RACE_DELAY_NS * delay))
        if request.is_busy or now < request.next_ns:
            return False
        request.is_busy = True
        request.tries += 1
        return True

    def record_failure(self, peer: str, detail: str, now: int) -> FenceRequest | None:
        """Schedule the next attempt after a failure. Return None if fencing is no longer needed."""
        request = self.pending.get(peer)
        if request is not None:
            request.is_busy = False
            request.detail = detail
            request.next_ns = now + min(PAUSE_NS << min(request.tries - 1, 8), LONGEST_PAUSE_NS)
        return request

    def confirm(self, peer: str) -> None:
        """Record that the peer is off."""
        self.pending.pop(peer, None)
        self._confirmed.add(peer)

    def on_peer_status(self, peer: str) -> None:
        """Cancel the request and the confirmation for a peer that is alive again."""
        self.pending.pop(peer, None)
        self._confirmed.discard(peer)
