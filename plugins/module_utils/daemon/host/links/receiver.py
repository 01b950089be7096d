# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Receives the datagrams of one device and port, so that a peer is still heard during a flood.

Peers and foreign hosts have separate queues (:mod:`.receive_queues`). A queue that is not empty after its share of a
loop iteration is paused. So timers, the control socket and the other queues are served, and foreign hosts get at
most a third of the processor.

The source address of a peer is learned from its authentic datagrams, because it may differ from the configured one.
This daemon puts a token into each status that only its peers can predict. So it is heard even in a flood that forges
its address and port.
"""

from __future__ import annotations

import socket
from collections import deque
from functools import partial
from typing import TYPE_CHECKING, Callable

from ...protocol.clock import MS, SECOND
from ..loop import Loop, Timer, receive_datagrams
from .receive_queues import (
    Flow,
    PeerFilter,
    ReceiveQueue,
    attach_filter,
    attach_sorting_program,
    build_queue_filter,
    build_sorting_program,
)

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Sequence

#: At most this many datagrams are read from one queue in one loop iteration.
_MAX_PER_ITERATION = 256
_BATCH_SIZE = 16
#: The time limit for datagrams of foreign hosts in one loop iteration.
_FOREIGN_LIMIT_NS = 4 * MS
#: A queue that was not emptied is paused for its reading time multiplied by this factor.
_PAUSE_FACTOR = {ReceiveQueue.VERIFIED: 0.25, ReceiveQueue.KNOWN: 0.5, ReceiveQueue.FOREIGN: 2.0}
#: Sources remembered for each peer: its present one, and the one before.
_FLOWS_PER_PEER = 2
#: The minimum time between two filter updates, except during a flood.
_UPDATE_INTERVAL_NS = 100 * MS
#: Tokens are renewed when only so many of a peer are left, or half of them. In a flood they are renewed after each
#: message, because the attacker copies them. Then fewer are computed.
_SPARE_TOKENS = 24
_FLOOD_TOKENS = 32
_FLOOD_NS = 10 * SECOND
#: This many useless datagrams with a valid token in one loop iteration count as a flood.
_FLOOD_THRESHOLD = 16
#: The limit for the tokens of all peers: a filter must fit into net.core.optmem_max. If this leaves a peer fewer than
#: the minimum, peers are identified by their flows.
_MAX_TOKENS = 240
_MIN_TOKENS_PER_PEER = 8

#: Gets a datagram and its source address. Returns the peer if this is a peer's newest message, else None.
DatagramHandler = Callable[[bytes, str], "str | None"]
#: The tokens of so many of a peer's next statuses; none if it does not use them.
TokenPredictor = Callable[[str, int], "Sequence[bytes]"]


class Receiver:
    """Receives on one port of one device. ``create_socket`` returns an unbound socket, and ``bind`` binds it."""

    def __init__(
        self,
        loop: Loop,
        create_socket: Callable[[], socket.socket],
        bind: Callable[[socket.socket], None],
        peers: Collection[str],
        *,
        on_datagram: DatagramHandler,
        predict_tokens: TokenPredictor,
        on_error: Callable[[str], None],
        ipv6: bool = False,
    ) -> None:
        """Open the sockets. ``peers``: the expected source addresses of peers. Raises OSError."""
        self._loop = loop
        self._on_datagram = on_datagram
        self._predict_tokens = predict_tokens
        self._on_error = on_error
        self._ipv6 = ipv6
        self._peers = self._select_addresses(peers)
        self._flows: dict[str, deque[Flow]] = {}
        self._newest: dict[str, bytes] = {}  # the last datagram of each peer
        self._message_counts: dict[str, int] = {}  # messages of each peer with tokens since they were renewed
        self._learned_ns = loop.now() - _UPDATE_INTERVAL_NS
        self._flood_until = self._renew_after = 0
        self._sockets: dict[ReceiveQueue, socket.socket] = {}
        self._pause_timers: dict[ReceiveQueue, Timer] = {}
        try:
            self._open_sockets(tuple(ReceiveQueue), create_socket, bind)
        except OSError:  # the kernel cannot sort; if the bind has failed instead, it fails again here
            self._open_sockets((ReceiveQueue.KNOWN,), create_socket, bind)
        for queue in self._sockets:
            self._watch_queue(queue)

    def _open_sockets(
        self,
        queues: tuple[ReceiveQueue, ...],
        create_socket: Callable[[], socket.socket],
        bind: Callable[[socket.socket], None],
    ) -> None:
        try:
            for queue in queues:
                udp = self._sockets[queue] = create_socket()
                if len(queues) > 1:
                    attach_filter(udp, build_queue_filter(queue, PeerFilter(addresses=self._peers, ipv6=self._ipv6)))
                bind(udp)
            if len(queues) > 1:
                attach_sorting_program(
                    self._sockets[ReceiveQueue.VERIFIED],
                    build_sorting_program(PeerFilter(addresses=self._peers, ipv6=self._ipv6)),
                )
        except OSError:
            self.close()
            raise

    def close(self) -> None:
        """Close every socket."""
        for timer in self._pause_timers.values():
            timer.cancel()
        for udp in self._sockets.values():
            self._loop.remove(udp)
            udp.close()
        self._sockets.clear()

    # --- reading ------------------------------------------------------------------------------------------

    def _watch_queue(self, queue: ReceiveQueue) -> None:
        self._pause_timers.pop(queue, None)
        self._loop.add_reader(self._sockets[queue], partial(self._read_queue, queue))

    def _read_queue(self, queue: ReceiveQueue) -> None:
        """Read and handle the datagrams of one queue. Pause the queue if it has more than its share."""
        start_ns = self._loop.now()
        useless = 0
        for _batch in range(_MAX_PER_ITERATION // _BATCH_SIZE):
            if queue not in self._sockets:
                return  # the handler of a datagram has closed the receiver
            try:
                datagrams = receive_datagrams(self._sockets[queue], _BATCH_SIZE)
            except OSError as error:  # e.g. ENETDOWN once after the device went down; the socket stays usable
                self._on_error(error.strerror or str(error))
                return
            for data, source in datagrams:
                peer = self._on_datagram(data, source[0])
                if peer is None or self._newest.get(peer) == data:
                    useless += 1
                else:
                    self._newest[peer] = data
                    self._learn_source(peer, source[:2], queue)
            if useless >= _FLOOD_THRESHOLD and queue is ReceiveQueue.VERIFIED and self._message_counts:
                useless = 0
                self._enter_flood_mode()
            if len(datagrams) < _BATCH_SIZE:
                return
            if queue is ReceiveQueue.FOREIGN and self._loop.now() - start_ns > _FOREIGN_LIMIT_NS:
                break
        if queue in self._sockets:
            now = self._loop.now()
            self._loop.remove(self._sockets[queue])
            self._pause_timers[queue] = self._loop.call_at(
                now + int((now - start_ns) * _PAUSE_FACTOR[queue]), lambda: self._watch_queue(queue)
            )

    # --- peer filters -------------------------------------------------------------------------------------

    def set_peer_addresses(self, peers: Collection[str]) -> None:
        """Set the expected source addresses of peers."""
        if self._peers != self._select_addresses(peers):
            self._peers = self._select_addresses(peers)
            self._update_filters()

    def _enter_flood_mode(self) -> None:
        """React to a flood of copied status messages: for a while, each token expires as soon as it was used."""
        now = self._loop.now()
        if now >= self._flood_until:
            self._update_filters()
        self._flood_until = now + _FLOOD_NS

    def _learn_source(self, peer: str, flow: Flow, queue: ReceiveQueue) -> None:
        """Remember the address and port that a peer sends from, and update the kernel's filters if that is due."""
        now = self._loop.now()
        flows = self._flows.get(peer) or self._flows.setdefault(peer, deque(maxlen=_FLOWS_PER_PEER))
        needs_update = flow not in flows
        if peer in self._message_counts:
            self._message_counts[peer] += 1
            needs_update |= queue is not ReceiveQueue.VERIFIED or self._message_counts[peer] >= self._renew_after
        if (needs_update and now - self._learned_ns >= _UPDATE_INTERVAL_NS) or (
            peer in self._message_counts and now < self._flood_until
        ):
            if flow not in flows:
                flows.append(flow)
            self._learned_ns = now
            self._update_filters()

    def _update_filters(self) -> None:
        """Give the kernel new filters for the known peers.

        The VERIFIED queue is updated first. So a datagram may arrive twice, but is never lost.
        """
        if len(self._sockets) < len(ReceiveQueue):
            return
        share = _MAX_TOKENS // len(self._flows) if self._flows else 0
        if self._loop.now() < self._flood_until:
            share = min(share, _FLOOD_TOKENS)
        self._renew_after = max(share - _SPARE_TOKENS, share // 2)
        expected_tokens = {
            peer: self._predict_tokens(peer, share) if share >= _MIN_TOKENS_PER_PEER else () for peer in self._flows
        }
        self._message_counts = {peer: 0 for peer, tokens in expected_tokens.items() if tokens}
        peer_filter = PeerFilter(
            tokens=[token for tokens in expected_tokens.values() for token in tokens],
            flows=[flow for peer, flows in self._flows.items() if not expected_tokens[peer] for flow in flows],
            addresses=self._select_addresses(
                (*self._peers, *(flow[0] for flows in self._flows.values() for flow in flows))
            ),
            ipv6=self._ipv6,
        )
        first = self._sockets[ReceiveQueue.VERIFIED]
        try:
            attach_filter(first, build_queue_filter(ReceiveQueue.VERIFIED, peer_filter))
            attach_sorting_program(first, build_sorting_program(peer_filter))
            for queue in (ReceiveQueue.KNOWN, ReceiveQueue.FOREIGN):
                attach_filter(self._sockets[queue], build_queue_filter(queue, peer_filter))
        except OSError as error:
            self._on_error(error.strerror or str(error))

    def _select_addresses(self, addresses: Iterable[str]) -> tuple[str, ...]:
        """Return the addresses of this receiver's IP version, without duplicates."""
        return tuple(dict.fromkeys(address for address in addresses if (":" in address) is self._ipv6))
