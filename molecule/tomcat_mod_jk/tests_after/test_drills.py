# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the drills of the scenario have measured, beyond the budgets that the drills themselves were judged by."""

from __future__ import annotations

from typing import Any

from steadfast_runs import Drills

#: Drills that take the user's Tomcat away.
AWAY = (
    "Tomcat of the user killed",
    "Tomcat of the user stopped in order",
    "Power loss of the user's Tomcat",
    "Tomcat of the user cut off from balancers and peers",
)


def probe(drill: dict[str, Any], name: str) -> dict[str, Any]:
    (found,) = [probe for probe in drill["probes"] if probe["name"] == name]
    measures: dict[str, Any] = found["measures"]
    return measures


def test_every_kind_of_failure_was_measured(drills: Drills) -> None:
    wanted = {"process_kill", "service_stop", "power_off", "power_on", "cut", "heal", "config_change"}
    found = {run["fault"]["kind"] for run in drills.values()}
    assert found == wanted
    assert {run["verdict"] for run in drills.values()} <= {"pass", "measured"}


def test_the_user_was_where_it_hurt(drills: Drills) -> None:
    """A drill of a Tomcat that had no session of his would show nothing."""
    for title in AWAY:
        assert probe(drills[title], "user")["moves"] == 1, title
        assert probe(drills[title], "other")["moves"] == 0, title


def test_nothing_that_was_confirmed_is_lost(drills: Drills) -> None:
    judged = {title: drill for title, drill in drills.items() if drill["verdict"] != "measured"}
    assert judged
    for title, drill in judged.items():
        for name in ("user", "other"):
            found = probe(drill, name)
            assert (found["lost_writes"], found["lost_sessions"], found["wrong"]) == (0, 0, 0), (title, name)


def test_a_planned_change_costs_no_answer(drills: Drills, is_full: bool) -> None:
    """A click that is due while the answer before is under way is no error; a page that says 503 is one."""
    planned = [drill for drill in drills.values() if drill["fault"]["kind"] == "config_change"]
    assert len(planned) == (6 if is_full else 1)
    for drill in planned:
        for name in ("user", "other"):
            (found,) = [probe for probe in drill["probes"] if probe["name"] == name]
            assert set(found["outcomes"]) <= {"ok", "timeout"}, (drill["title"], name, found["outcomes"])
