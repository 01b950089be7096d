# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Performs TakeGroup, StopServices and ReleaseGroup, with one procedure per group at a time.

Addresses are added and announced inside the call, without starting a program and without disk access. Services then
start one by one, left to right. A service that already runs is left running.

A new request replaces the current procedure as soon as its script has ended; a pause ends at once. So a script never
runs twice at the same time. Every procedure asks the scripts for the current state, so it can be repeated after a
crash. A report is a step of a procedure too, and its receiver may send the next request at once.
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
from ..net.addresses import run_all_batches
from ..process.worker import Outcome, Runner, Task
from .services import Operation, Pause, Permission, Services

if TYPE_CHECKING:
    from ...config.model import Group, Service
    from ..loop import Loop, Timer
    from ..net.addresses import Addresses
    from ..net.announce import Announcer

READY_POLL_NS = MS // 5
READY_TIMEOUT_NS = 1 * SECOND
ANNOUNCED_POLL_NS = 1 * MS
#: After a conflict, the call that the other node has made gets so long to end.
START_AGAIN_NS = 1 * SECOND
#: Stands for the group in log lines about a service that is stopped by itself.
_NO_GROUP = "(no group)"


#: None: go on with the next iteration of the loop.
Step = Union[Task, Pause, Permission, GroupReport, None]
Procedure = Generator[Step, Optional[Outcome], None]


@dataclass
class _Progress:
    """The progress of the work on one group."""

    procedure: Procedure | None = None
    busy: bool = False  # a script runs
    timer: Timer | None = None
    next: Procedure | None = None
    poll_timer: Timer | None = None  # addresses are up, but not ready for their packets, or not all announced
    request_count: int = 0  # the number of requests so far
    wanted: bool = False  # the last request was to take it
    services_down: bool = False
    is_hung: bool = False  # its health check fails, and its services have not been ended yet
    is_contested: bool = False  # another node may have started its services since they were started here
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
        """Store the parts and callbacks. ``report`` may send the next request before it returns."""
        self._loop = loop
        self._runner = runner
        self._addresses = addresses
        self._announcer = announcer
        self._report = report
        self._log = log
        self._services = services
        self._groups_by_service: dict[str, list[str]] = {}  # service -> the configured groups that have it
        self._unwanted: dict[str, _Progress] = {}  # by service
        self._groups: dict[str, Group] = {}  # and those that the last reload took out: they may have to be stopped
        self._configured: frozenset[str] = frozenset()
        self._progress: dict[str, _Progress] = {}
        self.last_take_us: dict[str, int] = {}

    def configure(self, groups: Sequence[Group], queued: AbstractSet[str] = frozenset()) -> None:
        """Set the configured groups.

        A removed group is kept so that it can be stopped: until the next reload, and as long as it is up or
        ``queued``.
        """
        self._groups_by_service = {}
        for group in groups:
            for service in group.services():
                self._groups_by_service.setdefault(service.label(), []).append(group.key)
        former = self._configured
        self._configured = frozenset(group.key for group in groups)
        for key in self._groups.keys() - self._configured - former - queued:
            if not self._addresses.has_group(key) and (
                key not in self._progress or self._progress[key].procedure is None
            ):
                del self._groups[key]
                self._progress.pop(key, None)
        self._groups.update({group.key: group for group in groups})

    def adopt_leftovers(self, groups: Sequence[Group], services: Sequence[Service]) -> frozenset[str]:
        """Return the keys of the groups of which an earlier daemon has left addresses or one of these ``services``.

        Call this at the start. All services of these groups count as owned until they are stopped.
        """
        users = map(self.list_groups_with, services)
        keys = self._addresses.find_leftover_groups().union(*(keys for keys in users if len(keys) == 1))
        self._services.adopt([*services, *(item for group in groups if group.key in keys for item in group.services())])
        return keys

    def list_groups_with(self, service: Service) -> Sequence[str]:
        """Return the keys of the configured groups that have this service."""
        return self._groups_by_service.get(service.label(), ())

    def count_addresses(self, key: str) -> int:
        """Return how many addresses a group has."""
        return len(self._addresses.get_placements(key))

    def take(self, key: str, old_key: str = "") -> Iterator[None]:
        """Take a group: add and announce its addresses, then start its services. Yields between batches of
        addresses.

        IPv6 addresses are announced when the kernel accepts their packets. ADDRESSES_UP is reported only after all
        addresses were announced, because the old holder then removes them. An error is reported as START_FAILED.
        """
        start_ns = time.perf_counter_ns()
        if old_key:
            self._addresses.rename_group(old_key, key)
            if old_key in self._progress:
                self._progress[key] = self._progress.pop(old_key)
        if key not in self._configured:
            return  # a reload took it out while this request waited; its release follows
        self._cancel_polling(key)
        self._progress[key].wanted = True
        problem = yield from self._addresses.add(key)
        if problem is None:
            self._announce_when_ready(key, start_ns, time.perf_counter_ns(), self._loop.now() + READY_TIMEOUT_NS)
        else:
            self._start_procedure(key, self._start_group, problem, self._addresses.missing_interfaces.get(key, ""))

    def _announce_when_ready(self, key: str, start_ns: int, added_ns: int, deadline: int) -> None:
        progress = self._progress.setdefault(key, _Progress())
        progress.poll_timer = None
        now = self._loop.now()
        if not self._addresses.is_ready(key) and now < deadline:
            retry = partial(self._announce_when_ready, key, start_ns, added_ns, deadline)
            progress.poll_timer = self._loop.call_at(now + READY_POLL_NS, retry)
            return
        ready = time.perf_counter_ns()
        self._announcer.announce(key)
        timings = {"add_us": (added_ns - start_ns) // 1000, "ready_us": (ready - added_ns) // 1000}
        timings["garp_us"] = (time.perf_counter_ns() - ready) // 1000
        self.last_take_us = timings
        self._report_when_announced(key, timings)

    def _report_when_announced(self, key: str, timings: dict[str, int]) -> None:
        progress = self._progress[key]
        progress.poll_timer = None
        if not self._announcer.is_announced(key):
            retry = partial(self._report_when_announced, key, timings)
            progress.poll_timer = self._loop.call_at(self._loop.now() + ANNOUNCED_POLL_NS, retry)
            return
        request_count = progress.request_count
        self._report(GroupReport(key, Stage.ADDRESSES_UP))
        facts = {"group": key, "addresses": str(len(self._addresses.get_placements(key)))}
        self._log(Level.NOTICE, "addresses-up", {**facts, **{name: str(value) for name, value in timings.items()}})
        if progress.request_count == request_count:  # else the report has led to another request, and that one counts
            self._start_procedure(key, self._start_group, None)

    def _cancel_polling(self, key: str) -> None:
        poll_timer = self._progress.setdefault(key, _Progress()).poll_timer
        if poll_timer is not None:
            poll_timer.cancel()

    def stop_services(self, key: str) -> None:
        """Stop the services of a group. Its addresses stay, but are no longer announced."""
        self._cancel_take(key)
        self._start_procedure(key, self._stop_group, False)

    def release(self, key: str, addresses_first: bool = False) -> None:
        """Stop the services of a group and remove its addresses."""
        self._cancel_take(key)
        if addresses_first and self._progress[key].busy:
            run_all_batches(self._addresses.remove(key))  # the script that runs now may take minutes
        self._start_procedure(key, self._stop_group, True, addresses_first)

    def abandon(self, key: str, reason: str) -> None:
        """Stop a group and report that its start has failed."""
        self._cancel_take(key)
        self._start_procedure(key, self._roll_back_group, reason)

    def mark_hung(self, key: str) -> None:
        """Let the next start or stop of a group end its services first, the last one by force."""
        self._progress.setdefault(key, _Progress()).is_hung = True

    def start_again(self, key: str) -> None:
        """Restart the stateless services of a held group, as soon as its start has ended."""
        progress = self._progress.get(key)
        if progress is not None and progress.wanted and progress.started_with:
            progress.is_contested = True
            if progress.procedure is None and progress.poll_timer is None:
                self._start_procedure(key, self._start_stateless_services)

    def stop_unwanted(self, label: str) -> None:
        """Stop a single service that must not run here. Does nothing while that stop is in progress."""
        service = self._services.find_service(label)
        progress = self._unwanted.setdefault(label, _Progress())
        if service is not None and progress.procedure is None:
            progress.procedure = self._stop_single_service(service)
            self._advance_procedure(label, progress, None)

    def _cancel_take(self, key: str) -> None:
        self._cancel_polling(key)
        self._progress[key].wanted = False
        self._announcer.silence(key)

    def is_busy(self) -> bool:
        """Return whether any group has a procedure in progress."""
        return any(progress.procedure is not None for progress in self._progress.values())

    # --- procedures ---------------------------------------------------------------------------------------

    def _start_group(self, group: Group, progress: _Progress, problem: str | None, interface: str = "") -> Procedure:
        """Start the services of a group. Roll back if ``problem`` is set, or if a start fails and recovery is off."""
        key = group.key
        services = group.services()
        # without its addresses a group that ran here is stopped as a whole
        started = [service for service in progress.started_with if problem is not None and service in services]
        removed = [service for service in progress.started_with if service not in services]
        for service in reversed(
            removed
        ):  # a reload took it out of the group; if it does not stop, recovery tries again
            yield from self._stop_service(key, service)
        if progress.is_hung and problem is None:
            stop_error = yield from self._stop_services(key, services, is_restart=True)
            if stop_error is not None:
                yield GroupReport(key, Stage.STOP_FAILED, stop_error)
                return
        progress.is_contested = False
        was_running = set(progress.started_with)
        progress.services_down = False
        progress.started_with = services
        if problem is None:
            for service in services:
                started.append(service)
                problem = yield from self._services.start(key, service)
                if problem is not None and self._services.recovery_enabled:
                    yield GroupReport(key, Stage.SERVICE_FAILED, problem)
                    return
                if problem is not None:
                    break
        if problem is None:
            yield GroupReport(key, Stage.STARTED)
            yield from self._start_stateless_services(group, progress)
            return
        running = [service for service in services if service in started or service in was_running]
        yield from self._roll_back_group(group, progress, problem, interface, running)

    def _start_stateless_services(self, group: Group, progress: _Progress) -> Procedure:
        while progress.is_contested and any(map(self._services.is_stateless, progress.started_with)):
            yield Pause(START_AGAIN_NS)
            progress.is_contested = False
            for service in filter(self._services.is_stateless, progress.started_with):
                yield from self._services.start_again(group.key, service)

    def _roll_back_group(
        self,
        group: Group,
        progress: _Progress,
        problem: str,
        interface: str = "",
        services: Sequence[Service] | None = None,
    ) -> Procedure:
        """Stop the services and remove the addresses of a group whose start has failed, and report the result."""
        key = group.key
        progress.wanted = False
        self._announcer.silence(key)
        stop_error = yield from self._stop_services(key, group.services() if services is None else services)
        if stop_error is None:
            stop_error = yield from self._addresses.remove(key)
        if stop_error is not None:
            yield GroupReport(key, Stage.STOP_FAILED, stop_error)
            return
        progress.services_down = True
        progress.started_with = ()
        yield GroupReport(key, Stage.START_FAILED, problem, interface)

    def _stop_group(
        self, group: Group, progress: _Progress, remove_addresses: bool, addresses_first: bool = False
    ) -> Procedure:
        """Stop the services of a group, remove its addresses if requested, and report the result."""
        key = group.key
        services = () if progress.services_down else tuple(dict.fromkeys((*progress.started_with, *group.services())))
        if services and addresses_first and (yield from self._addresses.remove(key)) is None:
            yield GroupReport(key, Stage.ADDRESSES_DOWN)
        stop_error = yield from self._stop_services(key, services)
        if stop_error is not None:
            yield GroupReport(key, Stage.STOP_FAILED, stop_error)
            return
        progress.services_down = True
        progress.started_with = ()
        if not remove_addresses:
            yield GroupReport(key, Stage.SERVICES_STOPPED)
            return
        stop_error = yield from self._addresses.remove(key)
        yield GroupReport(key, Stage.STOPPED if stop_error is None else Stage.STOP_FAILED, stop_error or "")

    def _stop_single_service(self, service: Service) -> Procedure:
        yield from self._stop_service(_NO_GROUP, service)

    def _stop_services(self, key: str, services: Sequence[Service], *, is_restart: bool = False) -> Operation:
        progress = self._progress.get(key, _Progress())
        # Clients talk to the last service. Those before it may have data to save, and get their usual stop.
        hung = [service for service in services if service.name != "MailTo"][-1:] if progress.is_hung else []
        progress.is_hung = False
        for service in reversed(services):
            if service in hung:
                stop_error = yield from self._services.stop(key, service, lambda: False, is_hung=True)
            else:
                stop_error = yield from self._stop_service(key, service)
            if stop_error is not None:
                return stop_error
            if is_restart:
                self._services.adopt([service])  # no peer may see it as stopped
        return None

    def _stop_service(self, key: str, service: Service) -> Operation:
        def is_needed() -> bool:
            others = (other for other in self.list_groups_with(service) if other != key)
            return any(other in self._progress and self._progress[other].wanted for other in others)

        return self._services.stop(key, service, is_needed)

    # --- running procedures -------------------------------------------------------------------------------

    def _start_procedure(self, key: str, build_procedure: Callable[..., Procedure], *details: object) -> None:
        """Replace the group's current procedure, now or when its running script has ended.

        The procedure keeps its group and progress objects, even if a reload renames the group.
        """
        progress = self._progress.setdefault(key, _Progress())
        progress.request_count += 1
        procedure = build_procedure(self._groups[key], progress, *details)
        if progress.busy:
            progress.next = procedure
            return
        if progress.timer is not None:
            progress.timer.cancel()
            progress.timer = None
        if progress.procedure is not None:
            progress.procedure.close()
        progress.procedure = procedure
        self._advance_procedure(key, progress, None)

    def _advance_procedure(self, key: str, progress: _Progress, outcome: Outcome | None) -> None:
        """Run the group's procedure until it ends, or until it waits for a script, a pause or a permission."""
        if progress.next is not None:
            if progress.procedure is not None:
                progress.procedure.close()
            progress.procedure = progress.next
            progress.next = None
            outcome = None
        procedure = progress.procedure
        while procedure is not None and progress.procedure is procedure:  # a report may have led to another request
            try:
                step = procedure.send(outcome)
            except StopIteration:
                progress.procedure = None
                self._services.publish()
                return
            self._services.publish()  # peers learn that a service has stopped before they learn it of the group
            if progress.procedure is not procedure:
                return
            if isinstance(step, Permission):
                self._services.wait_for_permission(step.service, lambda: self._resume(key, progress))
                return
            if isinstance(step, GroupReport):
                outcome = None
                self._report(step)
            elif isinstance(step, Task):
                progress.busy = True
                self._runner.run(step, lambda result: self._on_script_exit(key, progress, result))
                return
            else:
                pause_ns = step.ns if step is not None else 0
                progress.timer = self._loop.call_at(self._loop.now() + pause_ns, lambda: self._resume(key, progress))
                return

    def _on_script_exit(self, key: str, progress: _Progress, outcome: Outcome) -> None:
        progress.busy = False
        self._advance_procedure(key, progress, outcome)

    def _resume(self, key: str, progress: _Progress) -> None:
        progress.timer = None
        self._advance_procedure(key, progress, None)
