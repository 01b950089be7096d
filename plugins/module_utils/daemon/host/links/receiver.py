# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The receiving end of the media on one device and port, made so that a flood cannot silence a peer.

* Peers and strangers wait in queues of their own (:mod:`.lanes`): what strangers send never takes a peer's place.
* A queue that is not empty after its share of a turn is left alone for a while, so that timers, the control socket and
  the other queues are served, and strangers never get more than a third of the processor.

Where a peer sends from is learned from its authentic datagrams, because a node with several addresses need not send
from the one that is configured. Our own nodes put a token into each status that nobody else can foretell, so that they
are heard in a flood that has even their address and port.
"""

from __future__ import annotations

import socket
from collections import deque
from typing import TYPE_CHECKING, Callable

from ...protocol.clock import MS, SECOND
from ..loop import Loop, Timer, drain
from .receive_queues import Flow, Lane, Signs, admit, admitting, sort_group, sorting

if TYPE_CHECKING:
    from collections.abc import Collection, Iterable, Sequence

#: Datagrams of one lane that are read before all others get their turn.
_MOST = 256
_AT_ONCE = 16
#: Strangers get no more time than this in one turn, however dear their datagrams are.
_STRANGERS_NS = 4 * MS
#: A lane that was not emptied rests for so many times as long as it took.
_REST = {Lane.PROVEN: 0.25, Lane.KNOWN: 0.5, Lane.ANYBODY: 2.0}
#: Sources remembered for each peer: its present one, and the one before.
_FLOWS = 2
#: The kernel is told no more often than this, unless there is a flood.
_LEARN_NS = 100 * MS
#: Tokens are renewed after so many messages of a peer; in a flood after each, because what was overheard is copied.
_RENEW = 8
_FLOOD_NS = 10 * SECOND
#: So many datagrams in one turn that have a token and tell nothing new are a flood.
_FLOOD = 16
#: Tokens that the kernel looks for, of all peers together: a filter has to fit into net.core.optmem_max. If that makes
#: fewer than the second number for each peer, peers are known by their flows.
_TOKENS, _FEWEST = 128, 8

#: Gets a datagram and the address it came from; returns the peer whose newest message it was, if it was one.
Taker = Callable[[bytes, str], "str | None"]
#: The tokens of a peer's next statuses; none if it does not use them.
Foretell = Callable[[str], "Sequence[bytes]"]


class Receiver:
    """One port of one device. ``make`` returns a socket that is ready but for its address; ``bind`` gives it one."""

    def __init__(
        self,
        loop: Loop,
        make: Callable[[], socket.socket],
        bind: Callable[[socket.socket], None],
        peers: Collection[str],
        *,
        take: Taker,
        foretell: Foretell,
        on_error: Callable[[str], None],
        six: bool = False,
    ) -> None:
        """``peers``: addresses that peers are expected to send from. ``six``: over IPv6. Raises OSError."""
        self._loop, self._take, self._foretell, self._on_error = loop, take, foretell, on_error
        self._six = six
        self._peers = self._unique(peers)
        self._flows: dict[str, deque[Flow]] = {}
        self._newest: dict[str, bytes] = {}  # what each peer has said last
        self._heard: dict[str, int] = {}  # messages of each peer with tokens since they were renewed
        self._learned_ns = loop.now() - _LEARN_NS
        self._flood_until = 0
        self._sockets: dict[Lane, socket.socket] = {}
        self._resting: dict[Lane, Timer] = {}
        try:
            self._open(tuple(Lane), make, bind)
        except OSError:  # this kernel cannot sort, or the address cannot be had, which is then raised here
            self._open((Lane.KNOWN,), make, bind)
        for lane in self._sockets:
            self._listen(lane)

    def _open(
        self, lanes: tuple[Lane, ...], make: Callable[[], socket.socket], bind: Callable[[socket.socket], None]
    ) -> None:
        try:
            for lane in lanes:
                udp = self._sockets[lane] = make()
                if len(lanes) > 1:
                    admit(udp, admitting(lane, Signs(addresses=self._peers, six=self._six)))
                bind(udp)
            if len(lanes) > 1:
                sort_group(self._sockets[Lane.PROVEN], sorting(Signs(addresses=self._peers, six=self._six)))
        except OSError:
            self.close()
            raise

    def close(self) -> None:
        """Close every socket."""
        for timer in self._resting.values():
            timer.cancel()
        for udp in self._sockets.values():
            self._loop.remove(udp)
            udp.close()
        self._sockets.clear()

    # --- reading ------------------------------------------------------------------------------------------

    def _listen(self, lane: Lane) -> None:
        self._resting.pop(lane, None)
        self._loop.add_reader(self._sockets[lane], lambda: self._read(lane))

    def _read(self, lane: Lane) -> None:
        begin, useless = self._loop.now(), 0
        for _portion in range(_MOST // _AT_ONCE):
            if lane not in self._sockets:
                return  # closed by what came of a datagram
            try:
                waiting = drain(self._sockets[lane], _AT_ONCE)
            except OSError as error:  # e.g. ENETDOWN once after the device went down; the socket stays usable
                self._on_error(error.strerror or str(error))
                return
            for data, source in waiting:
                peer = self._take(data, str(source[0]))
                if peer is None or self._newest.get(peer) == data:
                    useless += 1
                else:
                    self._newest[peer] = data
                    self._learn(peer, (str(source[0]), int(source[1])), lane)
            if lane is Lane.PROVEN and useless >= _FLOOD and self._heard:
                useless = 0
                self._flooded()
            if len(waiting) < _AT_ONCE:
                return
            if lane is Lane.ANYBODY and self._loop.now() - begin > _STRANGERS_NS:
                break
        if lane in self._sockets:
            now = self._loop.now()
            self._loop.remove(self._sockets[lane])
            self._resting[lane] = self._loop.call_at(now + int((now - begin) * _REST[lane]), lambda: self._listen(lane))

    # --- who is who ---------------------------------------------------------------------------------------

    def expect(self, peers: Collection[str]) -> None:
        """Peers are expected to send from other addresses than before."""
        if self._peers != self._unique(peers):
            self._peers = self._unique(peers)
            self._sort()

    def _flooded(self) -> None:
        """Somebody copies the statuses of a peer: from now on each token is void as soon as its status has come."""
        now = self._loop.now()
        if now >= self._flood_until:
            self._sort()
        self._flood_until = now + _FLOOD_NS

    def _learn(self, peer: str, flow: Flow, lane: Lane) -> None:
        now = self._loop.now()
        known = self._flows.setdefault(peer, deque(maxlen=_FLOWS))
        new = flow not in known
        if peer in self._heard:
            self._heard[peer] += 1
            new |= lane is not Lane.PROVEN or self._heard[peer] >= _RENEW
        if (new and now - self._learned_ns >= _LEARN_NS) or (peer in self._heard and now < self._flood_until):
            if flow not in known:
                known.append(flow)
            self._learned_ns = now
            self._sort()

    def _sort(self) -> None:
        """Tell the kernel. The lane of a new flow is opened to it first: a datagram may come twice, never in vain."""
        if len(self._sockets) < len(Lane):
            return
        share = _TOKENS // len(self._flows) if self._flows else 0
        foretold = {peer: self._foretell(peer)[:share] if share >= _FEWEST else () for peer in self._flows}
        self._heard = {peer: 0 for peer, tokens in foretold.items() if tokens}
        signs = Signs(
            tokens=[token for tokens in foretold.values() for token in tokens],
            flows=[flow for peer, known in self._flows.items() if not foretold[peer] for flow in known],
            addresses=self._unique((*self._peers, *(flow[0] for known in self._flows.values() for flow in known))),
            six=self._six,
        )
        first = self._sockets[Lane.PROVEN]
        try:
            admit(first, admitting(Lane.PROVEN, signs))
            sort_group(first, sorting(signs))
            for lane in (Lane.KNOWN, Lane.ANYBODY):
                admit(self._sockets[lane], admitting(lane, signs))
        except OSError as error:
            self._on_error(error.strerror or str(error))

    def _unique(self, addresses: Iterable[str]) -> tuple[str, ...]:
        return tuple(dict.fromkeys(address for address in addresses if (":" in address) is self._six))
