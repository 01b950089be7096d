# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The daemon runs no command as root that another account can change after the role has looked."""

from __future__ import annotations

import subprocess
from pathlib import Path

import pytest
from module_utils.daemon.host.process.commands import build_command_task

pytestmark = pytest.mark.needs_root


@pytest.mark.parametrize(
    ("change", "is_run"),
    [
        ("true", True),
        ("chmod 1777 real", True),
        ("chmod o+w real/tool", False),
        ("chown nobody real/tool", False),
        ("chgrp nogroup real && chmod g+w real", False),
        ("chmod o+w links", False),
    ],
)
def test_a_program_behind_two_links(tmp_path: Path, change: str, is_run: bool) -> None:
    setup = "umask 022; mkdir real links; cp /bin/touch real/tool; ln -s ../real/tool links; ln -s links/tool 'a tool'"
    subprocess.run(["sh", "-ec", f"{setup}; {change}"], cwd=tmp_path, check=True, timeout=60)
    task = build_command_task([f"{tmp_path}/a tool", f"{tmp_path}/ran"], "root", 1000, systemd=False)
    result = subprocess.run(task.argv, capture_output=True, text=True, check=False, timeout=60)
    assert (tmp_path / "ran").exists() == is_run
    assert ("another user than root can change" in result.stdout) != is_run
