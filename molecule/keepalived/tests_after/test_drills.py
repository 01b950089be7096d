# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the measurements of the drills, in addition to their budgets."""

from __future__ import annotations

from typing import Any

import pytest
from steadfast_runs import Drills

CORE = {
    "A change of the configuration, by reload": "config_change",
    "VRRP output of the master dropped": "cut",
    "VRRP heard again": "heal",
    "Clean stop of the master": "service_stop",
    "Power loss of the master": "power_off",
    "Return of the lost node": "power_on",
}
FULL = {
    "A change that needs restarts, node by node": "config_change",
    "Drain of the master": "config_change",
    "End of the drain": "config_change",
    "HAProxy killed on the master": "process_kill",
    "HAProxy stopped on the master, and cannot start": "service_stop",
    "HAProxy can start again": "heal",
    "Clean stop of the balancer's master": "service_stop",
    "Start of the stopped balancer": "service_start",
}


def get_measure(run: dict[str, Any], probe: str, name: str) -> int:
    (result,) = [entry for entry in run["probes"] if entry["name"] == probe]
    value: int = result["measures"][name]
    return value


def test_every_kind_of_failure_was_measured(drills: Drills, is_full: bool) -> None:
    assert {run["verdict"] for run in drills.values()} == {"pass"}
    assert {title: run["fault"]["kind"] for title, run in drills.items()} == {**CORE, **(FULL if is_full else {})}


def test_dropped_adverts_cause_two_masters_and_a_clean_stop_does_not(drills: Drills) -> None:
    """The report shows how long two masters overlap."""
    assert get_measure(drills["VRRP output of the master dropped"], "who", "two_holders_us") > 0
    assert get_measure(drills["Clean stop of the master"], "who", "two_holders_us") == 0


def test_an_address_stays_where_it_is_when_a_node_comes_back(drills: Drills) -> None:
    assert get_measure(drills["Return of the lost node"], "page", "moves") == 0


@pytest.mark.full_list
def test_the_game_day_was_complete(gameday: Drills) -> None:
    assert {run["verdict"] for run in gameday.values()} == {"pass"}
    assert len(gameday) == 15


@pytest.mark.full_list
def test_a_restarted_service_keeps_the_address_and_a_broken_one_loses_it(gameday: Drills) -> None:
    for title in ("nginx killed on the master", "nginx stopped on the master"):
        assert get_measure(gameday[title], "page", "outage_us") > 0, title
        assert get_measure(gameday[title], "page", "moves") == 0, title
    assert get_measure(gameday["nginx stopped on the master, and cannot start"], "page", "moves") == 1
    assert get_measure(gameday["nginx can start again"], "page", "moves") == 0


@pytest.mark.full_list
def test_no_return_of_a_node_moves_an_address(gameday: Drills) -> None:
    for title in ("Start of the stopped node", "Return of the lost node", "Network card up again"):
        assert get_measure(gameday[title], "page", "moves") == 0, title


@pytest.mark.full_list
def test_a_vip_with_preemption_returns_to_its_preferred_node(drills: Drills) -> None:
    assert get_measure(drills["Start of the stopped balancer"], "who", "moves") == 1


@pytest.mark.full_list
def test_a_partition_makes_two_masters_for_a_while(gameday: Drills) -> None:
    assert get_measure(gameday["No VRRP between the master and the others"], "who", "two_holders_us") > 0
