# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A node that left the cluster and cannot be stopped: refused while it runs, forgotten when it is down."""

from __future__ import annotations

import importlib.util
import json
from pathlib import Path

import pytest
from stand_in_clusters import build_cluster, run_plays

HERE = Path(__file__).resolve().parent
TASKS = HERE.parents[2] / "roles" / "cluster" / "tasks" / "remove_members.yml"

spec = importlib.util.spec_from_file_location("roles_conftest", HERE / "conftest.py")
assert spec is not None
assert spec.loader is not None
conftest = importlib.util.module_from_spec(spec)
spec.loader.exec_module(conftest)


@pytest.mark.parametrize("state", ["active", "dead"])
def test_a_node_that_cannot_be_reached(tmp_path: Path, state: str) -> None:
    here = {
        "ansible_connection": "local",
        "__cluster_stage": {"system": "heartbeat"},
        "__cluster_plan": {"footprints": {"stays": {}}},
        "__cluster_steps": {
            "remove_members": {
                "members": [{"name": "gone", "host": "gone", "state": state}],
                "service_name": "heartbeat",
            },
            "remove_secrets": {"hosts": ["gone"]},
        },
    }
    gone = {"ansible_host": "127.0.0.1", "ansible_port": 1}  # nothing listens there
    (tmp_path / "inventory.json").write_text(json.dumps({"all": {"hosts": {"stays": here, "gone": gone}}}))
    play = [{"hosts": "stays", "gather_facts": False, "tasks": [{"ansible.builtin.include_tasks": str(TASKS)}]}]
    (tmp_path / "play.json").write_text(json.dumps(play))
    result = conftest.ansible_playbook("--inventory", tmp_path / "inventory.json", tmp_path / "play.json", cwd=tmp_path)
    output = " ".join((result.stdout + result.stderr).split())
    assert (result.returncode == 0) is (state == "dead"), output
    assert ("gone: no longer a member, but heartbeat runs there" in output) is (state == "active")
    assert ("steadfast.ha.heartbeat_rotate" in output) is (state == "dead")


def test_a_group_from_the_command_line_hides_no_other_cluster(tmp_path: Path) -> None:
    hosts = build_cluster("keepalived", tmp_path)
    hosts["c1n1"].results["keepalived_info"]["members"].append("moved")
    groups = {"web": {"hosts": dict.fromkeys(hosts)}, "db": {"hosts": {"moved": {"keepalived_group": "db"}}}}
    plays = [{"hosts": "web", "roles": ["steadfast.ha.keepalived"]}]
    run = run_plays(tmp_path, hosts, plays, "-e", "keepalived_group=web", groups=groups)
    assert "the inventory has moved in 'db' (moved)" in " ".join(run.output.split())
    assert run.code
    assert [call for call in run.journal if call.startswith("moved")] == []
