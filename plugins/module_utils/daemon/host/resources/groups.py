# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries out TakeGroup, StopServices and ReleaseGroup, one procedure per group at a time.

The hot path - addresses up and announced - happens inside the call, without a program being started and without
the disk. Services follow one by one, left to right, each asked for its status first: what runs is left running.
A new order replaces the procedure that is under way as soon as its current script has ended (a pause ends at
once); that script is never run twice at the same time. Every procedure starts from what the scripts say, not from
memory, so it may be repeated after a crash. A report is a step of a procedure like any other: whoever hears it may
give the next order at once.
"""

from __future__ import annotations

import time
from collections.abc import Generator, Iterator, Mapping, Sequence
from collections.abc import Set as AbstractSet
from dataclasses import dataclass
from functools import partial
from typing import TYPE_CHECKING, Callable, Optional, Union

from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from ...protocol.events import GroupReport, Stage
from ..net.addresses import at_once
from ..process.worker import Outcome, Runner, Task
from .services import Operation, Pause, Permission, Services

if TYPE_CHECKING:
    from ...config.model import Group, Service
    from ..loop import Loop, Timer
    from ..net.addresses import Addresses
    from ..net.announce import Announcer

READY_LOOK_NS = MS // 5
READY_PATIENCE_NS = 1 * SECOND
ANNOUNCED_LOOK_NS = 1 * MS
#: Stands for the group in log lines about a service that is stopped by itself.
_NO_GROUP = "(no group)"


#: None: go on with the next turn of the loop.
Step = Union[Task, Pause, Permission, GroupReport, None]
Procedure = Generator[Step, Optional[Outcome], None]


@dataclass
class _Work:
    """What is going on with one group."""

    procedure: Procedure | None = None
    busy: bool = False  # a script runs
    timer: Timer | None = None
    next: Procedure | None = None
    waiting: Timer | None = None  # addresses are up, but not ready for their packets, or not all announced
    orders: int = 0  # how many were given so far
    wanted: bool = False  # the last order was to take it
    services_down: bool = False
    started_with: tuple[Service, ...] = ()


class Groups:
    """All groups of this node."""

    def __init__(
        self,
        loop: Loop,
        runner: Runner,
        addresses: Addresses,
        announcer: Announcer,
        services: Services,
        *,
        report: Callable[[GroupReport], None],
        log: Callable[[Level, str, Mapping[str, str]], None],
    ) -> None:
        """``report`` may give the next order before it returns; ``log(level, code, facts)``."""
        self._loop, self._runner, self._addresses, self._announcer = loop, runner, addresses, announcer
        self._report, self._log = report, log
        self._services = services
        self._users: dict[str, list[str]] = {}  # service -> the configured groups that have it
        self._unwanted: dict[str, _Work] = {}  # by service
        self._groups: dict[str, Group] = {}  # and those that the last reload took out: they may have to be stopped
        self._configured: frozenset[str] = frozenset()
        self._work: dict[str, _Work] = {}
        self.last_take_us: dict[str, int] = {}

    def configure(self, groups: Sequence[Group], ordered: AbstractSet[str] = frozenset()) -> None:
        """These groups from now on. Groups that vanish now can still be stopped, and so can those that
        are still up or for which an order waits."""
        self._users = {}
        for group in groups:
            for service in group.services():
                self._users.setdefault(service.label(), []).append(group.key)
        former, self._configured = self._configured, frozenset(group.key for group in groups)
        for key in self._groups.keys() - self._configured - former - ordered:
            if not self._addresses.has_group(key) and (key not in self._work or self._work[key].procedure is None):
                del self._groups[key]
                self._work.pop(key, None)
        self._groups.update({group.key: group for group in groups})

    def inherit(self, groups: Sequence[Group], services: Sequence[Service]) -> frozenset[str]:
        """At the start: the keys of the groups of which an earlier daemon has left addresses, or one of these
        ``services``. All services of such groups count as ours until they are stopped."""
        users = map(self.list_users, services)
        keys = self._addresses.leftovers().union(*(keys for keys in users if len(keys) == 1))
        self._services.inherit(
            [*services, *(item for group in groups if group.key in keys for item in group.services())]
        )
        return keys

    def list_users(self, service: Service) -> Sequence[str]:
        """The keys of the configured groups that have this service."""
        return self._users.get(service.label(), ())

    def size(self, key: str) -> int:
        """How many addresses a group has."""
        return len(self._addresses.places(key))

    def take(self, key: str, formerly: str = "") -> Iterator[None]:
        """TakeGroup, in steps: of many addresses each is a portion. At its end the addresses are up, and announced
        (IPv6: as soon as the kernel takes their packets; a large set: in slices), or START_FAILED is reported.
        ADDRESSES_UP follows when every address was announced, because the giver removes them then."""
        began = time.perf_counter_ns()
        if formerly:
            self._addresses.rename(formerly, key)
            if formerly in self._work:
                self._work[key] = self._work.pop(formerly)
        if key not in self._configured:
            return  # a reload took it out while this order waited; its release follows
        self._forget_waiting(key)
        self._work[key].wanted = True
        problem = yield from self._addresses.add(key)
        if problem is None:
            self._announce_when_ready(key, began, time.perf_counter_ns(), self._loop.now() + READY_PATIENCE_NS)
        else:
            self._order(key, self._taking, problem, self._addresses.missing.get(key, ""))

    def _announce_when_ready(self, key: str, began: int, added: int, patience_ends: int) -> None:
        work = self._work.setdefault(key, _Work())
        work.waiting = None
        now = self._loop.now()
        if not self._addresses.ready(key) and now < patience_ends:
            again = partial(self._announce_when_ready, key, began, added, patience_ends)
            work.waiting = self._loop.call_at(now + READY_LOOK_NS, again)
            return
        ready = time.perf_counter_ns()
        self._announcer.announce(key)
        us = {"add_us": (added - began) // 1000, "ready_us": (ready - added) // 1000}
        us["garp_us"] = (time.perf_counter_ns() - ready) // 1000
        self.last_take_us = us
        self._report_when_announced(key, us)

    def _report_when_announced(self, key: str, us: dict[str, int]) -> None:
        work = self._work[key]
        work.waiting = None
        if not self._announcer.announced(key):
            again = partial(self._report_when_announced, key, us)
            work.waiting = self._loop.call_at(self._loop.now() + ANNOUNCED_LOOK_NS, again)
            return
        orders = work.orders
        self._report(GroupReport(key, Stage.ADDRESSES_UP))
        facts = {"group": key, "addresses": str(len(self._addresses.places(key)))}
        self._log(Level.NOTICE, "addresses-up", {**facts, **{name: str(value) for name, value in us.items()}})
        if work.orders == orders:  # else the report has led to another order, and that one counts
            self._order(key, self._taking, None)

    def _forget_waiting(self, key: str) -> None:
        waiting = self._work.setdefault(key, _Work()).waiting
        if waiting is not None:
            waiting.cancel()

    def stop_services(self, key: str) -> None:
        """StopServices: the addresses stay, but are no longer announced."""
        self._give_up(key)
        self._order(key, self._releasing, False)

    def release(self, key: str, addresses_first: bool = False) -> None:
        """ReleaseGroup."""
        self._give_up(key)
        if addresses_first and self._work[key].busy:
            at_once(self._addresses.remove(key))  # the script that runs now may take minutes
        self._order(key, self._releasing, True, addresses_first)

    def abandon(self, key: str, reason: str) -> None:
        """AbandonGroup."""
        self._give_up(key)
        self._order(key, self._failing, reason)

    def stop_unwanted(self, label: str) -> None:
        """StopService; harmless while that stop is under way."""
        service, work = self._services.lookup(label), self._unwanted.setdefault(label, _Work())
        if service is not None and work.procedure is None:
            work.procedure = self._stopping_unwanted(service)
            self._advance(label, work, None)

    def _give_up(self, key: str) -> None:
        self._forget_waiting(key)
        self._work[key].wanted = False
        self._announcer.silence(key)

    def busy(self) -> bool:
        """Is any procedure under way?"""
        return any(work.procedure is not None for work in self._work.values())

    # --- procedures ---------------------------------------------------------------------------------------

    def _taking(self, group: Group, work: _Work, problem: str | None, interface: str = "") -> Procedure:
        key, services = group.key, group.services()
        # without its addresses a group that ran here is stopped as a whole
        started = [service for service in work.started_with if problem is not None and service in services]
        gone = [service for service in work.started_with if service not in services]
        for service in reversed(gone):  # a reload took it out of the group; if it does not stop, recovery tries again
            yield from self._stop_service(key, service)
        was_running = set(work.started_with)
        work.services_down, work.started_with = False, services
        for service in services if problem is None else ():
            started.append(service)
            problem = yield from self._services.start(key, service)
            if problem is not None and self._services.recovery_enabled:
                yield GroupReport(key, Stage.SERVICE_FAILED, problem)
                return
            if problem is not None:
                break
        if problem is None:
            yield GroupReport(key, Stage.STARTED)
            return
        running = [service for service in services if service in started or service in was_running]
        yield from self._failing(group, work, problem, interface, running)

    def _failing(
        self, group: Group, work: _Work, problem: str, interface: str = "", services: Sequence[Service] | None = None
    ) -> Procedure:
        key = group.key
        work.wanted = False
        self._announcer.silence(key)
        stuck = yield from self._stop_services(key, group.services() if services is None else services)
        if stuck is None:
            stuck = yield from self._addresses.remove(key)
        if stuck is not None:
            yield GroupReport(key, Stage.STOP_FAILED, stuck)
            return
        work.services_down, work.started_with = True, ()
        yield GroupReport(key, Stage.START_FAILED, problem, interface)

    def _releasing(self, group: Group, work: _Work, addresses: bool, addresses_first: bool = False) -> Procedure:
        key = group.key
        services = () if work.services_down else tuple(dict.fromkeys((*work.started_with, *group.services())))
        if services and addresses_first and (yield from self._addresses.remove(key)) is None:
            yield GroupReport(key, Stage.ADDRESSES_DOWN)
        stuck = yield from self._stop_services(key, services)
        if stuck is not None:
            yield GroupReport(key, Stage.STOP_FAILED, stuck)
            return
        work.services_down, work.started_with = True, ()
        if not addresses:
            yield GroupReport(key, Stage.SERVICES_STOPPED)
            return
        stuck = yield from self._addresses.remove(key)
        yield GroupReport(key, Stage.STOPPED if stuck is None else Stage.STOP_FAILED, stuck or "")

    def _stopping_unwanted(self, service: Service) -> Procedure:
        yield from self._stop_service(_NO_GROUP, service)

    def _stop_services(self, key: str, services: Sequence[Service]) -> Operation:
        for service in reversed(services):
            stuck = yield from self._stop_service(key, service)
            if stuck is not None:
                return stuck
        return None

    def _stop_service(self, key: str, service: Service) -> Operation:
        def is_needed() -> bool:
            others = (other for other in self.list_users(service) if other != key)
            return any(other in self._work and self._work[other].wanted for other in others)

        return self._services.stop(key, service, is_needed)

    # --- running them -------------------------------------------------------------------------------------

    def _order(self, key: str, make: Callable[..., Procedure], *details: object) -> None:
        """What waits here for a service keeps its group and its work, whatever a reload calls them meanwhile."""
        work = self._work.setdefault(key, _Work())
        work.orders += 1
        procedure = make(self._groups[key], work, *details)
        if work.busy:
            work.next = procedure
            return
        if work.timer is not None:
            work.timer.cancel()
            work.timer = None
        if work.procedure is not None:
            work.procedure.close()
        work.procedure = procedure
        self._advance(key, work, None)

    def _advance(self, key: str, work: _Work, outcome: Outcome | None) -> None:
        if work.next is not None:
            if work.procedure is not None:
                work.procedure.close()
            work.procedure, work.next, outcome = work.next, None, None
        procedure = work.procedure
        while procedure is not None and work.procedure is procedure:  # a report may have led to another order
            try:
                step = procedure.send(outcome)
            except StopIteration:
                work.procedure = None
                self._services.publish()
                return
            self._services.publish()  # peers learn that a service has stopped before they learn it of the group
            if work.procedure is not procedure:
                return
            if isinstance(step, Permission):
                self._services.wait_for_permission(step.service, lambda: self._resume(key, work))
                return
            if isinstance(step, GroupReport):
                outcome = None
                self._report(step)
            elif isinstance(step, Task):
                work.busy = True
                self._runner.run(step, lambda result: self._done(key, work, result))
                return
            else:
                pause_ns = step.ns if step is not None else 0
                work.timer = self._loop.call_at(self._loop.now() + pause_ns, lambda: self._resume(key, work))
                return

    def _done(self, key: str, work: _Work, outcome: Outcome) -> None:
        work.busy = False
        self._advance(key, work, outcome)

    def _resume(self, key: str, work: _Work) -> None:
        work.timer = None
        self._advance(key, work, None)
