# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A service runs on when a program of its start is lost."""

from __future__ import annotations

import subprocess
import sys
from collections.abc import Callable, Sequence
from pathlib import Path

import pytest
from module_utils.host.start_programs import read_start_programs

DAMAGES: dict[str, Callable[[Path], object]] = {
    "removed": Path.unlink,
    "emptied": lambda path: path.write_bytes(b""),
    "not executable": lambda path: path.chmod(0o644),
    "cut": lambda path: path.write_bytes(path.read_bytes()[:-3]),
    "zeros": lambda path: path.write_bytes(bytes(100)),
}


def show_command(name: str, words: str, ignore_errors: str = "no") -> str:
    """Return a line as systemd 252 prints it."""
    return (
        f"{name}={{ path={words.split(maxsplit=1)[0]} ; argv[]={words} ; ignore_errors={ignore_errors} ; "
        "start_time=[n/a] ; stop_time=[n/a] ; pid=0 ; code=(null) ; status=0/0 }\n"
    )


def check(output: str, code: int = 0) -> list[str]:
    """Return the damaged files, and why none could be checked."""

    def run(command: Sequence[str]) -> tuple[int, str, str]:
        if command[0] == "systemctl":
            return code, output, ""
        return subprocess.run(command, capture_output=True, check=False, timeout=60).returncode, "", ""

    programs = read_start_programs(run, "shop.service")
    return [*programs["damaged"], *filter(None, [programs["not_checked"]])]


@pytest.mark.parametrize(
    ("name", "damage"),
    [
        *(("server", damage) for damage in ("removed", "emptied", "not executable")),
        *(("guard.py", damage) for damage in ("removed", "emptied", "cut", "zeros")),
    ],
)
def test_a_damaged_file_is_named(tmp_path: Path, name: str, damage: str) -> None:
    (tmp_path / "guard.py").write_text("print('checked')\n")
    (tmp_path / "server").write_text("#!/bin/sh\n")
    (tmp_path / "server").chmod(0o755)
    output = (
        show_command("ExecStartPre", f"{sys.executable} -IS {tmp_path}/guard.py start")
        + show_command("ExecStartPre", "/bin/sh -c true ; true")
        + show_command("ExecStart", f"{tmp_path}/server --port 80")
        + "RootDirectory=\nRootImage=\n"
    )
    assert check(output) == []
    DAMAGES[damage](tmp_path / name)
    assert check(output) == [str(tmp_path / name)]


@pytest.mark.parametrize(
    "output",
    [
        pytest.param(show_command("ExecStartPre", "/no/such/program", ignore_errors="yes"), id="optional"),
        pytest.param(show_command("ExecStart", "redis-server"), id="search path"),
    ],
)
def test_a_unit_that_may_start_gets_no_warning(output: str) -> None:
    assert check(output) == []


@pytest.mark.parametrize(
    ("setting", "code", "reason"),
    [("RootDirectory=/srv/jail", 0, "RootDirectory"), ("BindPaths=/srv:/no", 0, "BindPaths"), ("", 1, "systemctl")],
)
def test_files_that_cannot_be_seen_are_not_checked(setting: str, code: int, reason: str) -> None:
    (warning,) = check(show_command("ExecStart", "/no/such/program") + setting, code)
    assert reason in warning


@pytest.mark.parametrize("has_other_grammar", [True, False])
def test_another_python_judges_its_own_script(tmp_path: Path, has_other_grammar: bool) -> None:
    (tmp_path / "python3").write_text("#!/bin/sh\n" + ("" if has_other_grammar else f'exec {sys.executable} "$@"'))
    (tmp_path / "python3").chmod(0o755)
    output = show_command("ExecStartPre", f"{tmp_path}/python3 {tmp_path}/guard.py")
    assert len(check(output)) == 1
    (tmp_path / "guard.py").write_text("print('che")
    assert (check(output) == []) == has_other_grammar
