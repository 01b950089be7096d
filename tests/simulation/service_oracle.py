# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What must be true of a cluster with a service after every step.

1. The service does not run twice.
2. Within a bound it is served, if any node can serve it.
3. Within one monitor interval the status is not 0 if it is unserved or doubled. It is 0 when nothing is wrong.

There are three exceptions, see :class:`Excuse`.
"""

from __future__ import annotations

import enum
from collections import Counter
from itertools import combinations

from module_utils.daemon.core.service_recovery import FAILURE_TIMEOUT_NS, LONGEST_RESTART_PAUSE_NS
from module_utils.daemon.host.resources.services import SLOW_STATUS_NS
from module_utils.daemon.protocol.clock import MS, SECOND
from service_world import APP, DEADTIME_MS, FIRST, INTERVAL_MS, SECOND_VIP, Script, ServiceWorld

from simulator.oracle import Violation
from simulator.world import Watcher

#: A monitor call and a heartbeat come on top of the interval. A call that hangs is noticed later.
STATUS_BOUND_NS = (INTERVAL_MS + 700) * MS
#: Peers hear of a health check when its start period is over, and three tries have failed.
CHECK_BOUND_NS = 40 * SECOND
#: For the end of a conflict: three nodes, each with a slow start and a slow stop.
CONFLICT_BOUND_NS = 60 * SECOND
#: A node on which the service has failed is tried again after the failure timeout. Stops may hang ten times before.
SERVED_BOUND_NS = 2 * FAILURE_TIMEOUT_NS + LONGEST_RESTART_PAUSE_NS

_STOP_FAULTS = (Script.STOP_FAILS, Script.STOP_LIES, Script.STOP_HANGS)
_STATUS_FAULTS = (Script.STATUS_SLOW, Script.STATUS_HANGS)


class Excuse(enum.Enum):
    """What no cluster without fencing can guarantee."""

    PARTITION = "a full partition or a paused machine, until it heals"
    FAILED_STOP = "a group that is kept after a failed stop"
    UNLOCATED_CUT = "a cut that no node can locate"


class ServiceOracle(Watcher):
    """Raises :class:`Violation`. ``excused`` counts how often each exception was needed."""

    def __init__(self) -> None:
        self.excused: Counter[Excuse] = Counter()
        self._apart: dict[frozenset[str], int] = {}  # two nodes -> when they last had no sign of life of each other
        self._starts = self._last_step = 0
        self._doubled_since: int | None = None
        self._wrong_since: int | None = None
        self._unserved_since: int | None = None
        self._next_status_check = self._slow_status_until = 0
        self._not_running: dict[str, int] = {}  # node -> when its daemon was last seen down or frozen

    def on_step(self, world: ServiceWorld) -> None:  # type: ignore[override]
        for left, right in combinations(world.machines, 2):
            pair = frozenset((left, right))
            is_unhealed = pair <= world.firewalls and self._apart.get(pair) == self._last_step
            is_apart = world.paused & pair or not world.list_paths(left, right) or is_unhealed
            if is_apart and world.machines[left].powered and world.machines[right].powered:
                self._apart[pair] = world.now
        self._last_step = world.now
        self._check_once(world)
        self._check_served(world)
        self._check_status(world)

    def note_fault(self) -> None:
        """Bounds count from the last fault."""
        self._doubled_since = self._unserved_since = self._wrong_since = None

    def _check_once(self, world: ServiceWorld) -> None:
        for name, _at in world.starts[self._starts :]:
            for other, since in world.runners.items():
                if other != name and not self._could_not_know(world, name, other, since):
                    raise Violation(f"{name} starts the service while it runs on {other}")
        self._starts = len(world.starts)
        if len(world.runners) < 2 or self._find_excuse_for_double(world) or not all(self._list_attended(world)):
            self._doubled_since = None
        elif self._doubled_since is None:
            self._doubled_since = world.now
        elif world.now > self._doubled_since + CONFLICT_BOUND_NS:
            raise Violation(f"the service keeps running on {sorted(world.runners)}")

    def _could_not_know(self, world: ServiceWorld, name: str, other: str, since: int) -> bool:
        # A slow or hanging script may still be working on an order that was given while the nodes were apart.
        if world.now < self._apart.get(frozenset((name, other)), -CONFLICT_BOUND_NS) + CONFLICT_BOUND_NS // 2:
            self.excused[Excuse.PARTITION] += 1
            return True
        # What an operator starts by hand is known only after a status call, and only if heartbeats can tell it.
        is_told = world.machines[other].is_running() and name not in world.firewalls
        is_checked = world.now > since + STATUS_BOUND_NS + 10 * SECOND and world.scripts[other] not in _STATUS_FAULTS
        return other in world.strays and not (is_told and is_checked)

    def _list_attended(self, world: ServiceWorld) -> list[bool]:
        return [
            world.machines[name].is_running()
            and name not in world.firewalls
            and world.scripts[name] not in _STATUS_FAULTS
            for name in world.runners
        ]

    def _find_excuse_for_double(self, world: ServiceWorld) -> Excuse | None:
        if any(self._apart.get(frozenset(pair)) == world.now for pair in combinations(world.runners, 2)):
            return Excuse.PARTITION
        is_stuck = [
            world.scripts[name] in _STOP_FAULTS or world.now < world.stop_hangs_until[name] for name in world.runners
        ]
        return Excuse.FAILED_STOP if any(is_stuck) else None

    def find_excuse_for_outage(self, world: ServiceWorld) -> Excuse | None:
        if any(script in _STOP_FAULTS for script in world.scripts.values()):
            return Excuse.FAILED_STOP
        if world.paused or any(at == world.now for at in self._apart.values()):
            return Excuse.PARTITION
        holders = {name for ip in (FIRST, SECOND_VIP) for name in world.holding(ip)}
        witnesses = [
            name for name, machine in world.machines.items() if machine.is_running() and world.is_reachable(name)
        ]
        is_cut = any((name, "eth0") in world.blocked for name in holders) and len(witnesses) < 2
        # A firewall on a holder may drop the heartbeats only, or the clients too: no node can tell.
        return Excuse.UNLOCATED_CUT if is_cut or holders & world.firewalls else None

    def _check_served(self, world: ServiceWorld) -> None:
        if is_served(world) or not can_serve(world) or self.find_excuse_for_outage(world):
            self._unserved_since = None
        elif self._unserved_since is None:
            self._unserved_since = world.now
        elif world.now > self._unserved_since + SERVED_BOUND_NS:
            raise Violation("a node can serve, and none does")

    def _check_status(self, world: ServiceWorld) -> None:
        if any(script in _STATUS_FAULTS for script in world.scripts.values()):
            self._slow_status_until = world.now + 20 * SECOND  # a call may have just begun
        self._not_running.update(
            {name: world.now for name, machine in world.machines.items() if not machine.is_running()}
        )
        if is_served(world) and len(world.runners) < 2:
            self._wrong_since = None
            return
        self._wrong_since = world.now if self._wrong_since is None else self._wrong_since
        hangs = world.now < self._slow_status_until
        bound = max(
            STATUS_BOUND_NS + hangs * (SLOW_STATUS_NS + INTERVAL_MS * MS),
            (2 * DEADTIME_MS + 700) * MS * bool(world.firewalls),
            CHECK_BOUND_NS * bool(world.hung),
        )
        if world.now > max(self._wrong_since + bound, self._next_status_check):
            self._next_status_check = world.now + 250 * MS
            statuses = list_problems(world)
            # A daemon can neither notice nor tell anything while it does not run.
            resumed = max((self._not_running.get(name, 0) for name in statuses), default=0)
            # A start script that reports success is believed until the next status call.
            resumed = max(resumed, world.start_ended)
            for name, problems in statuses.items():
                if not problems and world.now > resumed + bound:
                    raise Violation(f"the status of {name} is 0, and the service is unserved or doubled")


def is_served(world: ServiceWorld) -> bool:
    """Do clients reach both addresses, and the service at the address of its group?"""
    if not all(any(map(world.is_reachable, world.holding(ip))) for ip in (FIRST, SECOND_VIP)):
        return False
    return any(
        world.is_reachable(name) and name in world.holding(_find_vip(world, name))
        for name in world.runners.keys() - world.hung
    )


def can_serve(world: ServiceWorld) -> bool:
    """Is there a node with a daemon, a way to the clients, and a service that works?"""
    return any(
        machine.is_running()
        and world.is_reachable(name)
        and world.scripts[name] in (Script.WORKS, Script.SLOW, Script.STATUS_SLOW)
        for name, machine in world.machines.items()
    )


def list_problems(world: ServiceWorld) -> dict[str, list[str]]:
    """Node -> the codes of the problems in its status, for each daemon that runs."""
    nodes = {name: machine.node for name, machine in world.machines.items() if machine.is_running()}
    return {
        name: [problem["code"] for problem in node.snapshot(world.now)["problems"]]  # type: ignore[attr-defined]
        for name, node in nodes.items()
        if node is not None
    }


def _find_vip(world: ServiceWorld, name: str) -> str:
    group = next(group for group in world.machines[name].configuration.groups if APP in group.resources)
    return SECOND_VIP if group.key == SECOND_VIP else FIRST
