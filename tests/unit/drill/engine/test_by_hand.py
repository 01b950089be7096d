# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drills of processes without a unit, and of a cluster on one machine."""

from __future__ import annotations

from dataclasses import replace

from drill_world import POWER, PROFILE, World
from module_utils.drill.engine.series import group_steps

BY_HAND = replace(PROFILE, processes={"n1": {"pid": 7}})


def test_a_process_gets_its_unit_before_each_fault_and_only_with_consent() -> None:
    world = World(BY_HAND)
    world.play(may_break=False)
    world.play()
    events = [
        request.fault.get("kind") if request.fault else "unit"
        for host, request in world.requests
        if host == "n1" and (request.fault or "process" in (request.node or {}))
    ]
    assert events == ["unit", "service_stop", "service_start", "unit", "isolate", None]


def test_a_node_whose_process_would_not_return_keeps_its_power() -> None:
    world = World(BY_HAND)
    assert "no unit would start" in world.play(commands=POWER).error
    assert not world.list_faults()


def test_on_one_machine_only_one_member_is_stopped() -> None:
    world = World(replace(PROFILE, is_one_machine=True, standbys=[], files={}))
    assert world.play(nodes=["n1"], drills=group_steps([{"fault": "isolate", "target": "holder"}])).error
    assert not world.play(nodes=["n1"]).error
    assert [fault["kind"] for fault in world.list_faults()] == ["service_stop", "service_start"]
