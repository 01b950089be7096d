# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A health check or a run that finds no host fails, whatever the system."""

from __future__ import annotations

import importlib.util
import re
from pathlib import Path

import pytest

ROOT = Path(__file__).resolve().parents[3]
spec = importlib.util.spec_from_file_location("role_plays", Path(__file__).with_name("conftest.py"))
assert spec is not None
assert spec.loader is not None
conftest = importlib.util.module_from_spec(spec)
spec.loader.exec_module(conftest)


PLAYBOOKS = [
    path for name in ("*_verify", "heartbeat", "keepalived") for path in sorted(ROOT.glob(f"playbooks/{name}.yml"))
]


@pytest.mark.parametrize("playbook", PLAYBOOKS, ids=lambda path: path.stem)
def test_a_check_that_finds_no_host_fails(playbook: Path, tmp_path: Path) -> None:
    result = conftest.ansible_playbook("--inventory", "web1,", playbook, "--extra-vars", "target=wbe", cwd=tmp_path)
    assert result.returncode != 0
    assert "The inventory has no hosts in 'wbe" in result.stdout + result.stderr
    assert "-e target=GROUP" in result.stdout + result.stderr


@pytest.mark.parametrize("playbook", sorted(ROOT.glob("playbooks/*_verify.yml")), ids=lambda path: path.stem)
def test_a_check_without_an_inventory_fails(playbook: Path, tmp_path: Path) -> None:
    result = conftest.ansible_playbook(playbook, cwd=tmp_path)
    assert result.returncode != 0
    assert "The inventory has no hosts in" in result.stdout + result.stderr


@pytest.mark.parametrize("name", ["pacemaker_cleanup", "pacemaker_maintenance"])
def test_an_operation_with_an_unknown_node_fails(name: str, tmp_path: Path) -> None:
    playbook = ROOT / "playbooks" / f"{name}.yml"
    result = conftest.ansible_playbook("--inventory", "web1,", playbook, "-e", "ha_node=wbe1 target=web1", cwd=tmp_path)
    assert result.returncode != 0
    assert (result.stdout + result.stderr).count("NAME has to be a host of the inventory") == 1


def test_no_playbook_refuses_with_a_module_that_prints_twice() -> None:
    paths = sorted(ROOT.glob("playbooks/**/*.yml"))
    assert [path.name for path in paths if re.search(r"builtin\.(assert|fail):", path.read_text())] == []
