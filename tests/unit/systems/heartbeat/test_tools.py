# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tools' files in a directory that stands for a node, with the real dpkg-divert."""

from __future__ import annotations

import os
import subprocess
from collections.abc import Sequence
from pathlib import Path

import pytest
from module_utils.daemon.cli.tool import _MODULES
from module_utils.daemon.cli.tools.retired import REPLACEMENTS
from module_utils.systems.heartbeat.change.tools import Tools
from module_utils.systems.heartbeat.config.tool_files import (
    CL_STATUS,
    DIVERTED,
    FILLED_IN,
    INIT_SCRIPT,
    MARK,
    get_original_path,
)


def run_command(command: Sequence[str]) -> tuple[int, str, str]:
    result = subprocess.run(command, capture_output=True, text=True, check=False)
    return result.returncode, result.stdout, result.stderr


def make_tools(root: Path, state: str) -> Tools:
    return Tools(
        run_command,
        {
            "state": state,
            "program": ["/bin/echo", "a b.pyz"],
            "config_dir": "/etc/ha.d",
            "unit": "/etc/systemd/system/heartbeat.service",
        },
        str(root),
    )


def write_file(root: Path, path: str, text: str) -> None:
    (root / path[1:]).parent.mkdir(parents=True, exist_ok=True)
    (root / path[1:]).write_text(text)


def read_files(root: Path) -> dict[str, str]:
    found = (path for path in root.rglob("*") if path.is_file() and not path.name.endswith("-old"))
    return {f"/{path.relative_to(root)}": path.read_text() for path in found}


@pytest.fixture
def root(tmp_path: Path) -> Path:
    write_file(tmp_path, "/var/lib/dpkg/diversions", "")
    write_file(tmp_path, "/var/lib/dpkg/status", "")
    return tmp_path


def test_a_node_without_the_package_gets_them_only_on_request(root: Path) -> None:
    before = read_files(root)
    assert make_tools(root, "auto").list_pending() == make_tools(root, "absent").list_pending() == []
    make_tools(root, "present").apply()
    assert make_tools(root, "auto").list_pending() == []
    assert (
        run_command([f"{root}{CL_STATUS}", "hbstatus"])[1] == "a b.pyz tool --config-dir=/etc/ha.d cl_status hbstatus\n"
    )
    make_tools(root, "absent").apply()
    assert read_files(root) == before


def test_the_files_of_the_package_come_back_also_after_an_interrupted_run(root: Path) -> None:
    for path in (*DIVERTED, *FILLED_IN):
        write_file(root, path, f"original {path}")
    before = read_files(root)
    os.makedirs(os.path.dirname(f"{root}{get_original_path(CL_STATUS)}"))
    os.link(f"{root}{CL_STATUS}", f"{root}{get_original_path(CL_STATUS)}")
    make_tools(root, "auto").apply()
    now = read_files(root)
    assert {path for path, text in now.items() if MARK in text} == set(DIVERTED)
    assert now["/var/lib/dpkg/diversions"].count("\n") == 3 * len(DIVERTED)
    os.chmod(f"{root}{CL_STATUS}", 0o2555)  # as an upgrade of the package does
    assert make_tools(root, "auto").list_pending() == []
    make_tools(root, "absent").apply()
    assert read_files(root) == before
    assert os.stat(f"{root}{CL_STATUS}").st_mode & 0o7777 == 0o2555


def test_files_and_diversions_of_the_operator_stay(root: Path) -> None:
    write_file(root, "/var/lib/dpkg/diversions", f"{CL_STATUS}\n{CL_STATUS}.real\n:\n")
    present = {CL_STATUS, INIT_SCRIPT, DIVERTED[1]}
    for path in (*present, get_original_path(DIVERTED[1])):
        write_file(root, path, f"own {path}")
    assert set(make_tools(root, "present").list_pending()) == {*DIVERTED, *FILLED_IN} - present
    assert make_tools(root, "absent").list_pending() == []


def test_each_file_has_a_tool_or_names_its_replacement() -> None:
    assert {os.path.basename(path) for path in (*DIVERTED, *FILLED_IN)} == {*_MODULES, *REPLACEMENTS, "ha_config"}
