# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The unit of a cluster's service is the user's own. Verify reports what is wrong with it."""

from __future__ import annotations

import os
import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from checkup_world import build_facts
from module_utils.catalogue.facts import Member
from module_utils.catalogue.machine import add_parts
from module_utils.catalogue.rule import apply_rules
from module_utils.catalogue.rules.root_commands import START_PROGRAM_UNSAFE
from module_utils.host.inspection import Inspector


@pytest.mark.needs_root
@pytest.mark.parametrize(("parts", "units"), [(["machine", "slow"], ["app"]), (["machine"], [])])
def test_a_service_that_runs_a_users_script_as_root(tmp_path: Path, parts: Any, units: list[str]) -> None:
    script = tmp_path / "run.sh"
    script.touch()
    os.chown(script, 65534, 0)
    texts = {"app": f"ExecStart={script}", "other": f"User=nobody\nExecStart={script}"}

    def run(command: Sequence[str]) -> tuple[int, str, str]:
        if command[0] == "ip":
            return 0, "[]", ""
        return 0, texts.get(command[-1], "") if list(command[:2]) == ["systemctl", "cat"] else "", ""

    member: Any = Member(host="a", pid=7, services=[*texts, "Filesystem::/dev/sdb"])
    state: Any = {}
    add_parts(state, Inspector(run, ""), parts, [member])
    facts: Any = build_facts("x", [member])
    facts.machines["a"] = state["machine"]
    assert [finding.subject for finding in apply_rules([START_PROGRAM_UNSAFE], facts).findings] == units


def test_a_service_whose_program_was_replaced_waits_for_a_restart(tmp_path: Path) -> None:
    program = Path(shutil.copy("/bin/sleep", tmp_path))
    with subprocess.Popen([program, "60"]) as service:

        def run(command: Sequence[str]) -> tuple[int, str, str]:
            if command[0] == "ip":
                return 0, "[]", ""
            return 0, f"Id=app.service\nMainPID={service.pid}" if "--property=Id,MainPID" in command else "", ""

        def list_changed() -> Any:
            state: Any = {}
            add_parts(state, Inspector(run, ""), ["machine"], [Member(host="a", pid=os.getpid(), services=["app"])])
            return [path for path in state["machine"]["changed_files"][str(os.getpid())] if str(tmp_path) in path]

        before = list_changed()
        program.unlink()
        after = list_changed()
        service.kill()
    assert (before, after) == ([], [f"{program} of app.service"])
