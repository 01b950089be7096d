# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Scripts of rc.d: the user's own run, those that move groups do not."""

from __future__ import annotations

from pathlib import Path

import pytest
from module_utils.daemon.host.process.notifydir import HookScan
from module_utils.daemon.host.process.rcdir import find_scripts


def scan_script(directory: Path, status: str) -> HookScan:
    scripts = {
        "rc.d/status": status.replace("DIRECTORY", str(directory)),
        "rc.d/status.orig": "mach_down $HA_src",
        "elsewhere": f"{directory}/rc.d/status.orig",
        "ResourceManager": "echo usage: ResourceManager takegroup",
    }
    (directory / "rc.d").mkdir()
    (directory / "ha-log").write_text("mach_down takeover complete")
    for name, text in scripts.items():
        (directory / name).write_text(f"#!/bin/sh\n{text}\n")
        (directory / name).chmod(0o755)
    return find_scripts(str(directory))


def test_the_script_of_the_package_is_left_out_without_a_warning(tmp_path: Path) -> None:
    assert (
        scan_script(tmp_path, ". $HA_FUNCS\ncase $HA_st in dead) $HA_NOARCHBIN/mach_down $HA_src;; esac") == HookScan()
    )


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
        "DIRECTORY/elsewhere",
    ],
)
def test_a_script_that_moves_groups_is_not_run(tmp_path: Path, text: str) -> None:
    scan = scan_script(tmp_path, text)
    assert scan.hooks == ()
    assert "rc.d/status is not run: it calls " in scan.problems[0]


@pytest.mark.parametrize(
    "text",
    [
        "echo $HA_src >> DIRECTORY/ha-log",
        "# mach_down $HA_src\ntrue # was: mach_down",
        "DIRECTORY/ResourceManager listkeys $HA_src | /bin/cat",
        "echo DIRECTORY/rc.d/status",
    ],
)
def test_a_script_of_the_user_is_run(tmp_path: Path, text: str) -> None:
    assert scan_script(tmp_path, text) == HookScan((str(tmp_path / "rc.d" / "status"),))
