# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The three rules for a service, in network namespaces and in the lab. The checks do no I/O.

1. It never runs twice. The service itself records each start that finds it running on another node.
2. It is served if a node can serve it.
3. ``hbctl status`` is not 0 while it is unserved or doubled, and it is 0 when nothing is wrong.

Exceptions: a full partition or a paused machine until it heals, a group that is kept after a failed stop, and a cut
that no node can locate.
"""

from __future__ import annotations

from dataclasses import dataclass
from itertools import combinations
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from collections.abc import Collection, Sequence

#: A monitor interval (0.5 s), a dead time (1 s), and as much again for a busy machine.
NOTICE_S = 3.0
#: One observation counts for no more than this. When the processor is busy, the daemons get more time, too.
OBSERVATION_S = 0.5
#: A start that was ordered during a partition may reach the script so much later.
LATE_START_S = 10.0

#: The names of two nodes.
Pair = frozenset[str]


class Violation(Exception):
    """The cluster has violated a rule. The message describes its state."""


@dataclass(frozen=True)
class Instance:
    """The service on one node."""

    node: str
    runs: bool
    reachable: bool  # the node has the VIPs of the service, and clients get through to it
    exit_code: int | None  # of hbctl status; None while no daemon answers
    can_serve: bool = True
    stop_failed: bool = False


@dataclass(frozen=True)
class Overlap:
    """A daemon started the service on ``node`` while it ran on ``other``. Times: seconds of /proc/uptime."""

    node: str
    at: float
    other: str
    other_since: float
    other_by_hand: bool

    @classmethod
    def parse(cls, line: str) -> Overlap:
        """Read ``NODE TIME OTHER TIME daemon|hand``."""
        node, at, other, since, starter = line.split()
        return cls(node, float(at), other, float(since), starter == "hand")


def check_overlap(overlap: Overlap, partitioned: Collection[Pair] = ()) -> None:
    """Check rule 1. ``partitioned``: pairs of nodes that were partitioned at that time. Raises Violation."""
    # What an operator starts by hand is known only after the next status call.
    is_too_new = overlap.other_by_hand and overlap.at < overlap.other_since + NOTICE_S
    if not is_too_new and frozenset((overlap.node, overlap.other)) not in partitioned:
        raise Violation(f"{overlap.node} started the service while it ran on {overlap.other} (uptime {overlap.at} s)")


def is_served(instances: Sequence[Instance]) -> bool:
    """Return whether clients reach the service."""
    return any(instance.runs and instance.reachable for instance in instances)


def list_service_problems(instances: Sequence[Instance], partitioned: Collection[Pair] = ()) -> list[str]:
    """Return the problems that must not last. ``partitioned``: pairs of nodes that are partitioned now."""
    problems = list(_list_false_statuses(instances).values())
    if any(instance.stop_failed for instance in instances):
        return problems
    runners = [instance.node for instance in instances if instance.runs]
    doubles = (pair for pair in combinations(runners, 2) if frozenset(pair) not in partitioned)
    problems += [f"the service runs on {' and '.join(pair)}" for pair in doubles]
    candidates = [instance.node for instance in instances if instance.can_serve]
    if candidates and not is_served(instances):
        problems.append(f"the service is not served, although {candidates[0]} can serve it")
    return problems


class StatusWatch:
    """Rule 3: measures how long each node has exited 0 while the service was unserved or doubled."""

    def __init__(self) -> None:
        self._seconds: dict[str, float] = {}
        self._last = 0.0

    def observe(self, instances: Sequence[Instance], now: float) -> None:
        """Record an observation. ``now`` is in monotonic seconds. Raises Violation."""
        step = min(now - self._last, OBSERVATION_S)
        self._last = now
        false_statuses = _list_false_statuses(instances)
        self._seconds = {node: self._seconds.get(node, -step) + step for node in false_statuses}
        for node, seconds in self._seconds.items():
            if seconds > NOTICE_S:
                raise Violation(f"{false_statuses[node]}, for more than {NOTICE_S:.0f} s")


def _list_false_statuses(instances: Sequence[Instance]) -> dict[str, str]:
    is_doubled = sum(instance.runs for instance in instances) > 1
    if is_served(instances) and not is_doubled:
        return {}
    problem = "runs twice" if is_doubled else "is not served"
    nodes = (instance.node for instance in instances if instance.exit_code == 0)
    return {node: f"hbctl status on {node} exits 0, and the service {problem}" for node in nodes}
