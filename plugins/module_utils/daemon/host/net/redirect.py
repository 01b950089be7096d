# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Announces addresses for the machine that has them: a C daemon does not announce what it has never released.

Each announcement follows a fresh answer of that machine, so clients are never sent to a machine without the address.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING

from ...protocol.clock import MS, SECOND

if TYPE_CHECKING:
    from collections.abc import Sequence
    from typing import Callable

    from ..loop import Loop
    from .announce import Announcer
    from .duplicates import Target

#: When the probe is repeated. The last ones are for a switch port that is still coming up.
REPEATS_NS = (10 * MS, 100 * MS, SECOND, 3 * SECOND)
#: At most this many probes are sent in a millisecond: their answers must fit into the socket's buffer.
BURST = 32


class Redirects:
    """Announces VIPs for another machine. ``send_probe(address, interface)`` finds that machine."""

    def __init__(self, loop: Loop, announcer: Announcer, send_probe: Callable[[str, str], None]) -> None:
        self._loop = loop
        self._announcer = announcer
        self._send_probe = send_probe
        self._waiting: dict[Target, str] = {}  # -> group
        self._probed: dict[Target, tuple[str, int]] = {}  # -> group, and until when an answer counts
        self._slots = BURST

    def redirect_clients(self, key: str, targets: Sequence[Target]) -> None:
        """Send the clients of these addresses to the other machine that has them."""
        self._queue_probes(key, targets)
        for delay in REPEATS_NS:
            self._loop.call_at(self._loop.now() + delay, partial(self._queue_probes, key, targets))

    def on_answer(self, ip: str, mac: str, device: str) -> None:
        """Announce an address for the machine that has answered, if a redirect has probed it within the last second."""
        key, until = self._probed.pop((ip, device), ("", 0))
        if self._loop.now() < until:
            self._announcer.announce_for(key, ip, device, bytes.fromhex(mac.replace(":", "")))

    def _queue_probes(self, key: str, targets: Sequence[Target]) -> None:
        self._waiting.update(dict.fromkeys(targets, key))
        self._send_queued_probes()

    def _send_queued_probes(self) -> None:
        while self._waiting and self._slots:
            if self._slots == BURST:
                self._loop.call_at(self._loop.now() + MS, self._start_next_burst)
            self._slots -= 1
            target = next(iter(self._waiting))
            self._probed[target] = self._waiting.pop(target), self._loop.now() + SECOND
            self._send_probe(*target)

    def _start_next_burst(self) -> None:
        self._slots = BURST
        self._send_queued_probes()
