# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a native node tells about its own groups. The text of each group is kept: a status costs what changed."""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import Callable

from ...protocol.clock import MS
from .. import gossip
from ..dialect import Pairs
from ..gossip import Entry, Letter, Stamp
from ..gossip_more import More

#: While a group is in one of these states, another node waits for our word, or we for theirs.
HASTY = frozenset({Letter.FOUND, Letter.CLAIMING, Letter.OFFERED})

#: To tell and to read a state takes both sides about this long per byte, on a slow machine. After a long one we wait
#: as long before the next, so that thousands of changes at once do not drown the heartbeats.
PAUSE_NS_PER_BYTE = 1_000
#: Shorter ones need no pause, bytes.
SHORT = 1000
#: A hand-over that waits for the other side repeats our status this often at least, so that a lost datagram costs
#: little.
HASTE_MAX_NS = 100 * MS
HASTE_MIN_NS = 10 * MS


def compute_haste_ns(keepalive_ns: int) -> int:
    """The time between two statuses while a node waits for the answer of another one."""
    return max(HASTE_MIN_NS, min(keepalive_ns // 4, HASTE_MAX_NS))


class OwnState:
    """One run of a native node. ``version`` rises with every change that is told."""

    def __init__(self, incarnation: int) -> None:
        self.incarnation = incarnation
        self.version = 0
        self.hasty: set[str] = set()
        self.waiting: dict[str, int] = {}  # service -> the version in which it was first told as waiting
        self._ids: Mapping[str, str] = {}
        self._texts: dict[str, str] = {}  # by key, in file order; empty: idle
        self._claimed: dict[str, int] = {}  # key -> the version in which the present claim was first told
        self._groups = ""
        self._told: Pairs | None = None
        self._outline = ""  # travels along now and then; that is no news

    def configure(self, ids: Mapping[str, str]) -> None:
        """These are the groups: key -> short id. What is told of each has to follow by :meth:`update`."""
        self._ids = ids
        self._texts = dict.fromkeys(ids, "")
        self.hasty &= ids.keys()
        self._claimed = {key: version for key, version in self._claimed.items() if key in ids}

    def update(self, keys: Iterable[str], entry: Callable[[str], Entry], pings: int, leaving: bool, more: More) -> bool:
        """Take in how these groups are now, and the rest of what is told. True: there is something new to tell."""
        entries = {key: entry(key) for key in keys if key in self._ids}
        for key, now in entries.items():
            self._texts[key] = gossip.entry_text(self._ids[key], now)
            (self.hasty.add if now.letter in HASTY else self.hasty.discard)(key)
        if entries:
            self._groups = ",".join(filter(None, self._texts.values()))
        self._outline = more.outline
        told = gossip.body(self._groups, pings, leaving, more)
        if told == self._told:
            return False
        self._told, self.version = told, self.version + 1
        for key, now in entries.items():
            if now.letter in gossip.CONTENDERS:
                self._claimed.setdefault(key, self.version)
            else:
                self._claimed.pop(key, None)
        return True

    def fields(self, echoes: Mapping[str, Stamp]) -> Pairs:
        """The native fields of a status."""
        return gossip.fields((self.incarnation, self.version), echoes, self._told or (), self._outline)

    def pause_ns(self) -> int:
        """How long to wait after a status before the next one that only tells a change."""
        return len(self._groups) * PAUSE_NS_PER_BYTE if len(self._groups) > SHORT else 0

    def claims(self) -> Iterable[str]:
        """The groups for which our claim may wait for an echo."""
        return self._claimed.keys()

    def note_waiting(self, labels: Iterable[str]) -> None:
        """These services wait to be started, and the present version tells so."""
        self.waiting = {label: self.waiting.get(label, self.version) for label in labels}

    def is_wait_echoed(self, label: str, echo: Stamp | None) -> bool:
        """Does this echo show that a peer knows that the service waits here?"""
        version = self.waiting.get(label)
        return echo is not None and version is not None and echo[0] == self.incarnation and echo[1] >= version

    def echoed(self, key: str, echo: Stamp | None) -> bool:
        """Does this echo show that our present claim on the group was taken in?"""
        told_at = self._claimed.get(key)
        return echo is not None and told_at is not None and echo[0] == self.incarnation and echo[1] >= told_at
