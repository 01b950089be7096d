# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whether a stop goes on to wait for a replica. Pure. Times are monotonic, in seconds."""

from __future__ import annotations

import enum
import math
import re
from collections.abc import Mapping, Sequence
from dataclasses import dataclass

from ...config.replies import NodeLine

#: A stop gives up after this time without progress.
STALL_S = 30
#: A replica that begins more copies during one stop does so in a loop, as at the limit of the output buffer.
_MAX_COPIES = 2
_LINK = re.compile(r"(ip=.*,port=\d+),state=(\w+),offset=(\d+)")


class Sync(enum.Enum):
    """How far a replica is. The value is for the journal."""

    DOWN = "does not run"
    CUT_OFF = "cannot be reached"
    SILENT = "does not answer"
    COPYING = "copies or loads the keys"
    UNLINKED = "has no link to this master"
    BEHIND = "is behind"
    IN_SYNC = "is in sync"


@dataclass(frozen=True)
class Replica:
    """What a replica has answered."""

    line: NodeLine
    sync: Sync
    is_drained: bool = False
    is_held: bool = False
    can_write: bool = True
    #: no failback may change its role
    is_fixed: bool = False
    has_held_election: bool = False
    loaded_bytes: int = 0

    @property
    def is_candidate(self) -> bool:
        """Whether it may take over, now or later. One that is gone may return until the cluster bus gives it up."""
        is_gone = self.sync in (Sync.DOWN, Sync.CUT_OFF) and self.line.is_failing
        return self.can_write and not self.is_drained and not is_gone


def find_obstacle(lines: Sequence[NodeLine]) -> str:
    """Return why no replica of the first member can take over, however long it waits; or ''."""
    voters = [line for line in lines if line.slots]
    if 2 * sum(not line.is_failing for line in voters) <= len(voters):
        return "too few masters are left to vote"
    return "a slot is being moved" if lines[0].open_slots else ""


class Progress:
    """Remembers when a replica has last come nearer to taking over."""

    def __init__(self, now: float) -> None:
        self._advanced_at = now
        self._copies_before = math.inf
        #: link -> the fewest bytes that it has lacked since its copy
        self._gaps: dict[str, int] = {}
        self._loaded_bytes: dict[str, int] = {}

    def advance(self, now: float) -> None:
        """Record progress."""
        self._advanced_at = now

    def is_stalled(self, now: float) -> bool:
        """Return whether to give up."""
        return now - self._advanced_at > STALL_S

    def observe(self, info: Mapping[str, str], replicas: Sequence[Replica], now: float) -> None:
        """Look for progress. ``info`` is the master's reply to INFO."""
        copies = int(info["sync_full"])
        self._copies_before = min(self._copies_before, copies)
        if copies - self._copies_before > _MAX_COPIES * len(replicas):
            return
        for link, state, offset in _LINK.findall("\n".join(info.values())):
            gap = int(info["master_repl_offset"]) - int(offset)
            if state != "online" or offset == "0":
                # A replica may answer nobody during a copy. If that stands still, repl-timeout ends the link.
                self._gaps.pop(link, None)
                self.advance(now)
            elif gap < self._gaps.get(link, math.inf):
                self._gaps[link] = gap
                self.advance(now)
        for replica in replicas:
            if replica.loaded_bytes > self._loaded_bytes.get(replica.line.id, 0):
                self._loaded_bytes[replica.line.id] = replica.loaded_bytes
                self.advance(now)
