# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Consent to a loss of data counts on the command line, and not in the inventory."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
CONSENTS = [
    ("tomcat", "check_consent", {"tomcat_allow_data_loss": "true"}),
]


@pytest.mark.parametrize("is_on_command_line", [False, True])
@pytest.mark.parametrize(("role", "task_file", "consent"), CONSENTS)
def test_the_inventory_gives_no_consent(
    tmp_path: Path, role: str, task_file: str, consent: dict[str, object], is_on_command_line: bool
) -> None:
    options = ["-e", json.dumps(consent)] if is_on_command_line else []
    inventory = tmp_path / "hosts.yml"
    playbook = tmp_path / "play.yml"
    inventory.write_text(json.dumps({"all": {"hosts": {"n1": {"ansible_connection": "local"}}, "vars": consent}}))
    task = {"include_role": {"name": f"steadfast.ha.{role}", "tasks_from": task_file}}
    playbook.write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": [task]}]))
    command = [sys.executable, "-m", "ansible", "playbook", "-i", str(inventory), str(playbook), *options]
    result = subprocess.run(command, cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    output = " ".join((result.stdout + result.stderr).split())
    assert (result.returncode, "only on the command line" in output) == ((0, False) if options else (2, True)), output
