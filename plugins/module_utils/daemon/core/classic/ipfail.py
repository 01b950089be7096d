# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""ipfail, built in: the node that reaches fewer ping nodes gives everything to the one that reaches more.

The peer may be this daemon, or the ipfail client of a C daemon.
Source: Linux-HA heartbeat 3.0.6, ipfail, as measured.
"""

from __future__ import annotations

import re
from typing import Callable

from ...protocol.clock import MS
from ...protocol.effects import Level
from ...protocol.message import Message
from ..context import Context
from . import messages
from .messages import Holding

TIMER = "classic-giveup"
_COUNT = re.compile("[0-9]{1,9}")


class Ipfail:
    """Compares ping counts with the peer. ``offer(classes, code)`` starts a hand-over or returns an error."""

    def __init__(self, context: Context, offer: Callable[[Holding, str], str]) -> None:
        self._context = context
        self._offer = offer
        self._pending: Holding | None = None

    def is_enabled(self) -> bool:
        """Return whether ha.cf enables ipfail."""
        return self._context.configuration.settings.ipfail

    def send_join(self) -> None:
        """Inform the peer that ipfail runs on this node."""
        if self.is_enabled():
            self._context.send(*messages.build_client_status("join", self._context.name, "signon"))

    def send_ping_count(self, peer: str | None) -> None:
        """Send the number of ping nodes that we reach to the peer."""
        if self.is_enabled() and peer is not None:
            self._context.send(*messages.build_num_ping_nodes(self._context.name, peer, self._count_pings_up()))

    def on_message(self, peer: str, message: Message) -> None:
        """Handle a message from the peer's ipfail, or a query about ours."""
        if message.kind == "query-cstatus":
            client = message.get("cn")
            online = self.is_enabled() and client == "ipfail"
            self._context.send(*messages.build_client_answer(peer, client, message.get("from_id"), online=online))
        elif not self.is_enabled():
            return
        elif message.kind == "hbapi-clstat":
            if message.get("from_id") == "ipfail" and message.get("st") == "join":
                self.send_ping_count(peer)
        elif message.kind == "num_ping_nodes":
            self._compare_ping_counts(peer, message.get("num_ping"))
        elif message.kind == "you_are_dead":
            self._schedule_handover(Holding.ALL)
        elif message.kind == "abort_giveup":
            self._cancel_handover()

    def on_timer(self) -> None:
        """Start the scheduled hand-over. Schedule it again if it is refused."""
        classes = self._pending
        self._pending = None
        if classes is None:
            return
        error = self._offer(classes, "failback" if classes is Holding.FOREIGN else "ping-better")
        if error:
            self._context.log(Level.INFO, "classic-standby-refused", why=error)
            self._schedule_handover(classes)

    def _compare_ping_counts(self, peer: str, text: str) -> None:
        if _COUNT.fullmatch(text) is None:
            return
        ours = self._count_pings_up()
        theirs = int(text)
        if ours > theirs:
            self._context.send(*messages.build_you_are_dead(peer))
        elif ours < theirs:
            self._schedule_handover(Holding.ALL)
        else:
            self._cancel_handover()
            self._context.send(*messages.build_abort_giveup(self._context.name, peer))

    def _schedule_handover(self, classes: Holding) -> None:
        self._pending = classes
        self._context.set_timer(TIMER, self._context.now + 2 * self._context.configuration.settings.keepalive_ms * MS)

    def _cancel_handover(self) -> None:
        self._pending = None
        self._context.cancel_timer(TIMER)

    def _count_pings_up(self) -> int:
        return self._context.membership.count_pings_up()
