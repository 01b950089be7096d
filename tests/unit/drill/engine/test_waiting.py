# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a drill waits for before it breaks something, and before it stops to measure."""

from __future__ import annotations

import subprocess
from dataclasses import replace

from drill_world import PROFILE, VIP, World
from module_utils.drill.engine.series import group_steps
from module_utils.drill.engine.types import Reply, Request
from module_utils.drill.profile import Bound, Effect


def test_the_probes_of_a_reboot_run_until_the_node_is_back_and_all_have_settled() -> None:
    world = World(replace(PROFILE, bounds={"n1": {Effect.STOP: Bound(300), Effect.RETURN: Bound(500)}}))
    world.play(drills=group_steps([{"fault": "reboot", "target": "holder", "settled_command": "has-moved"}]))
    settling = [
        (host, request) for host, request in world.requests if request.state and request.state.is_fault_measured
    ]
    absent = [(host, request.state.absent) for host, request in settling]
    assert absent == [("n2", ["n1"]), ("n3", ["n1"]), ("n1", []), ("n2", []), ("n3", [])]
    commands = [request.node and request.node["wait_command"] for _host, request in settling]
    assert commands[:2] + commands[3:] == ["has-moved", "has-moved", None, None]
    assert world.list_reports()[0]["budgets"]["ping"]["outage_ms"] == 800

    this_boot = subprocess.check_output(["sh", "-c", world.requests[0][1].node["commands"]["boot"]], text=True).strip()
    assert subprocess.call(["sh", "-c", commands[2]]) == 0
    assert subprocess.call(["sh", "-c", commands[2].replace("first", this_boot)]) != 0


def test_documents_need_replicas_before_a_fault_but_not_before_its_end() -> None:
    probe = {"name": "documents", "kind": "elasticsearch", "target": VIP, "port": 9200}
    world = World(replace(PROFILE, probes=[probe]))
    steps = [{"fault": "service_stop", "target": "holder"}, {"fault": "service_start", "target": "last"}]
    world.play(drills=group_steps(steps))
    starts = [
        request.probe for _host, request in world.requests if request.probe and request.probe["state"] == "started"
    ]
    assert [start["probes"][0]["wait_for_replicas"] for start in starts] == [True, False]


def test_a_fault_that_neither_starts_nor_heals_is_reported() -> None:
    class Stuck(World):
        def answer(self, host: str, request: Request) -> Reply:
            return Reply(error="it hangs") if request.fault else super().answer(host, request)

    machine = Stuck().play(drills=group_steps([{"fault": "freeze", "target": "holder"}]))
    assert "could not be started" in machine.error
    assert "could not be healed" in machine.error
