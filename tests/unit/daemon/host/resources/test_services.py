# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The monitor of a systemd unit, and what is reported about a service that has a password among its arguments."""

from __future__ import annotations

import itertools
import signal
import subprocess
from dataclasses import replace
from pathlib import Path
from typing import Any, cast
from unittest.mock import Mock

import pytest
from module_utils.daemon.config.model import Service, Settings
from module_utils.daemon.host.process.worker import Outcome, Task
from module_utils.daemon.host.resources.agents import AgentPaths
from module_utils.daemon.host.resources.services import CHANGING_LIMIT_NS, Operation, Services
from module_utils.daemon.protocol.clock import SECOND
from module_utils.daemon.protocol.events import ServiceState

SETTINGS = replace(Settings(("n1",), ()), monitor_interval_ms=2000, service_restarts=2)


class MachineWithUnits:
    def is_masked(self, _unit: str) -> bool:
        return False

    def is_executable(self, path: str) -> bool:
        return path.endswith("/script")

    def has_unit(self, _unit: str) -> bool:
        return True


MACHINE: Any = MachineWithUnits()


@pytest.mark.parametrize(("down", "up", "is_dead"), [(1, 0, True), (3, 1, True), (1, 3, False), (30, 60, False)])
def test_a_unit_that_systemd_restarts_is_dead_only_if_it_is_mostly_down(
    virtual: Any, runner: Any, down: int, up: int, is_dead: bool
) -> None:
    unit = Service("web")
    states = set()
    services = Services(
        virtual, runner, report=lambda seen: states.add(seen.states["web"]), save=lambda _: None, log=lambda *_: None
    )
    services.configure([unit], AgentPaths(MACHINE), SETTINGS)
    services.adopt([unit])
    services.start_monitoring()
    for call in range(3 * CHANGING_LIMIT_NS // (2 * SECOND)):
        virtual.run_until(call * 2 * SECOND)
        runner.end(Outcome(0, "ActiveState=activating" if call % (down + up) < down else "ActiveState=active"))
    assert (ServiceState.DEAD in states) is is_dead


def test_the_socket_of_a_unit_is_started_and_stopped_with_it(virtual: Any, runner: Any) -> None:
    unit = Service("web")
    commands = []
    services = Services(virtual, runner, report=lambda _: None, save=lambda _: None, log=lambda *_: None)
    services.configure([unit], AgentPaths(MACHINE), SETTINGS)
    answer = Outcome(0, "ActiveState=inactive\nTriggeredBy=web.socket web.timer web.mount\n")
    for operation in (services.start("vip", unit), services.stop("vip", unit, lambda: False)):
        steps = [next(operation), *map(operation.send, [answer] * 5)]
        commands += [step.argv[1:] for step in steps if isinstance(step, Task) and "show" not in step.argv]
    assert commands == [(verb, "web.socket", "web.timer", "web.service") for verb in ("start", "stop")]


def run_operation(operation: Operation, outcome: Outcome) -> str | None:
    """Answer each step with the same outcome, and return the error."""
    try:
        next(operation)
        while True:
            operation.send(outcome)
    except StopIteration as end:
        return cast("str | None", end.value)


@pytest.mark.parametrize("code", [0, 1])
@pytest.mark.parametrize("output", ["running", "stopped"])
def test_the_arguments_of_a_service_are_in_no_log_line_and_no_error(
    virtual: Any, runner: Any, code: int, output: str
) -> None:
    service = Service("script", ("hunter2",), "script::hunter2")
    texts = []
    services = Services(
        virtual, runner, report=lambda _: None, save=lambda _: None, log=lambda *entry: texts.append(str(entry))
    )
    services.configure([service], AgentPaths(MACHINE), SETTINGS)
    for operation in (services.start("vip", service), services.stop("vip", service, lambda: False)):
        texts.append(str(run_operation(operation, Outcome(code, output))))
    assert "script" in str(texts)
    assert "hunter2" not in str(texts)


def test_a_script_that_hangs_gives_up_its_lock_without_a_daemon(tmp_path: Path) -> None:
    script = tmp_path / "resource.d/script"
    script.parent.mkdir()
    script.write_text('#!/bin/sh\n[ "$1" = start ] || sleep 20\n')
    script.chmod(0o755)
    tools = AgentPaths(MACHINE, str(tmp_path), timeout_ms=100, lock_directory=str(tmp_path))
    stop, start = (
        tools.build_task(tools.find_agent(Service("script")), action, 1).argv for action in ("stop", "start")
    )
    assert subprocess.run(stop, check=False, start_new_session=True).returncode == -signal.SIGKILL
    assert subprocess.run(start, check=False, start_new_session=True).returncode == 0


@pytest.mark.parametrize(("tasks", "is_dead"), [("3", True), ("[not set]\nMainPID=7", True), ("[not set]", False)])
def test_a_masked_unit_is_dead_when_its_processes_have_ended(
    virtual: Mock, runner: Mock, tasks: str, is_dead: bool
) -> None:
    """Of a unit without processes, only the lost ExecStop could undo the work. So its group must not move."""
    unit = Service("web")
    machine = Mock(wraps=MACHINE)
    services = Services(virtual, runner, report=lambda _: None, save=lambda _: None, log=lambda *_: None)
    services.configure([unit], AgentPaths(machine), SETTINGS)
    services.adopt([unit])
    services.start_monitoring()
    virtual.run_until(0)
    runner.end(Outcome(0, f"ActiveState=active\nTasksCurrent={tasks}"))
    machine.is_masked.return_value = True
    machine.has_unit.return_value = False
    for call in range(1, 4):
        virtual.run_until(call * 2 * SECOND)
        if runner.tasks:
            runner.end(Outcome(0, "ActiveState=inactive"))
    state = services.list_states().states["web"]
    assert state is not ServiceState.RUNNING
    assert (state is ServiceState.DEAD) is is_dead


@pytest.mark.parametrize("verbs", list(itertools.product(("start", "stop"), repeat=3)))
def test_a_service_whose_unit_has_gone_never_counts_as_stopped(
    virtual: Mock, runner: Mock, verbs: tuple[str, ...]
) -> None:
    unit = Service("web")
    machine = Mock(wraps=MACHINE)
    running = Outcome(0, "ActiveState=active")
    services = Services(virtual, runner, report=lambda _: None, save=lambda _: None, log=lambda *_: None)
    services.configure([unit], AgentPaths(machine), SETTINGS)
    run_operation(services.start("vip", unit), running)
    machine.has_unit.return_value = False
    for verb in verbs:
        if verb == "start":
            run_operation(services.start("vip", unit), running)
        else:
            assert "Put it back" in str(run_operation(services.stop("vip", unit, lambda: False), running))


def test_a_service_is_still_watched_after_its_stop_has_failed(virtual: Any, runner: Any) -> None:
    unit = Service("web")
    states = []
    active = Outcome(0, "ActiveState=active")
    services = Services(
        virtual, runner, report=lambda seen: states.append(seen.states["web"]), save=lambda _: None, log=lambda *_: None
    )
    services.configure([unit], AgentPaths(MACHINE), SETTINGS)
    assert run_operation(services.stop("vip", unit, lambda: False), active)
    run_operation(services.start("vip", unit), active)
    services.start_monitoring()
    for call, outcome in enumerate((active, Outcome(None, "", True), active)):
        virtual.run_until(call * 2 * SECOND)
        runner.end(outcome)
    assert states[-3:] == [ServiceState.KEPT, ServiceState.UNKNOWN, ServiceState.KEPT]
