# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns datagrams into events, and messages into datagrams. The daemon and the simulator share it.

``receive`` checks length, signature, fields, sender, generation and order. Each rejection is counted by its reason.
``send`` adds number, header fields and signature, and keeps the message for retransmission.

ACKs and retransmission requests carry the wall time of the last ``send`` or ``build_due_requests``.
"""

from __future__ import annotations

from collections import Counter, deque
from typing import Callable

from ..config.model import Configuration
from ..protocol.clock import MS, find_earliest
from ..protocol.effects import Level
from ..protocol.events import Event, ForeignDaemon, LinkAlive, MessageReceived, PingAnswered
from ..protocol.message import Message
from .codec import Framing, encode
from .envelope import Envelope, Identity, build_ping_message, parse_envelope, read_decimal_field, read_hex_field
from .errors import OTHER_KEY, Reason, WireError, describe_duplicate_name, describe_unanswered
from .inbox import Delivery, Inbox
from .keys import FIELD as NEW_KEY
from .keys import Keys
from .outbox import BACKLOG_WARNING, Outbox
from .peers import Peers
from .repeats import Repeats
from .replay_guard import MAX_AGE_S, NATIVE, Incarnation, ReplayGuard
from .results import Outcome, ReceiveResult, Rejection
from .sender import Sender
from .tokens import FIELD as TOKEN
from .tokens import compute_token, find_token_key, read_token
from .traffic import LOST, OK, RESULTS, Traffic

#: a repeated request within this of the last answer is not answered (ms less than max_rexmit_delay)
_SPACING_SLACK_MS = 10
#: the shortest wait before a missing message is asked for (ms)
_SHORTEST_WAIT_MS = 50
#: decoded datagrams that are cached: the same datagram arrives once on each link
_CACHE_SIZE = 4
#: Sequence numbers start below this limit (C programs may use 32 bits), and far apart for two runs.
_MAX_FIRST_SEQ = 1 << 30
_SEQ_MULTIPLIER = 0x9E3779B1
#: After this many silent keepalives, a new incarnation counts as a restart and not as a second machine.
_RESTART_KEEPALIVES = 4
_UNLOGGED_REASONS = frozenset({Reason.LOOPBACK, Reason.DUPLICATE, Reason.STALE_STATUS})


class Endpoint:
    """One node's end of the wire. ``choose(a, b)`` returns a random integer of [a, b], both included."""

    def __init__(self, identity: Identity, configuration: Configuration, choose: Callable[[int, int], int]) -> None:
        self.identity = identity
        self._choose = choose
        self._outbox = Outbox(identity.generation * _SEQ_MULTIPLIER % _MAX_FIRST_SEQ)
        self._replay_guard = ReplayGuard(identity.name)
        self._peers = Peers(identity, configuration.settings.nodes, lambda: choose(0, 9))
        self._keys = Keys(configuration.keyring)
        self._counters: Counter[str] = Counter()
        self.traffic = Traffic()
        self._statuses: dict[str, str] = {}
        self._tokens: dict[str, tuple[bytes, int]] = {}  # peer -> token and number of its newest status
        self._wall_s = 0
        self._warned_at = self._next_other_key = 0
        self._duplicate_name_until = 0  # until then, peers may be answering another machine with our name
        self._decoded: deque[tuple[bytes, Message, Envelope]] = deque(maxlen=_CACHE_SIZE)
        self._may_miss_messages = False
        self.reconfigure(configuration)

    def reconfigure(self, configuration: Configuration) -> None:
        """New keys, nodes, formats take effect at once; delivery state of peers that stay is kept."""
        for name in set(self._peers.inboxes) - set(configuration.settings.nodes):
            self._outbox.forget(name)
            self._replay_guard.forget(name)
        self._peers.configure(configuration.settings.nodes)
        self._statuses = {name: self._statuses.get(name, "init") for name in self._peers.inboxes}
        self._settings = configuration.settings
        self._keys.configure(configuration.keyring, self._list_key_reporters())
        self._decoded.clear()  # verify them again with the new keys
        self._repeats = Repeats()
        self._sender = Sender(self.identity, self._settings, self._keys, self._peers, self._outbox)
        self._interval_ns = configuration.settings.max_rexmit_delay_ms * MS

    def set_peer_status(self, peer: str, status: str) -> None:
        """Record that a peer is now init, up, active or dead. Unknown names are ignored."""
        if peer in self._statuses:
            self._statuses[peer] = status
            self._repeats.forget(peer)

    def counters(self) -> dict[str, int]:
        """Return the datagram counters: sent, received, resent, each reason of rejection, and others."""
        return {**self._counters, "unacknowledged": self._outbox.count_unacknowledged(self._list_live_peers())}

    def list_warnings(self, now_ns: int) -> list[str]:
        """Return warnings about peers that have another key, or that do not hear this node."""
        keys = [
            f"authkeys has another key on {name} than here, so the key from before is still in use. Make the file the "
            "same on all nodes, then run 'hbctl reload' on each"
            for name in self._keys.list_differing_peers(self._list_key_reporters())
        ]
        return keys + [
            f"{name} is heard, but does not hear this node: "
            f"allow the heartbeat port (UDP {self._get_port()}) from here to "
            f"{name} in every firewall, and see the log of {name} for what it refuses"
            for name in self._replay_guard.list_one_way_peers(now_ns, self._get_answer_timeout_ns())
            if self._statuses[name] != "dead"
        ]

    def _list_key_reporters(self) -> list[str]:
        return [name for name in self._list_live_peers() if self._keys.reports_key(name)]

    def _get_port(self) -> int:
        return next((medium.port for medium in self._settings.media), 694)

    # --- sending

    def send(self, message: Message, now_ns: int, wall_s: int, load: str) -> tuple[bytes, ...]:
        """Return the datagrams (one) that carry ``message`` to all media. Raises WireError when it can't travel at
        all.
        """
        self._wall_s = wall_s
        datagram = self._sender.encode_repeat(message, wall_s, load)
        if not datagram:
            if message.kind.startswith("NS_"):
                return (self._sender.encode_unnumbered(message, wall_s),)
            if message.kind == "status" and self._replay_guard.record_own_status(message):
                self._repeats.forget()
            if message.kind == "status" and message.has(NATIVE):
                self._keys.advance_rotation(self._list_key_reporters())
            datagram = self._sender.encode_numbered(message, wall_s, load)
        self._counters["sent"] += 1
        return (datagram,)

    def to_text_form(self, datagram: bytes) -> bytes:
        """Convert one of our datagrams to the text form for serial lines."""
        return encode(self._keys.decode(datagram).message, self._keys.signing, framing=Framing.TEXT)

    def build_ping_payload(self, name: str, wall_s: int) -> bytes:
        """Return the signed content of an ICMP echo request to ping node or group ``name``; sent with every own
        status.
        """
        kind = next((ping.kind for ping in self._settings.pings if ping.name == name), "ping")
        return self._sender.encode(build_ping_message(name, kind, wall_s))

    def build_due_requests(self, now_ns: int, wall_s: int) -> tuple[bytes, ...]:
        """Return the retransmission requests that must be sent now."""
        self._wall_s = wall_s
        datagrams: list[bytes] = []
        if self._may_miss_messages:
            for name, inbox in self._peers.inboxes.items():
                if self._statuses[name] not in ("up", "active"):
                    deadline = inbox.next_deadline()
                    if deadline is not None and deadline <= now_ns:
                        self._counters["abandoned"] += inbox.give_up_all()
                    continue
                for seq in inbox.take_due_requests(now_ns, self._interval_ns):
                    datagrams.append(self._sender.encode_unnumbered(_build_rexmit_request(name, seq), wall_s))
                    self._counters["asked-for"] += 1
        return tuple(datagrams)

    def next_deadline(self) -> int | None:
        """Return when the next retransmission request is due (ns), or None."""
        if not self._may_miss_messages:
            return None
        deadline = find_earliest(inbox.next_deadline() for inbox in self._peers.inboxes.values())
        self._may_miss_messages = deadline is not None
        return deadline

    # --- receiving

    def receive(self, datagram: bytes, link: str, now_ns: int) -> ReceiveResult:
        """Process a datagram that arrived on ``link``. Never raises."""
        self._counters["received"] += 1
        known, verdict = self._repeats.admit(datagram, now_ns)
        if known is None or not verdict:
            return self._receive_new(datagram, link, now_ns)
        self.traffic.count(known.peer, link, verdict)
        result = known.get_result(link, verdict)
        if verdict != OK:
            self._counters[Reason.DUPLICATE.value] += 1
        elif (seq := known.inbox.record_repeat()) is not None:
            ack = self._sender.encode_unnumbered(_build_ack(known.peer, seq), self._wall_s)
            return ReceiveResult(result.event, (ack,), sender=known.peer)
        return result

    def _receive_new(self, datagram: bytes, link: str, now_ns: int) -> ReceiveResult:
        peer: str | None = None
        outcome = Outcome()
        try:
            message, envelope = self._decode_cached(datagram)
            peer = envelope.src
            if envelope.kind == "NS_st":
                raise WireError(Reason.NOT_FOR_THIS_LINK, "a ping reply arrived on a link between nodes")
            self._admit_message(message, envelope, link, now_ns, outcome)
            if outcome.sender is not None and envelope.kind == "status" and envelope.seq is not None:
                self._record_newest_status(datagram, message, envelope, envelope.seq, outcome.event)
        except WireError as error:
            self._counters[error.reason.value] += 1
            known = peer if peer is not None and peer in self._peers.inboxes else ""
            self.traffic.count(known, link, RESULTS[error.reason])
            if error.reason in _UNLOGGED_REASONS:
                return ReceiveResult()
            if error.reason in OTHER_KEY and now_ns >= self._next_other_key:  # a flood must not keep the core busy
                self._next_other_key = now_ns + self._settings.keepalive_ms * MS // 2
                outcome.foreign_daemon = ForeignDaemon.OTHER_KEY
            return ReceiveResult(
                rejected=Rejection(error.reason, error.text, link, peer), foreign_daemon=outcome.foreign_daemon
            )
        return ReceiveResult(outcome.event, tuple(outcome.datagrams), None, tuple(outcome.logs), outcome.sender)

    def predict_tokens(self, peer: str, count: int) -> tuple[bytes, ...]:
        """Return the tokens of a peer's next statuses; empty for a peer that uses none."""
        last_token, seq = self._tokens.get(peer, (b"", 0))
        inbox = self._peers.inboxes.get(peer)
        if inbox is None or inbox.generation is None:
            return ()
        key = find_token_key(self._keys.list_accepted_keys(), last_token, peer, inbox.generation, seq)
        if key is None:
            return ()
        last = inbox.last_seq or seq
        return tuple(compute_token(key, peer, inbox.generation, last + step) for step in range(1, count + 1))

    def _record_newest_status(
        self, datagram: bytes, message: Message, envelope: Envelope, seq: int, event: Event | None
    ) -> None:
        peer = envelope.src
        token = message.field(TOKEN)
        self._tokens[peer] = read_token(datagram), seq
        key = token and find_token_key(self._keys.list_accepted_keys(), token.value, peer, envelope.generation, seq)
        self._keys.record_peer_key(peer, message.get(NEW_KEY), key)
        incarnation = self._replay_guard.get_current(peer)
        is_usual = key == self._keys.get_settled_key() and self._statuses[peer] != "dead" and not message.has("dest")
        if (
            is_usual
            and key
            and incarnation
            and self._replay_guard.hears_us(incarnation)
            and isinstance(event, MessageReceived)
        ):
            self._repeats.remember(datagram, event, key, self._peers.inboxes[peer], incarnation)

    def _decode_cached(self, datagram: bytes) -> tuple[Message, Envelope]:
        """Verify and decode a datagram, or take it from the cache. Raises WireError."""
        for cached, message, envelope in self._decoded:
            if cached == datagram:
                return message, envelope
        message = self._keys.decode(datagram).message.without(("auth",))
        envelope = parse_envelope(message)
        self._decoded.append((datagram, message, envelope))
        return message, envelope

    def receive_ping(self, payload: bytes, link: str) -> ReceiveResult:
        """Process the payload of an ICMP echo reply to one of our requests. Never raises."""
        try:
            message = self._keys.decode(payload).message
            name = message.get("src")
            if message.kind != "NS_st" or all(ping.name != name for ping in self._settings.pings):
                raise WireError(Reason.NOT_FOR_THIS_LINK, "an echo reply from an unknown ping node")
        except WireError as error:
            self._counters[error.reason.value] += 1
            return ReceiveResult(rejected=Rejection(error.reason, error.text, link))
        return ReceiveResult(PingAnswered(name))

    def _admit_message(self, message: Message, envelope: Envelope, link: str, now_ns: int, outcome: Outcome) -> None:
        """Check sender, incarnation and sequence number of an authentic message, and fill ``outcome``. Raises
        WireError.
        """
        if self._peers.uses_our_name(envelope) and abs(self._wall_s - envelope.ts) <= MAX_AGE_S:
            self._duplicate_name_until = now_ns + self._get_answer_timeout_ns()
            older = (envelope.generation, envelope.srcuuid) < (self.identity.generation, self.identity.uuid)
            outcome.foreign_daemon = ForeignDaemon.OLDER_CLONE if older else ForeignDaemon.YOUNGER_CLONE
        inbox = self._peers.get_sender_inbox(envelope)
        peer = envelope.src
        if envelope.seq is not None or envelope.generation != inbox.generation:
            self._repeats.forget(peer)
        incarnation = self._replay_guard.track_incarnation(envelope, self._outbox.highest, now_ns)
        if envelope.seq is None:
            if envelope.kind == "NS_ackmsg" and envelope.is_for_node(self.identity):
                age_s = self._wall_s - envelope.ts
                incarnation.acknowledge(read_hex_field(message, "ackseq"), self._outbox.highest, age_s)
            refused = inbox.check_generation(envelope)
            if refused is not None:  # not an error: the peer's next status starts its incarnation
                self._counters[refused.value] += 1
                self.traffic.count(peer, link, RESULTS[refused])
                return
            outcome.event = LinkAlive(peer, link)
            if envelope.dest in (None, self.identity.name):
                self._handle_control_message(message, envelope, inbox, now_ns, outcome)
            self.traffic.count(peer, link, OK)
            return
        if envelope.kind == "status":
            self._replay_guard.read_peer_status(incarnation, message, now_ns)
        if self._must_wait_for_silence(peer, incarnation, now_ns):
            self._counters[Reason.UNKNOWN_INCARNATION.value] += 1
            self.traffic.count(peer, link, RESULTS[Reason.UNKNOWN_INCARNATION])
            return
        is_reinstalled = inbox.is_outdated(envelope.generation)
        self._check_replay(envelope, incarnation, inbox, now_ns)
        dead = self._statuses[peer] == "dead"
        delivery = inbox.record_message(
            envelope,
            envelope.seq,
            dead=dead,
            now_ns=now_ns,
            delay_ns=self._draw_request_delay_ns,
            proven=incarnation.has_answered(),
        )
        if delivery.refused is Reason.REPLAY:
            raise WireError(delivery.refused, f"a message that {peer} sent long ago arrived again: this is a replay")
        if delivery.refused is Reason.UNKNOWN_INCARNATION:
            raise WireError(delivery.refused, f"{peer} has restarted and has not sent its status yet")
        if delivery.restarted:
            self._replay_guard.forget_other_incarnations(envelope)
        if is_reinstalled:
            self._peers.record_uuid(envelope)
            outcome.log(Level.WARNING, "wire-reborn", peer=peer, generation=envelope.generation)
        if envelope.seq == inbox.last_seq:
            outcome.sender = peer
        outcome.event = LinkAlive(peer, link)
        self._record_delivery(peer, delivery, envelope.seq, outcome)
        if delivery.refused is not None:
            self._counters[delivery.refused.value] += 1
            self.traffic.count(peer, link, RESULTS[delivery.refused])
            return
        self.traffic.count(peer, link, OK)
        if envelope.seq == inbox.last_seq:
            self._replay_guard.set_current(peer, incarnation, now_ns)
        if self._peers.record_uuid(envelope):
            outcome.log(Level.WARNING, "wire-uuid-changed", peer=peer)
        for_us = envelope.is_for_node(self.identity)
        outcome.event = MessageReceived(peer, message, link, delivery.restarted, delivery.after_partition, for_us)

    def _must_wait_for_silence(self, peer: str, incarnation: Incarnation, now_ns: int) -> bool:
        """Return whether a new incarnation of a peer must wait until the current one is silent.

        Raises WireError if both keep sending: then two machines have the same name.
        """
        current = self._replay_guard.get_current(peer)
        if current is None or current is incarnation or not current.native or self._statuses[peer] == "dead":
            return False
        settings = self._settings
        timeout_ns = min(_RESTART_KEEPALIVES * settings.keepalive_ms, settings.deadtime_ms // 2) * MS
        if incarnation.runs_beside(current, timeout_ns):
            raise WireError(Reason.NAME_IN_USE, describe_duplicate_name(peer))
        return not current.is_silent(now_ns, timeout_ns)

    def _check_replay(self, envelope: Envelope, incarnation: Incarnation, inbox: Inbox, now_ns: int) -> None:
        """Raise WireError if the message may be a replayed recording."""
        peer = envelope.src
        if inbox.is_outdated(envelope.generation):
            if not incarnation.has_answered():
                text = (
                    f"{peer} was reinstalled while its clock was behind, or this is a recording. It is accepted as "
                    f"soon as it answers this node. If it does not: allow the heartbeat port on {peer}"
                )
                raise WireError(Reason.REPLAY, text)
            return
        age_s = self._wall_s - envelope.ts if self._wall_s else 0
        if now_ns >= self._duplicate_name_until and (
            not incarnation.is_credible(age_s, now_ns, self._get_answer_timeout_ns())
            or self._replay_guard.is_withheld(incarnation, age_s, is_dead=self._statuses[peer] == "dead")
        ):
            raise WireError(Reason.UNANSWERED, describe_unanswered(peer, age_s))

    def _get_answer_timeout_ns(self) -> int:
        """Return how long a peer may take to show that it hears this node."""
        return (self._settings.deadtime_ms + 20 * self._settings.keepalive_ms) * MS

    def _record_delivery(self, peer: str, delivery: Delivery, seq: int, outcome: Outcome) -> None:
        """Count and log lost messages, and send an acknowledgement if one is due."""
        if delivery.restarted:
            self._outbox.reset_peer(peer)
        if delivery.lost:
            self._may_miss_messages = True
            self._counters["lost"] += delivery.lost
            self.traffic.count(peer, "", LOST, delivery.lost)
            outcome.log(Level.NOTICE, "wire-lost", peer=peer, count=delivery.lost, seq=seq)
        if delivery.given_up:
            self._counters["given-up"] += delivery.given_up
            outcome.log(Level.WARNING, "wire-given-up", peer=peer, count=delivery.given_up, seq=seq)
        if delivery.complete:
            outcome.log(Level.INFO, "wire-complete", peer=peer)
        if delivery.ack is not None:
            self._queue_reply(_build_ack(peer, delivery.ack), outcome)

    # --- acknowledgements and retransmissions

    def _handle_control_message(
        self, message: Message, envelope: Envelope, inbox: Inbox, now_ns: int, outcome: Outcome
    ) -> None:
        peer = envelope.src
        if envelope.kind == "NS_ackmsg":
            if not self._outbox.acknowledge(peer, read_hex_field(message, "ackseq"), self._list_live_peers()):
                raise WireError(Reason.ACK_BEYOND, f"{peer} acknowledges a message that was never sent")
            self._warn_of_backlog(outcome)
        elif envelope.kind == "NS_rexmit":
            self._resend(
                peer, read_decimal_field(message, "firstseq"), read_decimal_field(message, "lastseq"), now_ns, outcome
            )
        elif envelope.kind == "NS_nak_rexmit" and inbox.give_up_message(read_hex_field(message, "firstseq")):
            self._counters["irretrievable"] += 1
            outcome.log(Level.ERROR, "wire-irretrievable", peer=peer, seq=read_hex_field(message, "firstseq"))

    def _resend(self, peer: str, first: int, last: int, now_ns: int, outcome: Outcome) -> None:
        spacing_ns = max(0, self._interval_ns - _SPACING_SLACK_MS * MS)
        resend = self._outbox.resend(peer, first, last, now_ns, spacing_ns)
        self._counters["resent"] += len(resend.messages)
        outcome.datagrams += [self._sender.encode(with_header) for with_header in resend.messages]
        for seq, why in resend.nak:
            nak = Message.of(("t", "NS_nak_rexmit"), ("firstseq", f"{seq:x}"), ("dest", peer), ("info", why))
            self._queue_reply(nak, outcome)
        if resend.beyond:
            self._counters[Reason.REXMIT_BEYOND.value] += 1
            outcome.log(Level.WARNING, "wire-rexmit-beyond", peer=peer, first=first, last=last)

    def _warn_of_backlog(self, outcome: Outcome) -> None:
        """Warn once per hundred messages while a peer does not acknowledge them."""
        waiting = self._outbox.count_unacknowledged(self._list_live_peers())
        if waiting < BACKLOG_WARNING:
            self._warned_at = 0
        elif waiting >= self._warned_at + 100:
            self._warned_at = waiting
            outcome.log(Level.WARNING, "wire-history-filling", count=waiting)

    def _draw_request_delay_ns(self) -> int:
        longest = self._settings.max_rexmit_delay_ms
        return self._choose(_SHORTEST_WAIT_MS if longest >= 2 * _SHORTEST_WAIT_MS else 0, longest) * MS

    # --- encoding

    def _list_live_peers(self) -> list[str]:
        return [name for name, status in self._statuses.items() if status != "dead"]

    def _queue_reply(self, message: Message, outcome: Outcome) -> None:
        if self._wall_s:  # the wall time is unknown until our first message
            outcome.datagrams.append(self._sender.encode_unnumbered(message, self._wall_s))


def _build_ack(peer: str, seq: int) -> Message:
    return Message.of(("t", "NS_ackmsg"), ("dest", peer), ("ackseq", f"{seq:x}"))


def _build_rexmit_request(peer: str, seq: int) -> Message:
    number = str(seq)  # decimal, unlike every other sequence number on the wire
    return Message.of(("t", "NS_rexmit"), ("dest", peer), ("firstseq", number), ("lastseq", number))
