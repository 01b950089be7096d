# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The start-up sequence from ``up`` to ``active``.

First, every peer and ping node must be heard or declared dead. Then a classic peer is asked for its node list,
because the C daemon expects that. The content of the answer is not used. Unlike in Linux-HA, the wait has a timeout.
Source: Linux-HA heartbeat 3.0.6, start-up sequence, as measured.
"""

from __future__ import annotations

from ..protocol.clock import MS, SECOND
from ..protocol.effects import Level
from .classic.messages import build_reqnodes
from .context import Context
from .dialect import PeerDialect
from .peers.membership import UP

#: reqnodes is repeated each keepalive, at least each second, while it is not answered.
REQNODES_NS = SECOND


class StartUp:
    """Decides when the node becomes active."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._next_request: int | None = None
        self._asking_since: int | None = None
        self._answered = False

    def next_deadline(self) -> int | None:
        """Return when the next ``reqnodes`` is due (ns)."""
        return self._next_request

    def on_node_list(self) -> None:
        """Record that ``repnodes`` has arrived."""
        self._answered = True

    def advance(self, *, leaving: bool) -> bool:
        """Request the node list if needed. Return True when the node may become active."""
        context = self._context
        if leaving or context.status != UP or not context.membership.is_complete():
            self._next_request = None  # a cancelled request must not leave a deadline behind
            return False
        classic = [peer.name for peer in context.membership.list_alive() if peer.dialect is PeerDialect.CLASSIC]
        if classic and not self._answered and not self._request_node_list(classic[0]):
            return False
        self._next_request = None
        return True

    def _request_node_list(self, peer: str) -> bool:
        """Send ``reqnodes`` if it is due. Return True if the peer has not answered within initdead."""
        context = self._context
        if self._asking_since is None:
            self._asking_since = context.now
        if context.now >= self._asking_since + context.configuration.settings.initdead_ms * MS:
            context.log(Level.WARNING, "nodelist-unanswered", peer=peer)
            return True
        if self._next_request is None or context.now >= self._next_request:
            context.send(*build_reqnodes(peer))
            self._next_request = context.now + min(REQNODES_NS, context.configuration.settings.keepalive_ms * MS)
        return False
