# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A health check or a run that finds no host fails, whatever the system."""

from __future__ import annotations

import importlib.util
import re
from pathlib import Path

import pytest
import yaml

ROOT = Path(__file__).resolve().parents[3]
spec = importlib.util.spec_from_file_location("role_plays", Path(__file__).with_name("conftest.py"))
assert spec is not None
assert spec.loader is not None
conftest = importlib.util.module_from_spec(spec)
spec.loader.exec_module(conftest)


PLAYBOOKS = [ROOT / "playbooks" / f"{name}.yml" for name in ("heartbeat", "tomcat_verify", "node_verify")]


@pytest.mark.parametrize("playbook", PLAYBOOKS, ids=lambda path: path.stem)
def test_a_check_that_finds_no_host_fails(playbook: Path, tmp_path: Path) -> None:
    result = conftest.ansible_playbook("--inventory", "web1,", playbook, "--extra-vars", "target=wbe", cwd=tmp_path)
    assert result.returncode != 0
    assert "The inventory has no hosts in 'wbe" in result.stdout + result.stderr
    assert "-e target=GROUP" in result.stdout + result.stderr


@pytest.mark.parametrize("playbook", PLAYBOOKS, ids=lambda path: path.stem)
def test_a_check_without_an_inventory_fails(playbook: Path, tmp_path: Path) -> None:
    result = conftest.ansible_playbook(playbook, cwd=tmp_path)
    assert result.returncode != 0
    assert "The inventory has no hosts in" in result.stdout + result.stderr


@pytest.mark.parametrize("name", ["pacemaker_cleanup", "pacemaker_maintenance"])
def test_an_operation_with_an_unknown_node_fails(name: str, tmp_path: Path) -> None:
    playbook = ROOT / "playbooks" / f"{name}.yml"
    result = conftest.ansible_playbook(
        "--inventory",
        "web1,",
        playbook,
        "-e",
        "ha_node=wbe1 target=web1 ansible_connection=local ansible_become=no",
        "-e",
        "ansible_python_interpreter=/usr/bin/python3",
        cwd=tmp_path,
    )
    assert result.returncode != 0
    assert (result.stdout + result.stderr).count("NAME has to be a host of the inventory") == 1


def test_no_playbook_refuses_with_a_module_that_prints_twice() -> None:
    paths = sorted(ROOT.glob("playbooks/**/*.yml"))
    assert [path.name for path in paths if re.search(r"builtin\.(assert|fail):", path.read_text())] == []


@pytest.mark.parametrize(("name", "limit"), [("heartbeat_verify", "db1"), ("drill", "db1")])
def test_a_limit_that_leaves_no_host_fails(name: str, limit: str, tmp_path: Path) -> None:
    result = conftest.ansible_playbook(
        "-i", "web1,db1", f"steadfast.ha.{name}", "-e", "target=web1", "-l", limit, cwd=tmp_path
    )
    assert (result.returncode, "Remove --limit" in " ".join(result.stdout.split())) == (2, True)


def test_a_limit_may_be_for_the_other_plays_of_a_site(tmp_path: Path) -> None:
    (tmp_path / "site.yml").write_text("- import_playbook: steadfast.ha.heartbeat")
    assert (
        conftest.ansible_playbook(
            "-i", "web1,db1", "site.yml", "-e", "target=web1", "-l", "db1", cwd=tmp_path
        ).returncode
        == 0
    )


def test_each_playbook_checks_its_hosts_and_gives_all_facts_to_a_system() -> None:
    checked = 0
    for path in ROOT.glob("playbooks/*.yml"):
        first, *plays = yaml.safe_load(path.read_text())
        if path.stem not in ("drill", "gameday"):
            assert first["ansible.builtin.import_playbook"] == "plays/check_hosts.yml", path
        for play in plays:
            has_system = re.search(
                r"'steadfast.ha.(heartbeat|keepalived|pacemaker|redis_cluster|elasticsearch|tomcat)'", str(play)
            )
            if has_system and not play["name"].endswith("qnetd"):
                assert (play["gather_facts"], play.get("gather_subset")) == (True, None), path
                assert play["vars"]["__cluster_is_own_playbook"], path
                checked += 1
    assert checked > 50


@pytest.mark.parametrize(("name", "tag"), [("heartbeat", "app"), ("heartbeat_verify", "verify"), ("drill", "app")])
def test_tags_that_select_no_task_fail(name: str, tag: str, tmp_path: Path) -> None:
    result = conftest.ansible_playbook(
        "-i", "web1,", f"steadfast.ha.{name}", "-e", "target=web1", "-t", tag, cwd=tmp_path
    )
    assert (result.returncode, "--tags selects no task" in result.stdout) == (2, True)
