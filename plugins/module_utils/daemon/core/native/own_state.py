# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state that this node sends to its peers. Only the groups that have changed are encoded again."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Callable

from ...protocol.clock import MS
from ..dialect import Pairs
from . import gossip
from .gossip import Entry, GossipExtensions, Stamp, WireState

#: In these states one node waits for the answer of another, so the status is repeated faster.
URGENT_STATES = frozenset({WireState.LEFTOVER, WireState.CLAIMING, WireState.OFFERED})

#: The time per byte to encode and parse a state on a slow machine. After a long status, the node waits this long, so
#: that thousands of changes do not delay the heartbeats.
PAUSE_NS_PER_BYTE = 1_000
#: A state of up to this many bytes needs no pause.
SHORT_STATE_BYTES = 1000
#: A hand-over that waits for the other side repeats our status this often at least, so that a lost datagram costs
#: little.
RESEND_MAX_NS = 100 * MS
RESEND_MIN_NS = 10 * MS


def compute_resend_interval_ns(keepalive_ns: int) -> int:
    """Return the time between two statuses while a node waits for an answer."""
    return max(RESEND_MIN_NS, min(keepalive_ns // 4, RESEND_MAX_NS))


class OwnState:
    """The encoded state of this node. ``version`` increases with every change."""

    def __init__(self, incarnation: int) -> None:
        self.incarnation = incarnation
        self.version = 0
        self.urgent_keys: set[str] = set()
        self.waiting: dict[str, int] = {}  # service -> the version in which it was first sent as waiting
        self._ids: Mapping[str, str] = {}
        self._texts: dict[str, str] = {}  # by key, in file order; empty: idle
        self._claimed: dict[str, int] = {}  # key -> the version in which the present claim was first sent
        self._groups = ""
        self._body: Pairs | None = None
        self._summary = ""  # sent periodically; does not increase the version

    def configure(self, ids: Mapping[str, str]) -> None:
        """Set the groups (key -> short id). Call :meth:`update` for all of them afterwards."""
        self._ids = ids
        self._texts = dict.fromkeys(ids, "")
        self.urgent_keys &= ids.keys()
        self._claimed = {key: version for key, version in self._claimed.items() if key in ids}

    def update(
        self,
        keys: Iterable[str],
        build_entry: Callable[[str], Entry],
        pings: int,
        leaving: bool,
        extensions: GossipExtensions,
    ) -> bool:
        """Encode these groups and the node-wide fields. Return True if the state has changed."""
        entries = {key: build_entry(key) for key in keys if key in self._ids}
        for key, entry in entries.items():
            self._texts[key] = gossip.encode_entry(self._ids[key], entry)
            (self.urgent_keys.add if entry.state in URGENT_STATES else self.urgent_keys.discard)(key)
        if entries:
            self._groups = ",".join(filter(None, self._texts.values()))
        self._summary = extensions.summary
        body = gossip.encode_body(self._groups, pings, leaving, extensions)
        if body == self._body:
            return False
        self._body = body
        self.version = self.version + 1
        for key, entry in entries.items():
            if entry.state in gossip.CONTENDERS:
                self._claimed.setdefault(key, self.version)
            else:
                self._claimed.pop(key, None)
        return True

    def build_fields(self, echoes: Mapping[str, Stamp]) -> Pairs:
        """Return the native fields of a status."""
        return gossip.encode_fields((self.incarnation, self.version), echoes, self._body or (), self._summary)

    def compute_pause_ns(self) -> int:
        """Return the minimum time between a status and the next one that only reports a change."""
        return len(self._groups) * PAUSE_NS_PER_BYTE if len(self._groups) > SHORT_STATE_BYTES else 0

    def list_claimed(self) -> Iterable[str]:
        """Return the groups whose claims may still need an acknowledgement."""
        return self._claimed.keys()

    def record_waiting(self, labels: Iterable[str]) -> None:
        """Record the version in which each waiting service was first reported."""
        self.waiting = {label: self.waiting.get(label, self.version) for label in labels}

    def is_wait_echoed(self, label: str, echo: Stamp | None) -> bool:
        """Return whether this echo acknowledges that the service waits here."""
        version = self.waiting.get(label)
        return echo is not None and version is not None and echo[0] == self.incarnation and echo[1] >= version

    def is_claim_echoed(self, key: str, echo: Stamp | None) -> bool:
        """Return whether this echo acknowledges our current claim on the group."""
        version = self._claimed.get(key)
        return echo is not None and version is not None and echo[0] == self.incarnation and echo[1] >= version
