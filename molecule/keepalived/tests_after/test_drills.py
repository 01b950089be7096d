# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Check the measurements of the drills, in addition to their budgets."""

from __future__ import annotations

from steadfast_runs import Drills, get_measure, get_verdict_at_own_address

FAULTS = {
    "A change of the configuration, by reload": "config_change",
    "VRRP output of the master dropped": "cut",
    "VRRP heard again": "heal",
    "Clean stop of the master": "service_stop",
    "Power loss of the master": "power_off",
    "Return of the lost node": "power_on",
}


def test_every_kind_of_failure_was_measured(drills: Drills) -> None:
    assert {get_verdict_at_own_address(run) for run in drills.values()} == {"pass"}
    assert {title: run["fault"]["kind"] for title, run in drills.items()} == FAULTS


def test_dropped_adverts_cause_two_masters_and_a_clean_stop_does_not(drills: Drills) -> None:
    """The report shows how long two masters overlap."""
    assert get_measure(drills["VRRP output of the master dropped"], "who", "two_holders_us") > 0
    assert get_measure(drills["Clean stop of the master"], "who", "two_holders_us") == 0


def test_an_address_stays_where_it_is_when_a_node_comes_back(drills: Drills) -> None:
    assert get_measure(drills["Return of the lost node"], "page", "moves") == 0
