# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tools of a frozen daemon wait without end. A run must not, and must not take that daemon for a stopped one."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from types import SimpleNamespace

import pytest
from module_utils.systems.pacemaker.config.layout import complete_layout
from module_utils.systems.pacemaker.config.nodes import build_expectation
from module_utils.systems.pacemaker.read import cli
from module_utils.systems.pacemaker.read.state import Query, read_runtime


def run_command(arguments: list[str], **_options: object) -> tuple[int, str, str]:
    result = subprocess.run(arguments, capture_output=True, text=True, check=False, timeout=10)
    return result.returncode, result.stdout, result.stderr


@pytest.mark.parametrize(("tool", "daemon"), [("crm_mon", "pacemaker"), ("corosync-cmapctl", "corosync")])
def test_a_tool_that_hangs_ends_the_reading_with_its_daemon(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, tool: str, daemon: str
) -> None:
    (tmp_path / tool).write_text("#!/bin/sh\nexec sleep 60\n", encoding="utf-8")
    (tmp_path / tool).chmod(0o755)
    monkeypatch.setenv("PATH", f"{tmp_path}:{os.environ['PATH']}")
    monkeypatch.setattr(cli, "TIME_LIMIT", ("timeout", "0.2"))
    monkeypatch.setattr("module_utils.host.network.read_links", lambda _run: [])
    tools = cli.make_cli(SimpleNamespace(run_command=run_command, tmpdir=str(tmp_path)))
    with pytest.raises(cli.NoAnswerError, match=f"^{daemon} runs on this node, but has not answered {tool}"):
        read_runtime(tools, Query(complete_layout({}), build_expectation()))
