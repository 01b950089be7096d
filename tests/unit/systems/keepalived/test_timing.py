# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How long a failover takes at most, from the role's variables."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.systems.keepalived.config import timing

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
    options = spec["argument_specs"]["variables"]["options"]
    assert options["keepalived_priority_start"]["default"] == timing.PRIORITY_START
    assert options["keepalived_priority_step"]["default"] == timing.PRIORITY_STEP
    assert options["keepalived_scripts"]["options"]["interval"]["default"] == timing.SCRIPT_INTERVAL_S


def test_a_check_without_numbers_has_the_documented_ones() -> None:
    wanted = {
        **make_variables(),
        "keepalived_scripts": [{"name": "chk", "service": "x"}, {"name": "not_tracked", "interval": 60}],
    }
    assert timing.compute_failover_bounds(wanted, MEMBERS, reaction_ms=0)["web"]["check_fault"] == 6000 + 687.5
