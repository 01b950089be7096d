# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import os
import subprocess
from dataclasses import replace
from pathlib import Path

from drill_world import PROFILE, World
from module_utils.drill.engine.types import Reply, Request

WITH_LOGS = replace(
    PROFILE,
    units={"n1": "ha.service", "n2": "ha.service"},
    other_units=["corosync.service"],
    managed_units={"mariadb": ""},
    journals=["--unit=redis*"],
    log_files={"n3": ["/var/log/jk.log"]},
)


class LoggingWorld(World):
    def answer(self, host: str, request: Request) -> Reply:
        reply = super().answer(host, request)
        arguments = request.node or {}
        if command := arguments.get("commands", {}).get("log"):
            reply.node["outputs"]["log"] = {"code": 0, "text": command}
        if arguments.get("log_files"):
            reply.node.update({"log": "from a file", "log_gaps": ["a log was not read"]})
        return reply


def test_each_report_has_the_logs_of_all_units_and_of_the_files_of_other_nodes(tmp_path: Path) -> None:
    world = LoggingWorld(profile=WITH_LOGS)
    world.play()
    for report in world.list_reports():
        assert ("n3", "plain", "from a file\n") in [(log["node"], log["format"], log["text"]) for log in report["logs"]]
        assert "On n3, a log was not read." in report["notes"]
    (tmp_path / "journalctl").write_text('#!/bin/sh\necho "$1"; echo \'"GET / HTTP/1.1\\" 200\'\n')
    (tmp_path / "journalctl").chmod(0o755)
    command = next(log["text"] for log in world.list_reports()[0]["logs"] if log["node"] == "n1")
    output = subprocess.check_output(["/bin/sh", "-c", command], env={"PATH": f"{tmp_path}:{os.defpath}"}, text=True)
    assert output.split() == [f"--unit={unit}" for unit in ("ha.service", "corosync.service", "mariadb", "redis*")]


def test_a_stopped_node_is_asked_for_its_log_and_stays_stopped() -> None:
    world = LoggingWorld(profile=WITH_LOGS)
    steps = [
        {"fault": "service_stop", "target": "holder", "heal": False},
        {"fault": "service_start", "target": "last"},
    ]
    world.play(drills=[{"name": "stop", "steps": steps}])
    assert "n1" in [log["node"] for log in world.list_reports()[0]["logs"]]
    judged = next(index for index, (_host, request) in enumerate(world.requests) if request.report)
    assert not any("start_unit" in (request.node or {}) for _host, request in world.requests[:judged])


def test_a_stopped_node_that_does_not_answer_gets_a_note() -> None:
    whole = World()
    whole.play()
    commands = [list((request.node or {}).get("commands", ())) for _host, request in whole.requests]
    world = World(failing=commands.index(["log"]))
    assert not world.play().error
    assert "the log was not read: broken pipe" in world.screen
