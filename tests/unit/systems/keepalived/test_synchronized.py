# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All nodes reload at one moment, or none does."""

from __future__ import annotations

import pytest
from module_utils.systems.keepalived.change.synchronized import (
    Clock,
    Timers,
    check_clocks,
    check_timers,
    choose_reload_time,
    judge_cancellation,
)


@pytest.mark.parametrize(("node_time", "is_wrong"), [(98, True), (99, False), (104, False), (105, True)])
def test_a_clock_may_differ_by_a_second(node_time: int, is_wrong: bool) -> None:
    error = check_clocks({"n1": Clock(101, 100), "n2": Clock(node_time, 100)}, now=103)
    assert "the clock of n2 differs" in error if is_wrong else error == ""


def test_a_slow_controller_gets_the_time_to_set_and_to_cancel_the_timers() -> None:
    assert choose_reload_time({"n1": Clock(105, 100)}, now=110) > 110 + 3 * 10


@pytest.mark.parametrize(
    ("timers", "reason"),
    [
        ({"n1": 100, "n2": 109}, ""),
        ({"n1": 100, "n2": 110}, "n2 set its timer too late"),
        ({"n1": 100, "n2": "no bus"}, "n2 did not set its timer (systemd-run): no bus"),
        ({"n1": 100}, "n2 did not set its timer (systemd-run): it was not reached"),
    ],
)
def test_the_reload_needs_all_timers_in_time(timers: Timers, reason: str) -> None:
    assert check_timers(["n1", "n2"], timers, moment=110) == reason


@pytest.mark.parametrize(
    ("cancelled", "must_load", "start"),
    [
        ({"n1": True, "n2": True}, False, "No node has loaded"),
        ({"n1": False, "n2": True}, True, "The reload could not be cancelled on n1,"),
        ({"n2": True}, True, "The reload could not be cancelled on n1,"),
        ({"n1": True}, False, "It is not known whether n2 loads"),
    ],
)
def test_if_one_node_loads_all_do(cancelled: dict[str, bool], must_load: bool, start: str) -> None:
    result, message = judge_cancellation(["n1", "n2"], {"n1": 100, "n2": 110}, 110, cancelled)
    assert (result, message[: len(start)]) == (must_load, start)
