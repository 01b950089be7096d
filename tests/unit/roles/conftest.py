# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs ansible-playbook with the collection of this checkout."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
HERE = Path(__file__).resolve().parent


def ansible_playbook(*arguments: str | Path, cwd: Path, **environment: str) -> subprocess.CompletedProcess[str]:
    """Run ansible-playbook of this Python, with the collection of this checkout."""
    return subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), *arguments],
        cwd=cwd,
        env={
            **os.environ,
            "ANSIBLE_CONFIG": str(ROOT / "ansible.cfg"),
            "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collection"),
            "ANSIBLE_LOCAL_TEMP": str(cwd / "local-tmp"),
            "ANSIBLE_REMOTE_TEMP": str(cwd / "remote-tmp"),
            "ANSIBLE_NOCOLOR": "1",
            **environment,
        },
        capture_output=True,
        text=True,
        check=False,
    )


def rendering(tasks: Path, role: Path) -> dict[str, str]:
    """Make tasks that only render files those of a role. Returns the environment in which that needs no modules."""
    (role / "tasks").mkdir(exist_ok=True)
    if not role.with_name("cluster").exists():
        role.with_name("cluster").symlink_to(ROOT / "roles" / "cluster")
    text = tasks.read_text().replace("ansible.builtin.copy:", "ansible.legacy.copy:")
    (role / "tasks" / "main.yml").write_text(text)
    return {"ANSIBLE_ACTION_PLUGINS": str(HERE / "writer"), "ANSIBLE_ROLES_PATH": str(role.parent)}


def unit_of(path: Path) -> dict[str, list[str]]:
    """Read a unit file: key -> its values, in their order."""
    found: dict[str, list[str]] = {}
    for row in path.read_text().splitlines():
        key, mark, value = row.partition("=")
        if mark and not row.startswith("#"):
            found.setdefault(key, []).append(value)
    return found
