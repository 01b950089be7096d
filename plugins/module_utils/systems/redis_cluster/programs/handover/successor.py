# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides when a master may start after an unclean end, and which replica replaces it first. Pure.

A server sends a write to its replicas before that write is safe in its own files. So after a kill or a power loss, a
replica may have confirmed writes that the master lacks. It would delete them when it copies the restarted master.
"""

from __future__ import annotations

import enum
import math
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from ...config.hold import has_hold
from ...config.replies import NodeLine

#: Linux writes a changed page to disk within this time. The date of a file can be that much ahead of its content.
WRITE_BACK_S = 35


class Standing(enum.Enum):
    """What a replica means for the start of its former master. The values are for the log."""

    DOWN = "does not run"
    CUT_OFF = "cannot be reached"
    SILENT = "runs, but does not tell its state"
    NOT_NEWER = "has no newer data"
    MAY_BE_NEWER = "may have newer data"
    KNOWS_SUCCESSOR = "knows a new master of the shard"


@dataclass(frozen=True)
class Survivor:
    """A replica of a master that has ended."""

    line: NodeLine
    standing: Standing
    #: seconds since it last heard the master
    silence_s: float = math.inf
    #: its replication ID and offset. Only offsets with the same ID can be compared.
    history: str = ""
    offset: int = 0


class Move(enum.Enum):
    """What the master does next."""

    START = enum.auto()
    WAIT = enum.auto()
    #: the successor asks the other masters for their votes
    ELECT = enum.auto()
    #: the successor takes the slots without a vote
    TAKE_OVER = enum.auto()


def judge_replica(master: NodeLine, view: Sequence[NodeLine], info: Mapping[str, str], data_age_s: float) -> Survivor:
    """Return the standing of a replica by its replies to CLUSTER NODES and INFO. Raises LookupError, ValueError.

    ``data_age_s`` is the time since the master last wrote to its files; infinite if that is not known.
    """
    (line,) = (member for member in view if member.is_myself)
    owners = {member.id for member in view if member.slots & master.slots}
    if owners and master.id not in owners and master.id in {member.id for member in view}:
        return Survivor(line, Standing.KNOWS_SUCCESSOR)
    is_linked = info.get("master_link_status") == "up"
    # -1: it has had no link since its own start, as after a cold start of the cluster.
    silence_s = int(info.get("master_last_io_seconds_ago" if is_linked else "master_link_down_since_seconds", -1))
    if line.master != master.id or silence_s < 0 or has_hold(info) or silence_s > data_age_s + WRITE_BACK_S:
        return Survivor(line, Standing.NOT_NEWER)
    return Survivor(line, Standing.MAY_BE_NEWER, silence_s, info["master_replid"], int(info["slave_repl_offset"]))


def choose_successor(survivors: Sequence[Survivor]) -> Optional[Survivor]:
    """Return the replica that has most writes, of those that may have newer data than the master."""
    candidates = [survivor for survivor in survivors if survivor.standing is Standing.MAY_BE_NEWER]
    if not candidates:
        return None
    history = min(candidates, key=lambda survivor: survivor.silence_s).history
    comparable = [survivor for survivor in candidates if survivor.history == history]
    return max(comparable, key=lambda survivor: (survivor.offset, "nofailover" not in survivor.line.flags))


def decide_move(survivors: Sequence[Survivor], *, is_overdue: bool) -> Move:
    """Return what the master does next. ``is_overdue``: the cluster has had the time that an election needs."""
    standings = {survivor.standing for survivor in survivors}
    if Standing.KNOWS_SUCCESSOR in standings:
        return Move.START
    is_unknown = not standings.isdisjoint({Standing.CUT_OFF, Standing.SILENT})
    # The network of a machine that boots may be late, and a replica that does not answer may be the best.
    if is_unknown and not is_overdue:
        return Move.WAIT
    if Standing.MAY_BE_NEWER not in standings:
        return Move.WAIT if Standing.SILENT in standings else Move.START
    # Without a majority of masters there is no election. A takeover is safe if no other replica can have the slots.
    is_takeover_safe = not is_unknown and Standing.DOWN not in standings
    # If the successor loses an election, it has to pause. A replica with fewer writes would win the next one.
    positions = {(survivor.history, survivor.offset) for survivor in survivors}
    if is_takeover_safe and (is_overdue or len(positions) > 1):
        return Move.TAKE_OVER
    return Move.ELECT
