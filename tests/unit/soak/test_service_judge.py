# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each of the three rules for a service finds its fault, and an exception covers no more than it says."""

from __future__ import annotations

import subprocess
from dataclasses import replace
from typing import TYPE_CHECKING
from unittest.mock import Mock

import pytest
from app import App, read_overlaps, read_uptime
from service_judge import Instance, Overlap, StatusWatch, Violation, check_overlap, list_service_problems
from setup import Setup
from wiring import DEVICES, Cut, Wiring

if TYPE_CHECKING:
    from pathlib import Path

BOTH = frozenset({"n1", "n2"})
HOLDER = Instance("n1", runs=True, reachable=True, exit_code=1)
STANDBY = Instance("n2", runs=False, reachable=False, exit_code=1)
DEAD = replace(HOLDER, runs=False)
STRAY = replace(STANDBY, runs=True)


def test_the_script_records_a_start_beside_a_running_service(tmp_path: Path) -> None:
    apps = {node: App(tmp_path, node) for node in BOTH}
    for node, action in (("n1", "start"), ("n1", "stop"), ("n2", "start"), ("n1", "start")):
        subprocess.run(["sh", "-c", apps[node].script, "app", action], check=True)
    (overlap,) = read_overlaps(tmp_path)
    check_overlap(overlap, [BOTH])
    with pytest.raises(Violation, match="n1 started the service while it ran on n2"):
        check_overlap(overlap, [frozenset({"n1", "n3"})])


def test_a_start_by_hand_has_to_be_known_after_a_status_call() -> None:
    check_overlap(Overlap.parse("n1 101.0 n2 100.0 hand"))
    with pytest.raises(Violation):
        check_overlap(Overlap.parse("n1 104.0 n2 100.0 hand"))


@pytest.mark.parametrize(
    ("instances", "expected"),
    [
        ([HOLDER, STANDBY], []),
        ([HOLDER, STRAY], ["the service runs on n1 and n2"]),
        ([DEAD, STRAY], ["the service is not served, although n1 can serve it"]),
        ([replace(DEAD, can_serve=False), replace(STANDBY, can_serve=False)], []),
        ([HOLDER, replace(STRAY, stop_failed=True)], []),
        (
            [replace(HOLDER, exit_code=0), replace(STRAY, stop_failed=True)],
            ["hbctl status on n1 exits 0, and the service runs twice"],
        ),
    ],
)
def test_problems_of_a_service(instances: list[Instance], expected: list[str]) -> None:
    assert list_service_problems(instances) == expected


def test_a_status_of_0_may_be_late_but_not_for_long() -> None:
    watch = StatusWatch()
    unserved = [DEAD, replace(STANDBY, exit_code=0)]
    for second in range(20):
        watch.observe(unserved if second % 5 else [DEAD, STANDBY], second)
    for second in range(20, 23):
        watch.observe(unserved, second)
    with pytest.raises(Violation, match="hbctl status on n2 exits 0, and the service is not served"):
        watch.observe(unserved, 23)


def test_only_a_full_partition_is_an_exception_and_only_until_it_has_healed() -> None:
    wiring = Wiring(Mock(), Setup(("n1", "n2"), (), "on", ("eth1",), unicast=True))
    with wiring.interrupt("n1", Cut.POWER, *DEVICES):
        assert not wiring.list_partitioned()
    with wiring.interrupt("n1", Cut.UNPLUGGED, "eth1"):
        assert not wiring.list_partitioned()
        with wiring.interrupt("n2", Cut.BLOCKED, "eth0"):
            assert wiring.list_partitioned() == {BOTH}
            during = read_uptime()
    assert (wiring.list_partitioned(), wiring.list_partitioned(during), wiring.list_partitioned(during + 3600)) == (
        set(),
        {BOTH},
        set(),
    )
    wiring.forget_healed()
    assert not wiring.list_partitioned(during)
