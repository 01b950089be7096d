# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The simulated network, and two transports for messages over it.

:class:`WireTransport` uses the daemon's real :class:`~..wire.endpoint.Endpoint`, with sequence numbers, signatures
and retransmission. :class:`PlainTransport` passes messages unchanged. It is several times faster.
"""

from __future__ import annotations

import random
from dataclasses import dataclass, field
from typing import Protocol

from module_utils.daemon.config.model import Configuration
from module_utils.daemon.protocol.clock import MS
from module_utils.daemon.protocol.effects import Log
from module_utils.daemon.protocol.events import Event, LinkAlive, MessageReceived
from module_utils.daemon.protocol.message import Message
from module_utils.daemon.wire.endpoint import Endpoint
from module_utils.daemon.wire.envelope import Identity

#: The interface of the heartbeat link, and that of the groups' addresses.
LINK = "eth1"
VIP_DEVICE = "eth0"

#: A plausible wall clock for the ``ts`` field; decisions never depend on it.
EPOCH_S = 1_700_000_000
NO_MESSAGE = Message()


@dataclass
class Network:
    """Directed: ``cut`` holds (sender, receiver) pairs. Probabilities in percent; delays in ns as (least, most),
    which also reorders when they differ by more than the distance of two datagrams."""

    rng: random.Random
    cut: set[tuple[str, str]] = field(default_factory=set)
    loss: int = 0
    duplicates: int = 0
    delay: tuple[int, int] = (100_000, 400_000)
    unplugged: set[str] = field(default_factory=set)  # machines whose cables are out
    mute: dict[str, bool] = field(default_factory=dict)  # machines without an own address; do they hear the others?
    lost_pings: set[tuple[str, str]] = field(default_factory=set)  # (machine, ping node) that cannot reach each other

    def can_reach(self, sender: str, receiver: str) -> bool:
        """Return whether datagrams can pass from sender to receiver."""
        if sender in self.mute or not self.mute.get(receiver, True):
            return False
        return (sender, receiver) not in self.cut and not self.unplugged & {sender, receiver}

    def draw_delays(self, sender: str, receiver: str) -> tuple[int, ...]:
        """Return the delay of each copy of a datagram (ns). The result is empty if the datagram is lost."""
        if not self.can_reach(sender, receiver) or self.rng.randrange(100) < self.loss:
            return ()
        copies = 2 if self.rng.randrange(100) < self.duplicates else 1
        return tuple(self.rng.randint(*self.delay) for _copy in range(copies))

    def heal(self) -> None:
        """Remove all partitions, loss, duplicates and extra delay."""
        self.cut.clear()
        self.lost_pings.clear()
        self.loss = self.duplicates = 0
        self.delay = (MS // 10, 4 * MS // 10)


@dataclass(frozen=True)
class Packet:
    """One simulated packet. The wire transport uses ``datagram``, the plain one ``message`` and ``number``."""

    sender: str
    datagram: bytes = b""
    message: Message = NO_MESSAGE
    number: int = 0
    generation: int = 0


@dataclass(frozen=True)
class Delivery:
    """The result of receiving a packet: an event for the node, reply packets and log entries."""

    event: Event | None = None
    answers: tuple[Packet, ...] = ()
    logs: tuple[Log, ...] = ()


class Transport(Protocol):
    """One node's end of the network."""

    def send(self, message: Message, now: int) -> tuple[Packet, ...]:
        """Return the packets that carry a message."""

    def receive(self, packet: Packet, link: str, now: int) -> Delivery:
        """Process one incoming packet."""

    def build_due_packets(self, now: int) -> tuple[Packet, ...]:
        """Return the retransmission requests that are due."""

    def next_deadline(self) -> int | None:
        """Return when the next retransmission request is due (ns)."""

    def set_peer_status(self, peer: str, status: str) -> None:
        """Record the new status of a peer."""

    def reconfigure(self, configuration: Configuration) -> None:
        """Apply a new configuration."""


class WireTransport:
    """A transport that uses the real wire protocol."""

    def __init__(self, name: str, generation: int, configuration: Configuration, rng: random.Random) -> None:
        self._name = name
        uuid = random.Random(name).getrandbits(128).to_bytes(16, "big")
        self._endpoint = Endpoint(Identity(name, uuid, generation), configuration, rng.randint)

    def send(self, message: Message, now: int) -> tuple[Packet, ...]:
        """Number and sign a message, and keep it for retransmission."""
        return self._wrap_datagrams(self._endpoint.send(message, now, _to_unix_seconds(now), "0.00 0.00 0.00 1/100 1"))

    def receive(self, packet: Packet, link: str, now: int) -> Delivery:
        """Verify and acknowledge a datagram."""
        result = self._endpoint.receive(packet.datagram, link, now)
        return Delivery(result.event, self._wrap_datagrams(result.datagrams), result.logs)

    def build_due_packets(self, now: int) -> tuple[Packet, ...]:
        """Return the retransmission requests that are due."""
        return self._wrap_datagrams(self._endpoint.build_due_requests(now, _to_unix_seconds(now)))

    def next_deadline(self) -> int | None:
        """Return when the next retransmission request is due (ns)."""
        return self._endpoint.next_deadline()

    def set_peer_status(self, peer: str, status: str) -> None:
        """Record the status of a peer. Dead peers get no retransmission requests."""
        self._endpoint.set_peer_status(peer, status)

    def reconfigure(self, configuration: Configuration) -> None:
        """Apply new keys and nodes."""
        self._endpoint.reconfigure(configuration)

    def _wrap_datagrams(self, datagrams: tuple[bytes, ...]) -> tuple[Packet, ...]:
        return tuple(Packet(self._name, datagram) for datagram in datagrams)


class PlainTransport:
    """A transport that checks generations and drops duplicates, but does not retransmit."""

    def __init__(self, name: str, generation: int, configuration: Configuration, rng: random.Random) -> None:
        del configuration, rng
        self._name = name
        self._generation = generation
        self._number = 0
        self._known: dict[str, tuple[int, set[int]]] = {}
        self._statuses: dict[str, str] = {}

    def send(self, message: Message, now: int) -> tuple[Packet, ...]:
        """Wrap a message in one numbered packet."""
        del now
        self._number += 1
        return (Packet(self._name, b"", message, self._number, self._generation),)

    def receive(self, packet: Packet, link: str, now: int) -> Delivery:
        """Deliver a message. Drop old generations, and report a duplicate only as a live link."""
        del now
        generation, seen = self._known.get(packet.sender, (-1, set()))
        if packet.generation < generation:
            return Delivery()
        restarted = packet.generation > generation
        if restarted:
            if packet.message.kind != "status":
                return Delivery()
            seen = set()
            self._known[packet.sender] = (packet.generation, seen)
        if packet.number in seen:
            return Delivery(LinkAlive(packet.sender, link))
        seen.add(packet.number)
        after_partition = not restarted and self._statuses.get(packet.sender) == "dead"
        dest = packet.message.get("dest")
        for_us = dest in ("", self._name)
        first = generation == -1
        return Delivery(
            MessageReceived(packet.sender, packet.message, link, restarted and not first, after_partition, for_us)
        )

    def build_due_packets(self, now: int) -> tuple[Packet, ...]:
        """Return no packets: this transport does not retransmit."""
        del now
        return ()

    def next_deadline(self) -> int | None:
        """Return None: this transport has no timers."""
        return None

    def set_peer_status(self, peer: str, status: str) -> None:
        """Record the status of a peer, to detect the end of a partition."""
        self._statuses[peer] = status

    def reconfigure(self, configuration: Configuration) -> None:
        """Discard the statuses of nodes that were removed."""
        nodes = configuration.settings.nodes
        self._statuses = {name: status for name, status in self._statuses.items() if name in nodes}


def _to_unix_seconds(now: int) -> int:
    return EPOCH_S + now // 1_000_000_000
