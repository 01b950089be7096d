# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys that the three VIP systems share."""

from __future__ import annotations

from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.pipeline.health_checks import check_health_checks

DEFAULTS = {"interval": 2, "timeout": 1.5, "fall": 3, "rise": 2, "start_period": 30, "primary_only": False}
LISTS = ("heartbeat_vip_groups", "keepalived_instances", "pacemaker_groups", "pacemaker_web_servers")


@pytest.mark.parametrize("variable", LISTS)
def test_they_are_written_alike(project: Path, variable: str) -> None:
    specs = yaml.safe_load((project / "roles" / variable.partition("_")[0] / "meta/argument_specs.yml").read_text())
    entry = specs["argument_specs"]["variables"]["options"][variable]["options"]
    checks, cloud = (
        {name: option.get("default") for name, option in entry[key]["options"].items()}
        for key in ("health_checks", "cloud_address")
    )
    assert checks == {**dict.fromkeys(("url", "tcp", "command", "user")), **DEFAULTS}
    assert cloud == {"assign_command": None, "status_command": None, "timeout": 30}


@pytest.mark.parametrize(
    ("keys", "advice"),
    [
        ({}, "exactly one"),
        ({"url": "http://me:secret@127.0.0.1/"}, "without a password"),
        ({"url": "http://[::1/"}, "write url"),
        ({"tcp": "db:5432"}, "write tcp"),
        ({"command": "/bin/check 'secret"}, "close its quotes"),
        ({"tcp": "80", "timeout": float("inf")}, "at most a day"),
        ({"tcp": "80", "fall": 0}, "1 or more"),
    ],
)
def test_a_wrong_check_gets_one_error_without_its_value(keys: Any, advice: str) -> None:
    (error,) = check_health_checks("checks", [{**DEFAULTS, **keys}])
    assert (advice in error, "secret" in error) == (True, False)
