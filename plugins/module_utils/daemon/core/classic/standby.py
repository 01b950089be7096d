# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The hand-over protocol (hb_standby, failback, hb_takeover, ipfail) between two nodes, both sides.

One difference, which the other side cannot notice in the messages: where the C daemon takes its addresses
down before it sends ``done``, we stop services, send ``done``, and drop the addresses when the peer reports
that it has announced them. Source: Linux-HA heartbeat 3.0.6, standby protocol, as measured.
"""

from __future__ import annotations

import enum
from typing import Callable

from ...protocol.clock import SECOND
from ...protocol.effects import Level
from ...protocol.message import Message
from ..ownership import State
from . import messages
from .messages import Holding, parse_holding
from .state import ClassicState


class HandoverState(enum.Enum):
    """Where this node is in a hand-over: A gives classes up, B gets them.

    A: ``ask me`` → B: ``ask other`` → A stops services, ``ask done`` → B takes, ``ask done``. The states that the C
    daemon calls ME, OTHER and DONE are split here where they mean two things."""

    IDLE = "not"
    OFFERED = "offered"  # A: asked, no answer yet
    GIVING = "giving"  # A: services are stopping
    GIVEN = "given"  # A: the other node is taking
    ACCEPTED = "accepted"  # B: waits for the other node to let go
    TAKING = "taking"  # B: groups are coming up


class HandoverInput(enum.Enum):
    """The inputs of the hand-over state machine."""

    WE_OFFER = "we-offer"
    PEER_OFFERS = "peer-offers"
    PEER_ACCEPTS = "peer-accepts"
    WE_ARE_DONE = "we-are-done"
    PEER_IS_DONE = "peer-is-done"
    CANCEL = "cancel"


_S = HandoverState
_I = HandoverInput

TABLE: dict[tuple[HandoverState, HandoverInput], tuple[HandoverState, str]] = {
    (_S.IDLE, _I.WE_OFFER): (_S.OFFERED, "operator, failback or a lost ping node"),
    (_S.IDLE, _I.PEER_OFFERS): (_S.ACCEPTED, "we can take it"),
    (_S.OFFERED, _I.PEER_ACCEPTS): (_S.GIVING, "stop services, keep addresses"),
    (_S.OFFERED, _I.CANCEL): (_S.IDLE, "no answer, or the other node died"),
    (_S.GIVING, _I.WE_ARE_DONE): (_S.GIVEN, "nothing of it runs here any more"),
    (_S.GIVING, _I.CANCEL): (_S.IDLE, "failed to stop, or the other node died"),
    (_S.GIVEN, _I.PEER_IS_DONE): (_S.IDLE, "the other node has it"),
    (_S.GIVEN, _I.CANCEL): (_S.IDLE, "the other node died or is silent"),
    (_S.ACCEPTED, _I.PEER_IS_DONE): (_S.TAKING, "it is free"),
    (_S.ACCEPTED, _I.CANCEL): (_S.IDLE, "the other node died or cancelled"),
    (_S.TAKING, _I.WE_ARE_DONE): (_S.IDLE, "we have it"),
    (_S.TAKING, _I.CANCEL): (_S.IDLE, "the other node died: what is coming up stays"),
}


#: an offer that is not accepted is cancelled after this time
ANSWER_NS = 10 * SECOND
#: the other node has this long to stop, or to start, its groups; a C daemon's scripts take seconds, not minutes
WORK_NS = 120 * SECOND
TIMER = "classic-standby"


class Standby:
    """Runs a hand-over. ``report(stable)`` sends our ``resource`` message; ``on_finished(ok, text)`` ends each one."""

    def __init__(
        self, protocol: ClassicState, report: Callable[..., None], on_finished: Callable[[bool, str], None]
    ) -> None:
        self._protocol = protocol
        self._context = protocol.context
        self._report = report
        self._on_finished = on_finished
        self.state = HandoverState.IDLE
        self._classes = Holding.NONE  # from our own point of view
        self._code = "standby"
        self._peer = ""

    # --- inputs -------------------------------------------------------------------------------------------

    def check_can_start(self) -> str:
        """Return why no hand-over can start now, or an empty string if one can."""
        if self.state is not HandoverState.IDLE:
            return "another hand-over is under way"
        if self._protocol.find_peer() is None:
            return "no other node is alive"
        if not self._protocol.is_peer_stable:
            return "the other node is in transition"
        if not self._protocol.is_stable() or self._protocol.takeover_running or not self._protocol.is_idle():
            return "this node is in transition"
        return ""

    def offer(self, classes: Holding, code: str) -> str:
        """Offer these classes to the peer. Return an error message or an empty string. ``code``: the reason to log."""
        error = self.check_can_start()
        peer = self._protocol.find_peer()
        if error or peer is None:
            return error
        self._start_handover(HandoverInput.WE_OFFER, classes, peer, ANSWER_NS)
        self._code = code
        self._context.send(*messages.build_ask_resources(classes, "me"))
        return ""

    def on_message(self, peer: str, message: Message) -> None:
        """Handle an ``ask_resources`` message."""
        info = message.get("info")
        classes = parse_holding(message.get("rsc_hold"))
        if classes is None:
            return
        trigger = {
            "me": HandoverInput.PEER_OFFERS,
            "other": HandoverInput.PEER_ACCEPTS,
            "done": HandoverInput.PEER_IS_DONE,
        }.get(info)
        is_expected = trigger is not None and (self.state, trigger) in TABLE
        if not is_expected or (trigger is HandoverInput.PEER_OFFERS and self.check_can_start()):
            self._context.log(Level.INFO, "classic-standby-ignored", peer=peer, info=info, why=self.check_can_start())
            if self.state is HandoverState.IDLE and trigger is HandoverInput.PEER_ACCEPTS:
                self._protocol.is_peer_stable = False  # our next query ends the peer's wait
        elif trigger is HandoverInput.PEER_OFFERS:
            self._accept_offer(peer, classes)
        elif trigger is HandoverInput.PEER_ACCEPTS:
            self._start_giving()
        elif self.state is HandoverState.ACCEPTED:
            self._start_taking()
        else:
            self._finish_giving()

    def cancel(self, text: str) -> None:
        """Cancel the hand-over, and take back the classes that were being given away."""
        if self.state is HandoverState.IDLE:
            return
        if self.state in (HandoverState.GIVING, HandoverState.GIVEN):
            self._protocol.take(self._classes, "target-gone", self._peer)
        self._end_handover(HandoverInput.CANCEL, ok=False, text=text)

    def on_timeout(self) -> None:
        """End a hand-over in which the peer has not answered in time."""
        protocol = self._protocol
        if (
            self.state is HandoverState.GIVEN
            and protocol.peer_classes is not None
            and self._classes.to_peer_view() in protocol.peer_classes
        ):
            self._finish_giving()  # the peer holds the groups; only its ``done`` is missing
            return
        self._context.log(Level.WARNING, "classic-no-answer", peer=self._peer, side=self.state.value)
        self.cancel(f"{self._peer} does not answer")

    # --- A: giving ----------------------------------------------------------------------------------------

    def _start_giving(self) -> None:
        protocol = self._protocol
        context = self._context
        self._apply_transition(HandoverInput.PEER_ACCEPTS, WORK_NS)
        protocol.release(self._classes, self._code, self._peer)
        self._report(False, "standby")
        for key in protocol.list_keys(self._classes):
            if context.get_group(key).state is State.HELD:
                context.give(key, self._peer, self._code, peer=self._peer, ours="?", theirs="?")
        protocol.defer_job(self._have_services_stopped, self._on_services_stopped)

    def _have_services_stopped(self) -> bool:
        groups = [self._context.get_group(key) for key in self._protocol.list_keys(self._classes)]
        busy = (State.TAKING, State.HELD, State.RELEASING)
        waiting = any(
            group.state in busy or (group.state is State.GIVING and not group.services_stopped) for group in groups
        )
        return self.state is not HandoverState.GIVING or not waiting

    def _on_services_stopped(self) -> None:
        if self.state is not HandoverState.GIVING:
            return
        stuck = [
            key for key in self._protocol.list_keys(self._classes) if self._context.get_group(key).state is State.STUCK
        ]
        if stuck:  # without our ``done``, the peer does not start what still runs here
            self.cancel("failed to stop: " + ", ".join(stuck))
            self._report(True)
            return
        self._apply_transition(HandoverInput.WE_ARE_DONE, WORK_NS)
        self._context.send(*messages.build_ask_resources(self._classes, "done"))

    def _finish_giving(self) -> None:
        for key in self._protocol.list_keys(self._classes):
            self._context.release(key, "handed-over", to=self._peer, peer=self._peer)
        self._end_handover(HandoverInput.PEER_IS_DONE, ok=True, text=f"moved to {self._peer}")
        self._report(True)

    # --- B: taking ----------------------------------------------------------------------------------------

    def _accept_offer(self, peer: str, classes: Holding) -> None:
        """Agree to take the groups that a peer offers. ``other`` is Linux-HA's word for this answer."""
        self._start_handover(HandoverInput.PEER_OFFERS, classes.to_peer_view(), peer, WORK_NS)
        self._context.send(*messages.build_ask_resources(classes, "other"))

    def _start_taking(self) -> None:
        self._apply_transition(HandoverInput.PEER_IS_DONE, WORK_NS)
        self._protocol.take(self._classes, "handed", self._peer)
        self._protocol.defer_job(
            lambda: self.state is not HandoverState.TAKING or self._protocol.is_start_finished(self._classes),
            self._finish_taking,
        )

    def _finish_taking(self) -> None:
        if self.state is not HandoverState.TAKING:
            return
        self._context.send(*messages.build_ask_resources(self._classes.to_peer_view(), "done"))
        self._end_handover(HandoverInput.WE_ARE_DONE, ok=True, text="held here")
        self._report(True)

    # --- state machine ------------------------------------------------------------------------------------

    def _start_handover(self, trigger: HandoverInput, classes: Holding, peer: str, limit_ns: int) -> None:
        self._classes = classes
        self._peer = peer
        self._apply_transition(trigger, limit_ns)
        self._protocol.is_peer_stable = False

    def _apply_transition(self, trigger: HandoverInput, limit_ns: int) -> None:
        self.state, why = TABLE[self.state, trigger]
        self._context.log(Level.INFO, "classic-standby", side=self.state.value, peer=self._peer, why=why)
        self._context.set_timer(TIMER, self._context.now + limit_ns)

    def _end_handover(self, trigger: HandoverInput, *, ok: bool, text: str) -> None:
        self._apply_transition(trigger, 0)
        self._context.cancel_timer(TIMER)
        self._on_finished(ok, text)
