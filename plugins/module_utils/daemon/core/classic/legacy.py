# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resource logic with auto_failback legacy: nodes send no reports, and request each group separately.

Becoming active: a node asks for each of its own groups (``ip-request``); the other one releases it if it runs
there, and answers. A dead or departed node's groups are taken at once.
Source: Linux-HA heartbeat 3.0.6, auto_failback legacy, as measured.
"""

from __future__ import annotations

from ...protocol.clock import SECOND
from ...protocol.effects import Level
from ...protocol.message import Message
from ..ownership import State
from . import messages
from .messages import Holding
from .state import ClassicState, Phase, PhaseInput

#: an unanswered request is repeated, for the C daemon may still be running scripts
REPEAT_NS = 2 * SECOND
TIMER = "classic-request"


class LegacyMode:
    """Implements ``auto_failback legacy``. The held classes are tracked for reconciliation, but never sent."""

    def __init__(self, protocol: ClassicState) -> None:
        self._protocol = protocol
        self._context = protocol.context
        self._request_counts: dict[str, int] = {}  # own groups that we have asked the other node for, and how often
        protocol.withheld = self._request_counts.keys()

    def resume(self) -> None:
        """Continue from the ownership table after an active node has switched to this dialect."""
        self._protocol.phase = Phase.STABLE
        self._protocol.own_classes = self._protocol.compute_held_classes()

    def is_busy(self) -> bool:
        """Return whether a shutdown should wait for an operation in progress."""
        return not self._protocol.is_start_finished(self._protocol.own_classes)

    def on_activated(self) -> None:
        """Take our own groups. If a peer is active, request them first."""
        protocol = self._protocol
        protocol.advance_phase(PhaseInput.ACTIVATED)
        protocol.advance_phase(PhaseInput.SETTLED)
        others = [peer.name for peer in self._context.membership.list_alive() if peer.status == "active"]
        if not others:
            protocol.take(Holding.LOCAL, "nobody-holds", None)
            return
        self._request_counts.update(dict.fromkeys(protocol.list_keys(Holding.LOCAL), 0))
        self._send_requests()

    def on_peer_gone(self, peer: str, code: str) -> None:
        """Take all groups after the peer has died or shut down."""
        if self._protocol.phase is Phase.SHUTDOWN:
            return
        if code == "peer-silent":
            needed = not self._context.membership.peers[peer].has_left
            self._context.send(*messages.build_stonith(peer, needed=needed))
        self._request_counts.clear()
        if self._protocol.own_classes is not Holding.ALL:
            self._protocol.take(Holding.ALL, code, peer)

    def on_peer_returned(self, peer: str) -> None:
        """Release the groups of a peer that was considered dead, and request our own."""
        protocol = self._protocol
        if protocol.is_stable():
            protocol.release(Holding.FOREIGN, "conflict-lost", peer)
            self._request_counts.update(dict.fromkeys(protocol.list_keys(Holding.LOCAL), 0))
            self._send_requests()

    def on_ip_request(self, peer: str, message: Message) -> None:
        """Release the peer's groups, and answer when the requested one has stopped."""
        context = self._context
        protocol = self._protocol
        key = message.get("ipaddr")
        if key not in context.table or context.is_preferred_here(key) or protocol.phase is Phase.SHUTDOWN:
            self._send_response(peer, key, owned=False)
            return
        owned = key in context.table.list_present()
        protocol.release(Holding.FOREIGN, "failback", peer)
        protocol.defer_job(lambda: self._is_released(key), lambda: self._send_response(peer, key, owned=owned))

    def on_ip_response(self, peer: str, message: Message) -> None:
        """Take a requested group, which the peer no longer holds."""
        key = message.get("ipaddr")
        if key not in self._request_counts:
            return
        del self._request_counts[key]
        if not self._request_counts:
            self._protocol.announce(Holding.LOCAL)  # what both nodes had
        origin = peer if message.get("weown") == "yes" else None
        self._protocol.take(Holding.LOCAL, "handed" if origin else "nobody-holds", origin)

    def on_timer(self) -> None:
        """Repeat the unanswered requests."""
        if self._request_counts:
            self._send_requests()

    def _send_requests(self) -> None:
        for key in self._request_counts:
            self._request_counts[key] += 1
            self._context.send(*messages.build_ip_request(key))
        if self._request_counts:
            self._context.set_timer(TIMER, self._context.now + REPEAT_NS)

    def _is_released(self, key: str) -> bool:
        return key not in self._context.table or self._context.get_group(key).state in (
            State.IDLE,
            State.FAILED,
            State.STUCK,
        )

    def _send_response(self, peer: str, key: str, *, owned: bool) -> None:
        if key in self._context.table and self._context.get_group(key).state is State.STUCK:
            self._context.log(Level.ERROR, "classic-kept", group=key, peer=peer)
            return  # it still runs here; without an answer the peer does not start it
        self._context.send(*messages.build_ip_request_resp(peer, key, owned=owned))
