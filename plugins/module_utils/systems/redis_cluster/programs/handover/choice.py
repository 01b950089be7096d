# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the replica that takes over. Pure."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Optional
from urllib.parse import quote, unquote

from ...config.replies import NodeLine

#: In CLIENT LIST. The flag U is for the Unix socket, which no client can open. A watcher that hangs becomes idle.
_STATUS = re.compile(r" name=steadfast-watch:(\S*):room=([01]):quiet=([01]):fixed=([01]) age=\d+ idle=[0-5] flags=\w*U")


@dataclass(frozen=True)
class Status:
    """What only the node of an instance knows. Its watcher tells the others, as the name of its connection."""

    machine: str
    has_room: bool
    #: for a minute it has seen a healthy cluster with the same masters, and no run
    is_quiet: bool
    #: no failback may change its role
    is_fixed: bool

    def format(self) -> str:
        """Return the word for CLIENT SETNAME."""
        flags = f"room={self.has_room:d}:quiet={self.is_quiet:d}:fixed={self.is_fixed:d}"
        return f"steadfast-watch:{quote(self.machine)}:{flags}"


def parse_status(clients: str) -> Optional[Status]:
    """Return the status in a reply to CLIENT LIST, or None if no watcher runs."""
    match = _STATUS.search(clients)
    return Status(unquote(match[1]), match[2] == "1", match[3] == "1", match[4] == "1") if match else None


def is_reachable(line: NodeLine) -> bool:
    """Return whether the cluster bus has a working link to a member."""
    return line.is_connected and not line.is_failing


def list_electable(lines: Sequence[NodeLine], master: NodeLine) -> list[NodeLine]:
    """Return the replicas that may take over now. An election that cannot be won would only pause the writes."""
    voters = [line for line in lines if line.slots]
    # A replica does not get the marks of open slots, so clients would miss the keys that have moved.
    if not master.slots or master.open_slots or 2 * sum(map(is_reachable, voters)) <= len(voters):
        return []
    return [
        line for line in lines if line.master == master.id and is_reachable(line) and "nofailover" not in line.flags
    ]


def choose_failback(lines: Sequence[NodeLine], statuses: Mapping[str, Status]) -> Optional[NodeLine]:
    """Return the one replica to promote next, or None. ``statuses`` has all members, by their ids.

    All watchers come to the same result, so only one shard moves. If no replica of a machine with too many masters is
    on a machine with room, another shard makes room first.
    """
    lines = sorted(lines, key=lambda line: line.id)
    machines = {line.id: statuses[line.id].machine for line in lines}
    counts = Counter(machines[line.id] for line in lines if line.slots)
    average = sum(counts.values()) / len(set(machines.values()))
    movable = [
        replica
        for master in lines
        for replica in list_electable(lines, master)
        if not (statuses[master.id].is_fixed or statuses[replica.id].is_fixed)
    ]
    movable.sort(key=lambda replica: counts[machines[replica.id]])
    for crowded, count in counts.most_common():
        if count < average + 1:
            break
        # A search by breadth.
        reached = {crowded}
        sources = [crowded]
        while sources:
            source = sources.pop(0)
            for replica in movable:
                target = machines[replica.id]
                if machines[replica.master] == source and target not in reached:
                    if counts[target] + 1 < count:
                        return replica
                    reached.add(target)
                    sources.append(target)
    return None
