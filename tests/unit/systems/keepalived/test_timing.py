# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a failover takes at most, from the role's variables."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.systems.keepalived import timing

ROOT = Path(__file__).resolve().parents[4]
MEMBERS = ["a", "b", "c"]


def make_variables(**changes: Any) -> dict[str, Any]:
    instance = {"name": "web", "virtual_router_id": 51, "addresses": [{"ip": "192.0.2.9"}], "track_scripts": ["chk"]}
    return {
        "keepalived_instances": [{**instance, **changes}],
        "keepalived_scripts": [{"name": "chk", "interval": 1, "timeout": 3, "fall": 2}],
    }


@pytest.mark.parametrize(
    ("changes", "silent_loss", "clean_stop", "check_fault"),
    [
        # the lowest priority of three members is 80: a skew of 176 / 256
        ({}, 3000 + 687.5, 687.5, 5000 + 687.5),
        ({"version": 3, "advert_interval": 0.2}, 600 + 137.5, 137.5, 5000 + 137.5),
        # version 2 has whole seconds of skew, however slow its adverts are
        ({"advert_interval": 5}, 15000 + 687.5, 687.5, 5000 + 687.5),
        ({"version": 3, "advert_interval": 5}, 15000 + 3437.5, 3437.5, 5000 + 3437.5),
        # of two coupled instances the slower one counts
        ({"addresses": [{"ip": "192.0.2.9"}, {"ip": "2001:db8::9"}]}, 3687.5, 687.5, 5687.5),
        ({"priorities": {"a": 254, "b": 192, "c": 128}}, 3500, 500, 5500),
        ({"track_scripts": [{"name": "chk", "weight": 0}]}, 3687.5, 687.5, 5687.5),
        ({"track_scripts": []}, 3687.5, 687.5, 687.5),
    ],
)
def test_bounds_follow_from_the_variables(
    changes: dict[str, Any], silent_loss: float, clean_stop: float, check_fault: float
) -> None:
    bounds = timing.compute_failover_bounds(make_variables(**changes), MEMBERS, reaction_ms=0)["web"]
    assert bounds == {"silent_loss": silent_loss, "clean_stop": clean_stop, "check_fault": check_fault}


def test_machines_may_add_a_tenth_of_a_second() -> None:
    assert timing.compute_failover_bounds(make_variables(), MEMBERS)["web"]["clean_stop"] == 787.5


def test_the_defaults_are_those_of_the_role() -> None:
    spec = yaml.safe_load((ROOT / "roles/keepalived/meta/argument_specs.yml").read_text(encoding="utf-8"))
    options = spec["argument_specs"]["main"]["options"]
    assert options["keepalived_priority_start"]["default"] == timing.PRIORITY_START
    assert options["keepalived_priority_step"]["default"] == timing.PRIORITY_STEP
    assert options["keepalived_scripts"]["options"]["interval"]["default"] == timing.SCRIPT_INTERVAL_S


def test_a_check_without_numbers_has_the_documented_ones() -> None:
    wanted = {
        **make_variables(),
        "keepalived_scripts": [{"name": "chk", "service": "x"}, {"name": "not_tracked", "interval": 60}],
    }
    assert timing.compute_failover_bounds(wanted, MEMBERS, reaction_ms=0)["web"]["check_fault"] == 6000 + 687.5


def load_outages(name: str) -> dict[str, dict[str, int]]:
    """Title of each drill in a report that is shown in docs/ -> outage of each probe in milliseconds."""
    runs = json.loads((ROOT / f"docs/reports/{name}.json").read_text(encoding="utf-8"))["runs"]
    return {
        run["title"]: {probe["name"]: probe["measures"]["outage_us"] / 1000 for probe in run["probes"]} for run in runs
    }


def compute_lab_bounds() -> dict[str, float]:
    """The bounds of the lab's group for the address that its drills look at."""
    variables = yaml.safe_load(
        (ROOT / "molecule/keepalived/inventory/group_vars/keepalived.yml").read_text(encoding="utf-8")
    )
    addresses = [{"ip": "192.0.2.9"}, {"ip": "2001:db8::9"}]
    web = {**variables["keepalived_instances"][0], "network": "", "addresses": addresses}
    wanted = {**variables, "keepalived_instances": [web]}
    return timing.compute_failover_bounds(wanted, ["node1", "node2", "node3"])["web"]


@pytest.mark.parametrize(
    ("report", "title", "bound"),
    [
        ("keepalived", "Clean stop of the master", "clean_stop"),
        ("keepalived", "Power loss of the master", "silent_loss"),
        ("keepalived-gameday", "Clean stop of the master", "clean_stop"),
        ("keepalived-gameday", "Power loss of the master", "silent_loss"),
        ("keepalived-gameday", "Daemon of the master killed", "silent_loss"),
        ("keepalived-gameday", "Network card of the master down", "silent_loss"),
        ("keepalived-gameday", "nginx killed on the master", "check_fault"),
        ("keepalived-gameday", "nginx stopped on the master", "check_fault"),
        ("keepalived-gameday", "nginx stopped on the master, and cannot start", "check_fault"),
    ],
)
def test_the_published_reports_keep_the_bounds(report: str, title: str, bound: str) -> None:
    outages = load_outages(report)[title]
    limit = compute_lab_bounds()[bound]
    assert outages["page"] <= limit
    assert outages["ping"] <= limit
    assert outages["ping6"] <= limit
