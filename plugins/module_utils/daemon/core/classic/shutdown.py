# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clean shutdown: stop the services, send ``shutdone``, and wait until the peer has taken over.

``resource none info=shutdown`` → services stop → ``shutdone`` → the other node takes → addresses go → exit.
The C daemon drops its addresses before ``shutdone``; we keep them until the other node reports that its
takeover is complete (bounded), because it announces them, and a client that still asks us meanwhile gets an
answer. Without a live peer everything just stops. Source: Linux-HA heartbeat 3.0.6, clean shutdown, as measured.
"""

from __future__ import annotations

from typing import Callable

from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from ...protocol.message import Message
from ..ownership import State
from ..peers.membership import ACTIVE
from . import messages
from .state import ClassicState, PhaseInput

#: a start, a hand-over or a takeover in progress delays the shutdown at most this long
BUSY_NS = 10 * SECOND
#: the C daemon reacts within one keepalive; its scripts need some 100 ms for each address, one after the other
TAKE_NS = SECOND
ADDRESS_NS = 100 * MS
#: after ``shutdone`` we stay this long, to send it again if it was lost
LINGER_NS = 500 * MS
TIMER = "classic-departure"


class Shutdown:
    """Runs a clean shutdown. ``sends_reports``: use ``resource`` messages (auto_failback on or off)."""

    def __init__(self, protocol: ClassicState, *, sends_reports: bool) -> None:
        self._protocol = protocol
        self._context = protocol.context
        self._sends_reports = sends_reports
        self._requests: list[int] = []
        self._requested_ns: int | None = None
        self._releasing = False
        self._shutdone_ns: int | None = None
        self._peer_took_over = False
        self._has_exited = False

    @property
    def is_requested(self) -> bool:
        """Whether a shutdown is in progress."""
        return self._requested_ns is not None

    def add_request(self, request: int) -> None:
        """Start the shutdown, or add another command that waits for it."""
        self._requests.append(request)
        if self._requested_ns is None:
            self._requested_ns = self._context.now
            self._context.log(Level.NOTICE, "leaving")

    def on_message(self, message: Message) -> None:
        """Record the peer's report that its takeover is complete."""
        if self._shutdone_ns is not None and message.kind == "resource" and message.get("info") == "mach_down":
            self._peer_took_over = True

    def advance(self, is_busy: Callable[[], bool]) -> None:
        """Run the next shutdown step if it is due. ``is_busy()``: an operation should end first."""
        if self._requested_ns is None or self._has_exited:
            return
        if not self._releasing:
            if is_busy() and self._context.now < self._requested_ns + BUSY_NS:
                self._context.set_timer(TIMER, self._requested_ns + BUSY_NS)
                return
            self._give_up_groups()
        if self._shutdone_ns is None:
            self._send_shutdone_if_stopped()
        if self._shutdone_ns is not None:
            self._release_addresses_and_exit(self._shutdone_ns)

    # --- steps --------------------------------------------------------------------------------------------

    def _give_up_groups(self) -> None:
        context = self._context
        protocol = self._protocol
        self._releasing = True
        if self._sends_reports and context.status == ACTIVE:
            protocol.own_classes = protocol.own_classes.NONE
            context.send(*messages.build_resource(protocol.own_classes, stable=False, info="shutdown"))
        protocol.advance_phase(PhaseInput.LEAVE)
        protocol.drop_jobs()
        successor = self._find_successor()
        for key in context.table.list_present():
            if successor is None or not context.give(key, successor, "shutdown", peer=successor):
                context.release(key, "shutdown-alone")

    def _send_shutdone_if_stopped(self) -> None:
        states = {key: self._context.get_group(key) for key in self._context.table.list_present()}
        stuck = [key for key, group in states.items() if group.state is State.STUCK]
        waiting = [
            key
            for key, group in states.items()
            if group.state is not State.STUCK and not (group.state is State.GIVING and group.services_stopped)
        ]
        if waiting:
            return
        if stuck:  # a peer that trusts ``shutdone`` would start what still runs here
            self._answer_and_exit(stuck)
            return
        self._context.send(*messages.SHUTDONE)
        self._shutdone_ns = self._context.now

    def _release_addresses_and_exit(self, shutdone_ns: int) -> None:
        """Keep the addresses until the peer has them. ``shutdone_ns``: when the message ``shutdone`` was sent."""
        context = self._context
        remaining = context.table.list_present()
        if remaining:
            groups = [context.table.groups[key] for key in remaining if key in context.table.groups]
            take_ns = TAKE_NS + ADDRESS_NS * sum(len(group.addresses()) for group in groups)
            limit = shutdone_ns + context.configuration.settings.keepalive_ms * MS + take_ns
            if not self._peer_took_over and self._find_successor() is not None and context.now < limit:
                context.set_timer(TIMER, limit)
                return
            for key in remaining:
                to = context.get_group(key).to
                context.release(
                    key, "handed-over" if self._peer_took_over else "shutdown-unanswered", to=to, peer=to or "?"
                )
            return  # STOPPED follows
        exit_ns = shutdone_ns + (LINGER_NS if self._find_successor() is not None else 0)
        if context.now < exit_ns:
            context.set_timer(TIMER, exit_ns)
            return
        self._answer_and_exit([])

    def _answer_and_exit(self, stuck: list[str]) -> None:
        self._has_exited = True
        text = "failed to stop: " + ", ".join(stuck) if stuck else "everything is released"
        for request in self._requests:
            self._context.answer(request, not stuck, text)
        self._context.exit(stuck)

    def _find_successor(self) -> str | None:
        """Return a live, active peer that has not sent ``shutdone``, or None."""
        alive = self._context.membership.list_alive()
        return next((peer.name for peer in alive if peer.status == ACTIVE and not peer.has_left), None)
