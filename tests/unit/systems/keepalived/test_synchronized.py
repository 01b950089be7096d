# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All nodes reload at one moment, or none does."""

from __future__ import annotations

from typing import Optional

import pytest
from module_utils.systems.keepalived.change.synchronized import Clock, check_clocks, check_timers


@pytest.mark.parametrize(("node_time", "is_wrong"), [(98, True), (99, False), (104, False), (105, True)])
def test_a_clock_may_differ_by_a_second(node_time: int, is_wrong: bool) -> None:
    error = check_clocks({"n1": Clock(101, 100), "n2": Clock(node_time, 100)}, now=103)
    assert "the clock of n2 differs" in error if is_wrong else error == ""


@pytest.mark.parametrize(
    ("failures", "now", "reason"),
    [
        ({"n1": None, "n2": None}, 108, ""),
        ({"n1": None, "n2": None}, 109, "it took too long to reach them"),
        ({"n1": None, "n2": "no bus"}, 100, "n2 did not set its timer (systemd-run): no bus"),
        ({"n1": None}, 100, "n2 did not set its timer (systemd-run): it was not reached"),
    ],
)
def test_the_reload_needs_all_timers_in_time(failures: dict[str, Optional[str]], now: int, reason: str) -> None:
    error = check_timers(["n1", "n2"], failures, moment=110, now=now)
    assert reason in error if reason else error == ""
