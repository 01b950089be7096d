# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets a provider route an address to this node, for as long as this node announces its group.

One call is not enough. A slow call of the former holder may take effect later, and a peer may have held the group
without this node ever hearing of it. So the route is checked again, as ``CallSchedule`` says: by the status command, or
without one by assigning again. No takeover, hand-over or heartbeat waits for a call.
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Callable

from ....programs.cloud_calls import CallSchedule
from ...protocol.clock import SECOND
from ...protocol.effects import Level
from ...protocol.reasons import Problem
from ..process.commands import build_command_task, find_start_error

if TYPE_CHECKING:
    from collections.abc import Mapping

    from ...config.model import CloudCommand, Configuration
    from ..loop import Loop, Timer
    from ..process.worker import Outcome, Runner

#: between the last call and the one for a new announcement
SHORTEST_PAUSE_NS = 1 * SECOND
_ROUTED_ELSEWHERE = 1


class _Route:
    """The address of one group. ``commands``: by their kind."""

    def __init__(self, key: str) -> None:
        self.key = key
        self.commands: dict[str, CloudCommand] = {}
        self.error = ""  # why it may not lead here
        self.is_busy = False
        self.is_outdated = False  # the group was announced after the last call began
        self.called_ns = -SHORTEST_PAUSE_NS
        self.timer: Timer | None = None


class CloudAddresses:
    """The routes of all groups. The calls for one group never overlap."""

    def __init__(self, loop: Loop, runner: Runner, log: Callable[[Level, str, Mapping[str, str]], None]) -> None:
        self._loop = loop
        self._runner = runner
        self._log = log
        self._routes: dict[str, _Route] = {}
        self._announced: set[str] = set()
        self._node = ""
        self._systemd = False

    def configure(self, configuration: Configuration, node: str, *, systemd: bool) -> None:
        """Use these commands from now on. A held group whose commands have changed is assigned again."""
        self._node = node
        self._systemd = systemd
        commands: dict[str, dict[str, CloudCommand]] = {}
        for command in configuration.settings.cloud_commands:
            key = next(group.key for group in configuration.groups if group.has_name(command.group))
            commands.setdefault(key, {})[command.kind] = command
        self._routes = {key: self._routes.get(key) or _Route(key) for key in commands}
        for key, route in self._routes.items():
            if route.commands != commands[key]:
                route.commands = commands[key]
                self.set_announced(key, key in self._announced)

    def set_announced(self, key: str, is_announced: bool) -> None:
        """Begin to assign the address of a group with the next iteration of the loop, or make no further call."""
        (self._announced.add if is_announced else self._announced.discard)(key)
        route = self._routes.get(key)
        if route is None or not is_announced:
            return
        route.error = f"{_describe_command(route.commands['assign'])} has not ended yet"
        route.is_outdated = True
        if not route.is_busy:
            self._begin_calls(route)

    def list_problems(self) -> list[Problem]:
        """Return a problem for each held group whose address may lead elsewhere."""
        routes = (route for route in self._routes.values() if route.error and self._is_wanted(route))
        return [Problem("cloud-not-routed", self._build_facts(route)) for route in routes]

    def _is_wanted(self, route: _Route) -> bool:
        return route.key in self._announced and self._routes.get(route.key) is route

    def _build_facts(self, route: _Route) -> dict[str, str]:
        return {"group": route.key, "node": self._node, "detail": route.error}

    def _begin_calls(self, route: _Route) -> None:
        interval_s = route.commands.get("status", route.commands["assign"]).interval_ms / 1000
        start_ns = max(self._loop.now(), route.called_ns + SHORTEST_PAUSE_NS)
        self._set_timer(route, CallSchedule(interval_s, start_ns / SECOND, has_status="status" in route.commands))

    def _set_timer(self, route: _Route, schedule: CallSchedule) -> None:
        if route.timer is not None:
            route.timer.cancel()
        kind, due_s = schedule.get_next_call()
        due_ns = max(self._loop.now(), round(due_s * SECOND))
        route.timer = self._loop.call_at(due_ns, partial(self._call, route, schedule, kind))

    def _call(self, route: _Route, schedule: CallSchedule, kind: str) -> None:
        if not self._is_wanted(route):
            return
        command = route.commands[kind]
        route.is_busy = True
        route.is_outdated = False
        route.called_ns = self._loop.now()
        task = build_command_task(command.target, "root", command.timeout_ms, systemd=self._systemd)
        self._runner.run(task, partial(self._on_result, route, schedule, command))

    def _on_result(self, route: _Route, schedule: CallSchedule, command: CloudCommand, outcome: Outcome) -> None:
        route.is_busy = False
        if not self._is_wanted(route):
            return
        if route.is_outdated:
            self._begin_calls(route)
            return
        now_s = self._loop.now() / SECOND
        if command.kind == "assign":
            schedule.note_assignment(now_s, has_succeeded=outcome.ok)
        elif outcome.ok or _is_routed_elsewhere(command, outcome):
            schedule.note_route(now_s, is_here=outcome.ok)
        else:
            schedule.note_unknown_route(now_s)
        if not outcome.ok:
            self._set_error(route, describe_failure(command, outcome))
        elif command.kind == "status" or "status" not in route.commands:
            self._set_error(route, "")
        self._set_timer(route, schedule)

    def _set_error(self, route: _Route, error: str) -> None:
        if error != route.error:
            route.error = error
            level, code = (Level.WARNING, "cloud-not-routed") if error else (Level.NOTICE, "cloud-assigned")
            self._log(level, code, self._build_facts(route))


def describe_failure(command: CloudCommand, outcome: Outcome) -> str:
    """Return what a call means that has not exited with 0."""
    if _is_routed_elsewhere(command, outcome):
        return f"{_describe_command(command)} says that it is routed elsewhere"
    return f"{_describe_command(command)} fails: {outcome.describe()}"


def _is_routed_elsewhere(command: CloudCommand, outcome: Outcome) -> bool:
    return command.kind == "status" and outcome.code == _ROUTED_ELSEWHERE and not find_start_error(outcome)


def _describe_command(command: CloudCommand) -> str:
    return f"{command.target[0]} (user root)"
