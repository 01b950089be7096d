# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pipeline between datagrams and events, pure: the daemon and the simulator run the same one.

``receive`` goes length, digest, fields, sender, generation and order, content; ``send`` goes numbering,
control fields, history, digest. Everything that is refused is counted by its reason.
Time stamps on answers (ACKs, retransmission requests) follow the wall clock of the last ``send`` or
``due``: they inform people and are never decided by.
"""

from __future__ import annotations

from collections import Counter, deque
from dataclasses import dataclass, field
from typing import Callable

from ..config.model import Configuration
from ..protocol.clock import MS
from ..protocol.effects import Level, Log
from ..protocol.events import Event, Heard, LinkAlive, Outsider, PingAnswered
from ..protocol.message import Message
from .codec import Framing, encode
from .compression import Compression
from .envelope import Envelope, Identity, Sealing, decimal_number, hex_number, open_envelope, ping_message, seal
from .errors import OTHER_KEY, Reason, WireError, two_machines
from .inbox import Inbox, Taken
from .keys import FIELD as NEW_KEY
from .keys import Keys
from .outbox import FILLING, Outbox
from .peers import Roster
from .replay_guard import NATIVE, OLD_S, Hearing, Life
from .tokens import FIELD as TOKEN
from .tokens import key_of, read, token, with_token
from .traffic import LOST, OK, RESULTS, Traffic

#: a repeated request within this of the last answer is not answered (ms less than max_rexmit_delay)
_SPACING_SLACK_MS = 10
#: the shortest wait before a missing message is asked for (ms)
_SHORTEST_WAIT_MS = 50
#: datagrams remembered together with what is in them: each comes once per link, and the copies follow each other
_REMEMBERED = 4
#: the numbers of a run begin somewhere up to here (C programs may use 32 bits), those of two runs far from each other
_FIRST, _FAR_APART = 1 << 30, 0x9E3779B1
#: so many tokens of a peer are told in advance
_FORETOLD = 32
#: keepalives of silence after which another run of a daemon may be the same machine, started anew
_PAUSE = 4
_QUIET = frozenset({Reason.LOOPBACK, Reason.DUPLICATE, Reason.STALE_STATUS})


@dataclass(frozen=True)
class Reject:
    """A datagram that changed nothing. ``peer`` is the name it claims, where that could be read."""

    reason: Reason
    text: str
    link: str
    peer: str | None = None


@dataclass(frozen=True)
class Reception:
    """What came of one datagram: an event for the node, answers for all media, and what is worth a log line."""

    event: Event | None = None
    datagrams: tuple[bytes, ...] = ()
    rejected: Reject | None = None
    logs: tuple[Log, ...] = ()
    #: the peer whose newest message this was, whichever link brought it
    speaker: str | None = None
    #: what a refused datagram shows all the same
    outsider: Outsider | None = None


@dataclass
class _Outcome:
    event: Event | None = None
    datagrams: list[bytes] = field(default_factory=list)
    logs: list[Log] = field(default_factory=list)
    speaker: str | None = None
    outsider: Outsider | None = None

    def log(self, level: Level, code: str, **facts: object) -> None:
        self.logs.append(Log(level, code, {name: str(value) for name, value in facts.items()}))


class Station:
    """One node's end of the wire. ``choose(a, b)`` returns a random integer of [a, b], both included."""

    def __init__(self, identity: Identity, configuration: Configuration, choose: Callable[[int, int], int]) -> None:
        self.identity = identity
        self._choose = choose
        self._outbox = Outbox(identity.generation * _FAR_APART % _FIRST)
        self._hearing = Hearing(identity.name)
        self._roster = Roster(identity, configuration.settings.nodes, lambda: choose(0, 9))
        self._keys = Keys(configuration.keyring)
        self._counters: Counter[str] = Counter()
        self.traffic = Traffic()
        self._statuses: dict[str, str] = {}
        self._tokens: dict[str, tuple[bytes, int]] = {}  # peer -> token and number of its newest status
        self._wall_s = 0
        self._warned_at = self._next_other_key = 0
        self._shared_until = 0  # another machine has our name: peers may answer that one, and live all the same
        self._opened: deque[tuple[bytes, Message, Envelope]] = deque(maxlen=_REMEMBERED)
        self.reconfigure(configuration)

    def reconfigure(self, configuration: Configuration) -> None:
        """New keys, nodes, formats take effect at once; delivery state of peers that stay is kept."""
        for name in set(self._roster.inboxes) - set(configuration.settings.nodes):
            self._outbox.forget(name)
            self._hearing.forget(name)
        self._roster.configure(configuration.settings.nodes)
        self._statuses = {name: self._statuses.get(name, "init") for name in self._roster.inboxes}
        self._settings = configuration.settings
        self._keys.configure(configuration.keyring, self._telling())
        self._opened.clear()  # what a former key signed is to be verified anew
        self._compression = Compression.of(configuration.settings)
        self._interval_ns = configuration.settings.max_rexmit_delay_ms * MS

    def peer_status(self, peer: str, status: str) -> None:
        """Membership holds this peer init, up, active or dead from now on. Other names are of no interest here."""
        if peer in self._statuses:
            self._statuses[peer] = status

    def counters(self) -> dict[str, int]:
        """How often what happened: reasons of refusal, sent, received, resent, asked-for, acknowledged …"""
        return {**self._counters, "unacknowledged": self._outbox.unacknowledged(self._live())}

    def troubles(self, now_ns: int) -> list[str]:
        """What an operator should know about peers that we hear, as sentences."""
        keys = [
            f"authkeys has another key on {name} than here, so the key from before is still in use. Make the file the "
            "same on all nodes, then run 'hbctl reload' on each"
            for name in self._keys.differing(self._telling())
        ]
        return keys + [
            f"{name} is heard, but does not hear this node: allow the heartbeat port (UDP {self._port()}) from here to "
            f"{name} in every firewall, and see the log of {name} for what it refuses"
            for name in self._hearing.deaf(now_ns, self._long_ns())
            if self._statuses[name] != "dead"
        ]

    def _telling(self) -> list[str]:
        return [name for name in self._live() if self._keys.tells(name)]

    def _port(self) -> int:
        return next((medium.port for medium in self._settings.media), 694)

    # --- outwards -----------------------------------------------------------------------------------------

    def send(self, message: Message, now_ns: int, wall_s: int, load: str) -> tuple[bytes, ...]:
        """The datagrams (one) that carry ``message`` to all media. Raises WireError when it can't travel at all."""
        self._wall_s = wall_s
        if message.kind.startswith("NS_"):
            return (self._control(message),)
        seq = self._outbox.number()
        if message.kind == "status":
            self._hearing.said(message)
            if message.has(NATIVE):
                self._keys.settle(self._telling())
                new_key = self._keys.announcement()
                message = message.plus((NEW_KEY, new_key)) if new_key else message
                signing = self._keys.signing.signing_key()
                message = with_token(message, signing, self.identity.name, self.identity.generation, seq)
        sealed = self._seal(message, seq, wall_s, load)
        datagram = self._encode(sealed)
        self._outbox.keep(seq, sealed)
        self._counters["sent"] += 1
        return (datagram,)

    def as_text(self, datagram: bytes) -> bytes:
        """What one of our datagrams says, in the form that goes through serial lines."""
        return encode(self._keys.decode(datagram).message, self._keys.signing, framing=Framing.TEXT)

    def ping_payload(self, name: str, wall_s: int) -> bytes:
        """The signed content of an ICMP echo request to ping node or group ``name``; sent with every own status."""
        kind = next((ping.kind for ping in self._settings.pings if ping.name == name), "ping")
        return self._encode(ping_message(name, kind, wall_s))

    def due(self, now_ns: int, wall_s: int) -> tuple[bytes, ...]:
        """Retransmission requests whose time has come."""
        self._wall_s = wall_s
        datagrams: list[bytes] = []
        for name, inbox in self._roster.inboxes.items():
            if self._statuses[name] not in ("up", "active"):
                deadline = inbox.next_deadline()
                if deadline is not None and deadline <= now_ns:
                    self._counters["abandoned"] += inbox.abandon()
                continue
            for seq in inbox.due(now_ns, self._interval_ns):
                datagrams.append(self._control(_rexmit(name, seq)))
                self._counters["asked-for"] += 1
        return tuple(datagrams)

    def next_deadline(self) -> int | None:
        """When ``due`` has something to do (ns), or None."""
        deadlines = [inbox.next_deadline() for inbox in self._roster.inboxes.values()]
        return min((deadline for deadline in deadlines if deadline is not None), default=None)

    # --- inwards ------------------------------------------------------------------------------------------

    def receive(self, datagram: bytes, link: str, now_ns: int) -> Reception:
        """One datagram that arrived through ``link``. Never raises."""
        self._counters["received"] += 1
        peer: str | None = None
        outcome = _Outcome()
        try:
            message, envelope = self._open(datagram)
            peer = envelope.src
            if envelope.kind == "NS_st":
                raise WireError(Reason.NOT_FOR_THIS_LINK, "a ping reply on an ordinary link")
            self._admit(message, envelope, link, now_ns, outcome)
            if outcome.speaker is not None and envelope.kind == "status" and envelope.seq is not None:
                self._tokens[envelope.src] = read(datagram), envelope.seq
                told = message.field(TOKEN)
                seen = told.value if told is not None else b""
                used = key_of(self._keys.known(), seen, envelope.src, envelope.generation, envelope.seq)
                self._keys.heard(envelope.src, message.get(NEW_KEY), used)
        except WireError as error:
            self._counters[error.reason.value] += 1
            known = peer if peer is not None and peer in self._roster.inboxes else ""
            self.traffic.count(known, link, RESULTS[error.reason])
            if error.reason in _QUIET:
                return Reception()
            if error.reason in OTHER_KEY and now_ns >= self._next_other_key:  # a flood must not keep the core busy
                self._next_other_key = now_ns + self._settings.keepalive_ms * MS // 2
                outcome.outsider = Outsider.OTHER_KEY
            return Reception(rejected=Reject(error.reason, error.text, link, peer), outsider=outcome.outsider)
        return Reception(outcome.event, tuple(outcome.datagrams), None, tuple(outcome.logs), outcome.speaker)

    def foretell(self, peer: str) -> tuple[bytes, ...]:
        """The tokens of a peer's next statuses; empty for a peer that uses none."""
        seen, seq = self._tokens.get(peer, (b"", 0))
        inbox = self._roster.inboxes.get(peer)
        if inbox is None or inbox.generation is None:
            return ()
        key = key_of(self._keys.known(), seen, peer, inbox.generation, seq)
        if key is None:
            return ()
        last = inbox.last_seq or seq
        return tuple(token(key, peer, inbox.generation, last + step) for step in range(1, _FORETOLD + 1))

    def _open(self, datagram: bytes) -> tuple[Message, Envelope]:
        """What is in a datagram, verified; raises WireError. Its copy from the next link costs a comparison."""
        for seen, message, envelope in self._opened:
            if seen == datagram:
                return message, envelope
        message = self._keys.decode(datagram).message.without(("auth",))
        envelope = open_envelope(message)
        self._opened.append((datagram, message, envelope))
        return message, envelope

    def receive_ping(self, payload: bytes, link: str) -> Reception:
        """The content of an ICMP echo reply; the host has already checked that the echo is ours. Never raises."""
        try:
            message = self._keys.decode(payload).message
            name = message.get("src")
            if message.kind != "NS_st" or all(ping.name != name for ping in self._settings.pings):
                raise WireError(Reason.NOT_FOR_THIS_LINK, "an echo reply that is no configured ping node's")
        except WireError as error:
            self._counters[error.reason.value] += 1
            return Reception(rejected=Reject(error.reason, error.text, link))
        return Reception(PingAnswered(name))

    def _admit(self, message: Message, envelope: Envelope, link: str, now_ns: int, outcome: _Outcome) -> None:
        if self._roster.is_namesake(envelope) and abs(self._wall_s - envelope.ts) <= OLD_S:
            self._shared_until = now_ns + self._long_ns()
            older = (envelope.generation, envelope.srcuuid) < (self.identity.generation, self.identity.uuid)
            outcome.outsider = Outsider.OLDER_NAMESAKE if older else Outsider.YOUNGER_NAMESAKE
        inbox = self._roster.sender(envelope)
        peer = envelope.src
        life = self._hearing.life(envelope, self._outbox.highest, now_ns)
        if envelope.seq is None:
            if envelope.kind == "NS_ackmsg" and envelope.for_node(self.identity):
                life.acknowledge(hex_number(message, "ackseq"), self._outbox.highest)
            refused = inbox.speaks_for(envelope)
            if refused is not None:  # its status comes soon, and tells what there is to tell
                self._counters[refused.value] += 1
                self.traffic.count(peer, link, RESULTS[refused])
                return
            outcome.event = LinkAlive(peer, link)
            if envelope.dest in (None, self.identity.name):
                self._manage(message, envelope, inbox, now_ns, outcome)
            self.traffic.count(peer, link, OK)
            return
        if envelope.kind == "status":
            self._hearing.listen(life, message, now_ns)
        if self._waits_for_silence(peer, life, now_ns):
            self._counters[Reason.UNKNOWN_INCARNATION.value] += 1
            self.traffic.count(peer, link, RESULTS[Reason.UNKNOWN_INCARNATION])
            return
        reborn = inbox.outdated(envelope.generation)
        self._doubt(envelope, life, inbox, now_ns)
        dead = self._statuses[peer] == "dead"
        taken = inbox.take(
            envelope, envelope.seq, dead=dead, now_ns=now_ns, delay_ns=self._patience, proven=life.answers()
        )
        if taken.refused is Reason.REPLAY:
            raise WireError(taken.refused, f"a message that {peer} sent long ago comes again: this is a recording")
        if taken.refused is Reason.UNKNOWN_INCARNATION:
            raise WireError(taken.refused, f"{peer} has started anew and has not told its status yet")
        if taken.restarted:
            self._hearing.accept(envelope)
        if reborn:
            self._roster.bind(envelope)
            outcome.log(Level.WARNING, "wire-reborn", peer=peer, generation=envelope.generation)
        if envelope.seq == inbox.last_seq:
            outcome.speaker = peer
        outcome.event = LinkAlive(peer, link)
        self._account(peer, taken, envelope.seq, outcome)
        if taken.refused is not None:
            self._counters[taken.refused.value] += 1
            self.traffic.count(peer, link, RESULTS[taken.refused])
            return
        self.traffic.count(peer, link, OK)
        if envelope.seq == inbox.last_seq:
            self._hearing.spoke(peer, life, now_ns)
        if self._roster.bind(envelope):
            outcome.log(Level.WARNING, "wire-uuid-changed", peer=peer)
        for_us = envelope.for_node(self.identity)
        outcome.event = Heard(peer, message, link, taken.restarted, taken.after_partition, for_us)

    def _waits_for_silence(self, peer: str, life: Life, now_ns: int) -> bool:
        """Is this another life than the one that has just spoken? Raises WireError when both go on: two machines."""
        present = self._hearing.present(peer)
        if present is None or present is life or not present.native or self._statuses[peer] == "dead":
            return False
        settings = self._settings
        patience_ns = min(_PAUSE * settings.keepalive_ms, settings.deadtime_ms // 2) * MS
        if life.is_namesake_of(present, patience_ns):
            raise WireError(Reason.NAME_IN_USE, two_machines(peer))
        return not present.gone(now_ns, patience_ns)

    def _doubt(self, envelope: Envelope, life: Life, inbox: Inbox, now_ns: int) -> None:
        """Raises WireError for what may be a recording, with what to do if it is none."""
        peer = envelope.src
        if inbox.outdated(envelope.generation):
            if not life.answers():
                text = (
                    f"{peer} was installed anew while its clock was behind, or this is a recording. It is taken in as "
                    f"soon as it answers this node. If it does not: allow the heartbeat port on {peer}"
                )
                raise WireError(Reason.REPLAY, text)
            return
        age_s = self._wall_s - envelope.ts if self._wall_s else 0
        if now_ns >= self._shared_until and not life.credible(age_s, now_ns, self._long_ns()):
            text = (
                f"{peer} does not answer this node, and its message is {age_s} s old: a recording, or its clock is "
                f"wrong and it cannot hear this node. Compare the clocks, and allow the heartbeat port on {peer}"
            )
            raise WireError(Reason.UNANSWERED, text)

    def _long_ns(self) -> int:
        """So long a peer that hears us may take to show it."""
        return (self._settings.deadtime_ms + 20 * self._settings.keepalive_ms) * MS

    def _account(self, peer: str, taken: Taken, seq: int, outcome: _Outcome) -> None:
        if taken.restarted:
            self._outbox.restarted(peer)
        if taken.lost:
            self._counters["lost"] += taken.lost
            self.traffic.count(peer, "", LOST, taken.lost)
            outcome.log(Level.NOTICE, "wire-lost", peer=peer, count=taken.lost, seq=seq)
        if taken.given_up:
            self._counters["given-up"] += taken.given_up
            outcome.log(Level.WARNING, "wire-given-up", peer=peer, count=taken.given_up, seq=seq)
        if taken.complete:
            outcome.log(Level.INFO, "wire-complete", peer=peer)
        if taken.ack is not None:
            self._answer(Message.of(("t", "NS_ackmsg"), ("dest", peer), ("ackseq", f"{taken.ack:x}")), outcome)

    # --- messages about messages --------------------------------------------------------------------------

    def _manage(self, message: Message, envelope: Envelope, inbox: Inbox, now_ns: int, outcome: _Outcome) -> None:
        peer = envelope.src
        if envelope.kind == "NS_ackmsg":
            if not self._outbox.acknowledge(peer, hex_number(message, "ackseq"), self._live()):
                raise WireError(Reason.ACK_BEYOND, f"{peer} acknowledges what was never sent")
            self._watch_history(outcome)
        elif envelope.kind == "NS_rexmit":
            self._resend(peer, decimal_number(message, "firstseq"), decimal_number(message, "lastseq"), now_ns, outcome)
        elif envelope.kind == "NS_nak_rexmit" and inbox.lost_for_good(hex_number(message, "firstseq")):
            self._counters["irretrievable"] += 1
            outcome.log(Level.ERROR, "wire-irretrievable", peer=peer, seq=hex_number(message, "firstseq"))

    def _resend(self, peer: str, first: int, last: int, now_ns: int, outcome: _Outcome) -> None:
        spacing_ns = max(0, self._interval_ns - _SPACING_SLACK_MS * MS)
        resend = self._outbox.resend(peer, first, last, now_ns, spacing_ns)
        self._counters["resent"] += len(resend.messages)
        outcome.datagrams += [self._encode(sealed) for sealed in resend.messages]
        for seq, why in resend.nak:
            nak = Message.of(("t", "NS_nak_rexmit"), ("firstseq", f"{seq:x}"), ("dest", peer), ("info", why))
            self._answer(nak, outcome)
        if resend.beyond:
            self._counters[Reason.REXMIT_BEYOND.value] += 1
            outcome.log(Level.WARNING, "wire-rexmit-beyond", peer=peer, first=first, last=last)

    def _watch_history(self, outcome: _Outcome) -> None:
        """Say once per hundred messages that somebody does not acknowledge."""
        waiting = self._outbox.unacknowledged(self._live())
        if waiting < FILLING:
            self._warned_at = 0
        elif waiting >= self._warned_at + 100:
            self._warned_at = waiting
            outcome.log(Level.WARNING, "wire-history-filling", count=waiting)

    def _patience(self) -> int:
        longest = self._settings.max_rexmit_delay_ms
        return self._choose(_SHORTEST_WAIT_MS if longest >= 2 * _SHORTEST_WAIT_MS else 0, longest) * MS

    # --- sealing ------------------------------------------------------------------------------------------

    def _live(self) -> list[str]:
        return [name for name, status in self._statuses.items() if status != "dead"]

    def _answer(self, message: Message, outcome: _Outcome) -> None:
        if self._wall_s:  # before our own first status there is nobody to answer to
            outcome.datagrams.append(self._control(message))

    def _control(self, message: Message) -> bytes:
        return self._encode(self._seal(message, None, self._wall_s, ""))

    def _seal(self, message: Message, seq: int | None, wall_s: int, load: str) -> Message:
        destuuid = self._roster.uuid(message.get("dest")) if message.has("dest") else None
        return seal(message, self.identity, Sealing(destuuid, seq, wall_s, load, self._settings.ttl()))

    def _encode(self, message: Message) -> bytes:
        return encode(message, self._keys.signing, msgfmt=self._settings.msgfmt, compression=self._compression)


def _rexmit(peer: str, seq: int) -> Message:
    number = str(seq)  # decimal, unlike every other sequence number on the wire
    return Message.of(("t", "NS_rexmit"), ("dest", peer), ("firstseq", number), ("lastseq", number))
