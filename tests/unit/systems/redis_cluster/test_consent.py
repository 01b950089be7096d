# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""lose_data counts on the command line, and not in the inventory."""

from __future__ import annotations

import json
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[4]
CONSENT = {"redis_cluster_allowed_repairs": ["lose_data"]}


@pytest.mark.parametrize("options", [[], ["-e", json.dumps(CONSENT)]])
def test_lose_data_in_the_inventory_is_no_consent(tmp_path: Path, options: list[str]) -> None:
    inventory, playbook = tmp_path / "hosts.yml", tmp_path / "play.yml"
    inventory.write_text(json.dumps({"all": {"hosts": {"n1": {"ansible_connection": "local"}}, "vars": CONSENT}}))
    task = {"include_role": {"name": "steadfast.ha.redis_cluster", "tasks_from": "check_consent"}}
    playbook.write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": [task]}]))
    command = [sys.executable, "-m", "ansible", "playbook", "-i", str(inventory), str(playbook), *options]
    result = subprocess.run(command, cwd=ROOT, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
    output = " ".join((result.stdout + result.stderr).split())
    assert (result.returncode, "only on the command line" in output) == ((0, False) if options else (2, True)), output
