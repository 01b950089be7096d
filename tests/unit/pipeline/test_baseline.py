# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""In a user's play, a run fails only for what it has broken."""

from __future__ import annotations

import dataclasses
from typing import Any

import pytest
from module_utils.catalogue.finding import Finding
from module_utils.pipeline.planning.baseline import SERVICE_RULES, is_inherited, take_baseline
from module_utils.systems.heartbeat.system import HEARTBEAT
from module_utils.systems.keepalived.system import KEEPALIVED
from module_utils.systems.pacemaker.system import PACEMAKER

WEB = Finding("", "", subject="web", rule="clients-not-served", stake="service")
DATABASE = dataclasses.replace(WEB, subject="db")
NO_HOLDER = Finding("", "", subject="vip", rule="vip-not-on-one-host", stake="service")
TWO_HOLDERS = dataclasses.replace(NO_HOLDER, host="a")
STOPPED = Finding("a", "", rule="member-stopped", stake="failover")
SERVING = {"running": True, "problems": [], "vips": ["vip"]}
IDLE = {**SERVING, "vips": []}
BARE = {**IDLE, "running": False}


@pytest.mark.parametrize(
    ("state", "before", "after", "expected"),
    [
        (SERVING, [WEB], WEB, True),
        (SERVING, [], WEB, False),
        (SERVING, [WEB], DATABASE, False),
        (SERVING, [WEB], NO_HOLDER, False),
        (SERVING, [STOPPED], STOPPED, True),
        (SERVING, [STOPPED], dataclasses.replace(STOPPED, host="b"), False),
        (IDLE, [NO_HOLDER], WEB, True),
        (IDLE, [NO_HOLDER], TWO_HOLDERS, False),
        (IDLE, [], WEB, False),
        (BARE, [], WEB, True),
        (BARE, [], STOPPED, False),
    ],
)
def test_an_error_is_inherited(state: Any, before: list[Finding], after: Finding, expected: bool) -> None:
    system = dataclasses.replace(KEEPALIVED, list_served=lambda _state: state["vips"])
    assert is_inherited(after, take_baseline(system, {"a": state}, before)) == expected


def test_the_rules_about_the_service_exist() -> None:
    assert set(SERVICE_RULES) <= {rule.name for rule in (*HEARTBEAT.rules, *KEEPALIVED.rules, *PACEMAKER.rules)}
