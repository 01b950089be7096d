# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the measurements of the drills, in addition to their budgets."""

from __future__ import annotations

from typing import Any

from steadfast_runs import Drills

#: Drills that take the user's Tomcat away.
TOMCAT_LOSSES = (
    "Tomcat of the user killed",
    "Tomcat of the user stopped in order",
    "Power loss of the user's Tomcat",
    "Tomcat of the user cut off from balancers and peers",
)


def get_measures(drill: dict[str, Any], name: str) -> dict[str, Any]:
    (result,) = [probe for probe in drill["probes"] if probe["name"] == name]
    measures: dict[str, Any] = result["measures"]
    return measures


def test_every_kind_of_failure_was_measured(drills: Drills) -> None:
    expected = {"process_kill", "service_stop", "power_off", "power_on", "cut", "heal", "config_change"}
    kinds = {run["fault"]["kind"] for run in drills.values()}
    assert kinds == expected
    assert {run["verdict"] for run in drills.values()} <= {"pass", "measured"}


def test_the_session_of_the_user_was_on_the_broken_tomcat(drills: Drills) -> None:
    """Otherwise the drill would prove nothing."""
    for title in TOMCAT_LOSSES:
        assert get_measures(drills[title], "user")["moves"] == 1, title
        assert get_measures(drills[title], "other")["moves"] == 0, title


def test_nothing_that_was_confirmed_is_lost(drills: Drills) -> None:
    with_budgets = {title: drill for title, drill in drills.items() if drill["verdict"] != "measured"}
    assert with_budgets
    for title, drill in with_budgets.items():
        for name in ("user", "other"):
            result = get_measures(drill, name)
            assert (result["lost_writes"], result["lost_sessions"], result["wrong"]) == (0, 0, 0), (title, name)


def test_a_planned_change_costs_no_answer(drills: Drills) -> None:
    """A request that is due while the previous one is in progress is allowed. A 503 is not."""
    planned = [drill for drill in drills.values() if drill["fault"]["kind"] == "config_change"]
    assert len(planned) == 1
    for drill in planned:
        for name in ("user", "other"):
            (result,) = [probe for probe in drill["probes"] if probe["name"] == name]
            assert set(result["outcomes"]) <= {"ok", "timeout"}, (drill["title"], name, result["outcomes"])
