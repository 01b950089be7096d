# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""systemd tests a user's unit, in every role, and only if the node does not have it yet."""

from __future__ import annotations

import os
import shutil
import subprocess
from collections.abc import Sequence
from pathlib import Path

import pytest
from module_utils.host import systemd

UNIT = "[Service]\nExecStart=/bin/true\n"


def run(command: Sequence[str]) -> tuple[int, str, str]:
    process = subprocess.run(command, capture_output=True, text=True, check=False)
    return process.returncode, process.stdout, process.stderr


@pytest.mark.skipif(not shutil.which("systemd-analyze"), reason="needs systemd-analyze")
@pytest.mark.skipif(os.geteuid() != 0 and not os.path.isdir("/run/systemd"), reason="it has to create /run/systemd")
@pytest.mark.parametrize("name", ["a.service", "a@.service", "a@7000.service"])
@pytest.mark.parametrize(
    ("line", "kinds"),
    [
        ("", []),
        ("Restrat=always", ["errors"]),
        ("ExecStart=/bin/false", ["errors"]),
        ("ExecStop=/no/program", ["missing_programs"]),
        ("StandardOutput=syslog", ["warnings"]),
    ],
)
def test_systemd_judges_a_unit(name: str, line: str, kinds: list[str]) -> None:
    report = systemd.verify_unit(run, f"/etc/systemd/system/{name}", f"{UNIT}{line}\n")
    assert [kind for kind, lines in report.items() if lines] == kinds, report


def test_only_what_systemd_says_about_the_drop_in_is_an_error() -> None:
    def answer(command: Sequence[str]) -> tuple[int, str, str]:
        if command[0] == "systemctl":
            return 0, "", ""
        (copy,) = Path(command[1].partition("=")[2].rstrip(":")).glob("a.service.d/*")
        assert (copy.read_text(), command[-1]) == ("[Servce]", "a.service")
        return 1, "", f"{copy}:1: Unknown section\n/lib/b.service:3: Unknown key\na.service: Two ExecStart=. Refusing."

    assert systemd.verify_unit(answer, "/etc/a.service.d/x.conf", "[Servce]")["errors"] == [
        "/etc/a.service.d/x.conf:1: Unknown section",
        "a.service: Two ExecStart=. Refusing.",
    ]


def test_an_installed_unit_is_not_tested_again_and_a_failed_test_is_not_fine(tmp_path: Path) -> None:
    same = tmp_path / "same.service"
    other = tmp_path / "other.service"
    for path in (same, other):
        path.write_text(systemd.add_revision(f"# Ansible managed\n{UNIT}"))
    units = {str(same): UNIT, str(other): "[Service]\n"}
    reports = systemd.verify_changed_units(lambda _command: (127, "", "no such program"), units)
    assert list(reports) == [str(other)]
    assert reports[str(other)]["warnings"][0].startswith("not checked: ")
