# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One table for each place that decides whether root runs a program. Three of them cannot import host/trust.py."""

from __future__ import annotations

import os
import struct
import subprocess
from pathlib import Path
from typing import Any

import pytest
from module_utils.daemon.host.process.commands import build_command_task
from module_utils.host.trust import find_unsafe_part
from pipeline_run import ROOT

pytestmark = pytest.mark.needs_root

SETUP = """umask 022; mkdir real links; cp /bin/true 'real/a b'
ln -s '../real/a b' links/next; ln -s "$PWD/links/next" program"""


def read_template(name: str) -> str:
    return (ROOT / "roles" / name).read_text().rpartition("#}\n")[2]


def ask_all(directory: Path) -> dict[str, bool]:
    """Return for each place whether it would run the program."""
    program = f"{directory}/program"
    runner: dict[str, Any] = {"__name__": "runner"}
    exec(read_template("keepalived/templates/steadfast-run.j2"), runner)
    answers = {"plan": not find_unsafe_part(program), "keepalived": not runner["run"]([program], {"user": "root"})}
    commands = {
        "daemon": build_command_task([program], "root", 1000, systemd=False).argv,
        "pacemaker": ("sh", "-c", read_template("pacemaker/templates/root-trust.j2") + 'check_program "$0"', program),
    }
    for name, command in commands.items():
        result = subprocess.run(command, capture_output=True, text=True, check=False, timeout=60)
        answers[name] = result.returncode == 0
        assert not result.stderr
    return answers


@pytest.mark.parametrize(
    ("change", "is_safe"),
    [
        ("true", True),
        ("chmod 1777 real", True),
        ("chmod g+w real", True),
        ("chgrp 65534 real", True),
        ("chown -h 65534 links/next", True),
        ("mv real other; ln -s other/ real", True),
        ("chmod o+w real/*", False),
        ("chmod 1777 real/*", False),
        ("chown 65534 real/*", False),
        ("chown 65534 real", False),
        ("chgrp 65534 real; chmod g+w real", False),
        ("chgrp 54321 real; chmod g+w real", False),
        ("chmod 777 links", False),
        ("chown 65534 links", False),
        ("chmod 1777 links; chown -h 65534 links/next", False),
        ("mkdir -m 777 open; mv real open; ln -s open/real real", False),
    ],
)
def test_a_program_behind_two_links(tmp_path: Path, change: str, is_safe: bool) -> None:
    subprocess.run(["sh", "-ec", f"{SETUP}; {change}"], cwd=tmp_path, check=True, timeout=60)
    assert [name for name, answer in ask_all(tmp_path).items() if answer != is_safe] == []


@pytest.mark.parametrize("name", ["real", "real/a b"])
@pytest.mark.parametrize(("rights", "is_safe"), [(5, True), (7, False)])
def test_an_access_control_list(tmp_path: Path, name: str, rights: int, is_safe: bool) -> None:
    subprocess.run(["sh", "-ec", SETUP], cwd=tmp_path, check=True, timeout=60)
    # the owner, the user 65534, the group, the mask, others
    entries = [(1, 7, -1), (2, rights, 65534), (4, 5, -1), (16, rights, -1), (32, 5, -1)]
    content = struct.pack("<I", 2) + b"".join(struct.pack("<HHi", *entry) for entry in entries)
    os.setxattr(tmp_path / name, "system.posix_acl_access", content)
    assert [name for name, answer in ask_all(tmp_path).items() if answer != is_safe] == []


def test_the_daemon_has_the_same_text_as_the_agents() -> None:
    script = build_command_task(["/bin/true"], "root", 1000, systemd=False).argv[2]
    lines = read_template("pacemaker/templates/root-trust.j2").splitlines()
    assert "\n".join(line for line in lines if line and not line.startswith("#")) in script
