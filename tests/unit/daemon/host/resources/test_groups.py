# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

from typing import Any

import pytest
from module_utils.daemon.config.model import Address, Group, Service, Settings
from module_utils.daemon.host.net.addresses import Batches
from module_utils.daemon.host.process.worker import Outcome
from module_utils.daemon.host.resources.agents import AgentPaths
from module_utils.daemon.host.resources.groups import Groups
from module_utils.daemon.host.resources.services import STOP_RETRIES, Services
from module_utils.daemon.protocol.clock import MS, SECOND
from module_utils.daemon.protocol.events import ServiceReport, ServiceState, Stage

KEY = "vip"
RUNS = Outcome(0, "running")
STOPPED = Outcome(3, "stopped")
DONE = Outcome(0)
BAD = Outcome(1, "no way\n")


class Kernel:
    """Stands for Addresses and Announcer."""

    def __init__(self) -> None:
        self.calls: list[str] = []
        self.problem: str | None = None
        self.missing_interfaces: dict[str, str] = {}
        self.unready = 0
        self.unannounced = 0
        self.batches: list[None] = []

    def add(self, key: str) -> Batches:
        self.calls.append("add")
        yield from self.batches
        return self.problem

    def remove(self, key: str) -> Batches:
        self.calls.append("remove")
        yield from self.batches
        return None

    def is_ready(self, key: str) -> bool:
        self.unready -= 1
        return self.unready < 0

    def get_placements(self, key: str) -> tuple[()]:
        return ()

    def announce(self, key: str) -> None:
        self.calls.append("announce")

    def is_announced(self, key: str) -> bool:
        self.unannounced -= 1
        return self.unannounced < 0

    def silence(self, key: str) -> None:
        self.calls.append("silence")


class AnyMachine:
    def is_masked(self, _unit: str) -> bool:
        return False

    def is_executable(self, path: str) -> bool:
        return "missing" not in path

    def has_unit(self, unit: str) -> bool:
        return False


class Bench:
    def __init__(self, loop: Any, runner: Any, *services: str) -> None:
        self.loop = loop
        self.runner = runner
        self.kernel = Kernel()
        self.stages: list[Stage] = []
        self.details: list[str] = []
        self.interfaces: list[str] = []
        self.answers: dict[Stage, Any] = {}  # stage -> the order that its report leads to at once
        kernel: Any = self.kernel
        self.services = Services(loop, runner, report=self._allow, save=lambda _owned: None, log=lambda *_: None)
        self.groups = Groups(loop, runner, kernel, kernel, self.services, report=self._report, log=lambda *_: None)
        self.configure(*services)

    def configure(self, *services: str) -> None:
        resources = (Address("10.0.0.9"), *(Service(name, (), name) for name in services))
        machine: Any = AnyMachine()
        group = Group(KEY, "n1", resources)
        self.services.configure(group.services(), AgentPaths(machine), Settings(("n1",), ()))
        self.groups.configure([group])

    def _allow(self, seen: ServiceReport) -> None:
        for label, state in seen.states.items():
            if state is ServiceState.WAITING:
                self.services.allow_start(label)

    def take(self, key: str = KEY) -> None:
        for _portion in self.groups.take(key):
            pass

    def _report(self, report: Any) -> None:
        self.stages.append(report.stage)
        self.details.append(report.detail)
        self.interfaces.append(report.interface)
        self.kernel.calls.append(report.stage.value)
        order = self.answers.pop(report.stage, None)
        if order is not None:
            order(KEY)

    def called(self) -> list[str]:
        return [" ".join(word.rpartition("/")[2] for word in task.argv) for task, _done in self.runner.tasks]

    def end(self, *outcomes: Outcome) -> None:
        for outcome in outcomes:
            self.runner.end(outcome)


def test_an_address_group_is_up_announced_and_started_before_start_returns(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner)
    bench.take()
    assert bench.kernel.calls == ["add", "announce", "addresses-up", "started"]
    assert runner.tasks == []
    assert set(bench.groups.last_take_us) == {"add_us", "ready_us", "garp_us"}


def test_services_follow_left_to_right_and_only_what_does_not_run_is_started(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web", "db")
    bench.take()
    assert bench.stages == [Stage.ADDRESSES_UP]
    bench.end(RUNS, STOPPED)
    assert bench.called() == ["web status", "db status", "db start"]
    bench.end(DONE)
    assert bench.stages == [Stage.ADDRESSES_UP, Stage.STARTED]


def test_a_failed_start_is_stopped_again_right_to_left(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web", "db")
    bench.take()
    bench.end(STOPPED, DONE, STOPPED, BAD, DONE, DONE)
    assert bench.called()[-2:] == ["db stop", "web stop"]
    assert bench.kernel.calls[-2:] == ["remove", "start-failed"]
    assert bench.details[-1] == "db start: exit code 1: no way"


def test_an_address_that_cannot_be_added_fails_the_start(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web")
    bench.kernel.problem = "10.0.0.9: no"
    bench.take()
    assert bench.stages == [Stage.START_FAILED]
    assert "announce" not in bench.kernel.calls
    assert runner.tasks == []


def test_a_group_that_loses_its_interface_is_stopped_as_a_whole_and_says_which(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web", "db")
    bench.take()
    bench.end(RUNS, RUNS)
    bench.kernel.problem = "interface eth1 is gone"
    bench.kernel.missing_interfaces = {KEY: "eth1"}
    bench.take()
    bench.end(DONE, DONE)
    assert bench.called()[-2:] == ["db stop", "web stop"]
    assert bench.stages[-1] is Stage.START_FAILED
    assert bench.interfaces[-1] == "eth1"


def test_stop_goes_right_to_left_and_addresses_last(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web", "db")
    bench.groups.release(KEY)
    bench.end(DONE, DONE)
    assert bench.called() == ["db stop", "web stop"]
    assert bench.kernel.calls == ["silence", "remove", "stopped"]


def test_stop_services_keeps_the_addresses_and_a_later_stop_only_drops_them(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web")
    bench.groups.stop_services(KEY)
    bench.end(DONE)
    assert bench.kernel.calls == ["silence", "services-stopped"]
    bench.groups.release(KEY)
    assert bench.called() == ["web stop"]
    assert bench.kernel.calls[-2:] == ["remove", "stopped"]


def test_a_failed_stop_is_retried_each_second_and_then_keeps_the_group_here(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web")
    bench.groups.release(KEY)
    for attempt in range(STOP_RETRIES):
        assert bench.called().count("web stop") == attempt + 1
        bench.end(BAD, RUNS)
        virtual.run_until(virtual.time + SECOND)
    assert bench.stages == [Stage.STOP_FAILED]
    assert "remove" not in bench.kernel.calls


@pytest.mark.parametrize("silence", [Outcome(1, "Failed to start transient service unit"), Outcome(None, "", True)])
@pytest.mark.parametrize("start", [(RUNS,), (STOPPED, DONE)])
def test_a_script_that_does_not_answer_has_not_stopped(virtual: Any, runner: Any, silence: Outcome, start: Any) -> None:
    bench = Bench(virtual, runner, "web")
    bench.take()
    bench.end(*start)
    bench.groups.release(KEY)
    bench.end(silence, silence)
    assert "remove" not in bench.kernel.calls
    virtual.run_until(virtual.time + SECOND)
    bench.end(DONE)
    assert bench.stages[-1] is Stage.STOPPED
    bench.take()
    bench.end(*[silence] * 4)
    if silence.timed_out:
        assert bench.stages[-1] is Stage.ADDRESSES_UP, "a start that was killed may have left the service running"
    else:
        assert bench.stages[-1] is Stage.START_FAILED, "what never started here may go to the peer"


def test_a_stop_that_fails_on_something_stopped_is_good_enough(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web")
    bench.groups.release(KEY)
    bench.end(BAD, STOPPED)
    assert bench.stages == [Stage.STOPPED]


def test_a_start_during_a_stop_waits_for_the_script_but_not_for_the_address(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web", "db")
    bench.groups.release(KEY)
    bench.take()
    assert bench.kernel.calls == ["silence", "add", "announce", "addresses-up"]
    assert bench.called() == ["db stop"]
    bench.end(DONE)  # the stop of db; its procedure is over with it
    assert bench.called() == ["db stop", "web status"]
    bench.end(RUNS, STOPPED, DONE)
    assert bench.stages == [Stage.ADDRESSES_UP, Stage.STARTED]
    assert "remove" not in bench.kernel.calls


def test_a_start_ends_the_pause_between_stop_attempts(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web")
    bench.groups.release(KEY)
    bench.end(BAD, RUNS)
    bench.take()
    assert bench.called()[-1] == "web status"
    bench.end(RUNS)
    virtual.run_until(5 * SECOND)
    assert bench.called().count("web stop") == 1
    assert bench.stages[-1] is Stage.STARTED


def test_a_stop_during_a_start_stops_everything(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web", "db")
    bench.take()
    bench.end(STOPPED)
    bench.groups.release(KEY)
    bench.end(DONE)  # web start
    bench.end(DONE, DONE)
    assert bench.called() == ["web status", "web start", "db stop", "web stop"]
    assert bench.stages == [Stage.ADDRESSES_UP, Stage.STOPPED]


def test_an_address_is_announced_only_when_the_kernel_takes_its_packets(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner)
    bench.kernel.unready = 3
    bench.take()
    assert bench.kernel.calls == ["add"]
    virtual.run_until(5 * MS)
    assert bench.kernel.calls == ["add", "announce", "addresses-up", "started"]


@pytest.mark.parametrize("order", ["release", "stop_services"])
def test_a_stop_request_ends_the_wait_for_the_kernel(virtual: Any, runner: Any, order: str) -> None:
    bench = Bench(virtual, runner)
    bench.kernel.unready = 10**6
    bench.take()
    getattr(bench.groups, order)(KEY)
    virtual.run_until(5 * SECOND)
    assert "announce" not in bench.kernel.calls
    assert Stage.STARTED not in bench.stages


def test_a_missing_script_fails_the_start_and_does_not_prevent_a_stop(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "missing")
    bench.take()
    assert bench.stages[-1] is Stage.START_FAILED
    bench.groups.release(KEY)
    assert bench.stages[-1] is Stage.STOPPED
    assert runner.tasks == []


def test_a_service_that_a_reload_removed_is_stopped_at_the_next_start(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web", "db")
    bench.take()
    bench.end(RUNS, RUNS)
    bench.configure("db")
    bench.take()
    bench.end(DONE, RUNS)
    assert bench.called()[-2:] == ["web stop", "db status"]


def test_the_end_of_a_start_may_lead_to_a_stop_at_once(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web")
    bench.answers[Stage.STARTED] = bench.groups.stop_services
    bench.take()
    bench.end(STOPPED, DONE, DONE)
    assert bench.called() == ["web status", "web start", "web stop"]
    assert bench.stages == [Stage.ADDRESSES_UP, Stage.STARTED, Stage.SERVICES_STOPPED]


def test_the_end_of_a_stop_may_lead_to_a_start_at_once(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner, "web")
    bench.answers[Stage.SERVICES_STOPPED] = bench.take
    bench.groups.stop_services(KEY)
    bench.end(DONE, STOPPED, DONE)
    assert bench.called() == ["web stop", "web status", "web start"]
    assert bench.stages == [Stage.SERVICES_STOPPED, Stage.ADDRESSES_UP, Stage.STARTED]


def test_a_stop_that_follows_from_the_addresses_being_up_is_not_undone(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner)
    bench.kernel.unready = 1
    bench.answers[Stage.ADDRESSES_UP] = bench.groups.release
    bench.take()
    virtual.run_until(5 * SECOND)
    assert bench.stages == [Stage.ADDRESSES_UP, Stage.STOPPED]
    assert bench.kernel.calls[-2:] == ["remove", "stopped"]


def test_addresses_are_up_only_when_each_was_announced(virtual: Any, runner: Any) -> None:
    """The old holder then removes them, and a client without an announcement would still send there."""
    bench = Bench(virtual, runner)
    bench.kernel.unannounced = 3
    bench.take()
    assert bench.kernel.calls == ["add", "announce"]
    virtual.run_until(10 * MS)
    assert bench.stages == [Stage.ADDRESSES_UP, Stage.STARTED]


def test_a_group_that_is_released_while_it_is_announced_is_never_up(virtual: Any, runner: Any) -> None:
    bench = Bench(virtual, runner)
    bench.kernel.unannounced = 3
    bench.take()
    bench.groups.release(KEY)
    virtual.run_until(10 * MS)
    assert bench.stages == [Stage.STOPPED]
