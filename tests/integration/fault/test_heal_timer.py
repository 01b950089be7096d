# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The auto-heal timer heals a fault, even if the controller is killed."""

from __future__ import annotations

import json
import os
import signal
import subprocess
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING

import pytest

if TYPE_CHECKING:
    from conftest import Net

pytestmark = pytest.mark.needs_root
Wait = Callable[[Callable[[], object], str], None]


def kill_group(pid: int) -> None:
    os.killpg(pid, signal.SIGKILL)


def test_a_partition_heals_when_the_controller_is_killed(net: Net, wait: Wait) -> None:
    with net.start_controller("started", stay=True, kind="cut", peers=["10.78.0.2"], max_seconds=3) as controller:
        assert controller.stdout
        assert controller.stdout.readline().startswith("{")
        assert not net.can_ping("n1", "n2")
        kill_group(controller.pid)
    wait(lambda: net.can_ping("n1", "n2"), "healed")
    assert net.list_tables() == ""
    (fault,) = net.run_action("report", id=None)["faults"]
    assert (fault["state"], fault["healing"]["by"]) == ("healed", "switch")
    # By the node's own clock: not before the time was up.
    assert fault["healing"]["from"]["monotonic_ns"] - fault["t0"]["monotonic_ns"] > 2 * 10**9
    assert fault["t0"]["monotonic_ns"] < fault["healing"]["from"]["monotonic_ns"]


def test_a_fault_heals_when_the_controller_is_killed_during_its_start(net: Net, wait: Wait) -> None:
    # Killed at whatever point it has reached: before the timer nothing is broken, after it the timer heals.
    for milliseconds in (40, 80, 120, 160, 200, 240):
        with net.start_controller(
            "started", id=f"k{milliseconds}", kind="cut", peers=["10.78.0.2"], max_seconds=1
        ) as controller:
            try:
                controller.wait(timeout=milliseconds / 1000)
            except subprocess.TimeoutExpired:
                kill_group(controller.pid)
    wait(lambda: net.list_tables() == "" and net.can_ping("n1", "n2"), "healed")
    faults = net.run_action("report", id=None)["faults"]
    assert {fault["armed"] for fault in faults if fault["state"] == "healed"} <= {False}
    assert not any(fault["in_force"] and fault["state"] == "started" for fault in faults)


def test_healing_by_hand_disarms_the_timer(net: Net, wait: Wait) -> None:
    net.run_action("started", kind="cut", peers=["10.78.0.2"], max_seconds=2)
    net.run_action("healed", id=None)
    # The same id again, for longer: the first one's timer must not end it.
    net.run_action("started", kind="cut", peers=["10.78.0.2"], max_seconds=300)
    net.run_action("started", id="clock", kind="cut", peers=["10.78.0.3"], max_seconds=4)
    wait(lambda: net.can_ping("n1", "n3"), "the younger one's timer has fired")
    assert not net.can_ping("n1", "n2")


def test_the_timer_survives_sighup_and_sigint(net: Net, wait: Wait) -> None:
    net.run_action("started", kind="cut", peers=["10.78.0.2"], max_seconds=2)
    switch = json.loads(Path(net.notes, "a-1.b.json").read_text())["switch"]
    for number in (signal.SIGHUP, signal.SIGINT):
        os.kill(switch["pid"], number)
    wait(lambda: net.can_ping("n1", "n2"), "healed")
    assert net.run_action("report", id=None)["faults"][0]["healing"]["by"] == "switch"
