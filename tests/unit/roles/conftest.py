# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs ansible-playbook with the collection of this checkout."""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path

from steadfast_output import find_output_faults

ROOT = Path(__file__).resolve().parents[3]
HERE = Path(__file__).resolve().parent
#: A run that hangs has to fail its test, and not hold up all others.
_TIMEOUT_S = 600


def ansible_playbook(*arguments: str | Path, cwd: Path, **environment: str) -> subprocess.CompletedProcess[str]:
    """Run ansible-playbook of this Python, with the collection of this checkout. Fail if its output has a fault."""
    result = subprocess.run(
        [Path(sys.executable).with_name("ansible-playbook"), f"--extra-vars=__cluster_lock_dir={cwd}", *arguments],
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
        timeout=_TIMEOUT_S,
    )
    faults = find_output_faults(result.stdout + result.stderr)
    assert not faults, faults
    return result
