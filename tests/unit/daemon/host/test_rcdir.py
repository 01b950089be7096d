# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scripts of rc.d: the user's own run, those that move groups do not."""

from __future__ import annotations

from pathlib import Path

import pytest

from daemon.host.process.notifydir import Found
from daemon.host.process.rcdir import find_scripts


def look(folder: Path, status: str) -> Found:
    scripts = {
        "rc.d/status": status.replace("FOLDER", str(folder)),
        "rc.d/status.orig": "mach_down $HA_src",
        "elsewhere": f"{folder}/rc.d/status.orig",
        "ResourceManager": "echo usage: ResourceManager takegroup",
    }
    (folder / "rc.d").mkdir()
    (folder / "ha-log").write_text("mach_down takeover complete")
    for name, text in scripts.items():
        (folder / name).write_text(f"#!/bin/sh\n{text}\n")
        (folder / name).chmod(0o755)
    return find_scripts(str(folder))


def test_the_script_of_the_package_is_left_out_without_a_warning(tmp_path: Path) -> None:
    assert look(tmp_path, ". $HA_FUNCS\ncase $HA_st in dead) $HA_NOARCHBIN/mach_down $HA_src;; esac") == Found()


@pytest.mark.parametrize(
    "text",
    [
        "mail root </dev/null\n$HA_NOARCHBIN/mach_down $HA_src",
        'echo "node # 1"; mach_down n1',
        "/usr/share/heartbeat/ResourceManager takegroup 10.0.0.9",
        "TAKE=$HA_NOARCHBIN/ResourceManager\n$TAKE takegroup 10.0.0.9",
        "req_resource 10.0.0.9",
        'exec $0.orig "$@"',
        "$HA_RCDIR/status.orig",
        "FOLDER/elsewhere",
    ],
)
def test_a_script_that_moves_groups_is_not_run(tmp_path: Path, text: str) -> None:
    found = look(tmp_path, text)
    assert found.hooks == ()
    assert "rc.d/status is not run: it calls " in found.problems[0]


@pytest.mark.parametrize(
    "text",
    [
        "echo $HA_src >> FOLDER/ha-log",
        "# mach_down $HA_src\ntrue # was: mach_down",
        "FOLDER/ResourceManager listkeys $HA_src | /bin/cat",
        "echo FOLDER/rc.d/status",
    ],
)
def test_a_script_of_the_user_is_run(tmp_path: Path, text: str) -> None:
    assert look(tmp_path, text) == Found((str(tmp_path / "rc.d" / "status"),))
