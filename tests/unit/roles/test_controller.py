# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The controller needs no sudo, whatever the inventory says. What it does need is checked first."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from elasticsearch_world import SECURED, FakeCluster
from module_utils.pipeline.errors import ValidationError
from play_sandbox import ROOT, conftest
from stand_in_clusters import build_cluster, run_plays

FOR_NODES = {
    "ansible_become": True,
    "ansible_become_exe": "/nonexistent/sudo",
    "ansible_become_user": "nobody",
    "ansible_user": "deploy",
    "ansible_connection": "ssh",
    "ansible_port": 1,
    "ansible_python_interpreter": "/nonexistent/python",
}


def test_no_task_is_delegated_to_the_controller() -> None:
    paths = [*ROOT.glob("roles/*/*/*.yml"), *ROOT.glob("playbooks/**/*.yml")]
    pattern = re.compile(r"delegate_to:.*(localhost|127\.0\.0\.1)|local_action|connection: local")
    assert paths
    assert [path for path in paths if pattern.search(path.read_text())] == [], "use steadfast.ha.on_controller"


def test_each_module_for_the_controller_ignores_the_variables_of_nodes(tmp_path: Path) -> None:
    work = tmp_path / "work"
    calls = {
        "ansible.builtin.file": {"path": f"{work}/new", "state": "directory"},
        "ansible.builtin.copy": {"content": "text", "dest": f"{work}/new/file"},
        "ansible.builtin.stat": {"path": f"{work}/new/file"},
        "ansible.builtin.command": {"argv": ["mv", "file", ".."], "chdir": f"{work}/new"},
        "steadfast.ha.node_files": {"files": [{"path": [f"{work}/new"], "state": "absent", "is_recursive": True}]},
        "steadfast.ha.elasticsearch_certificate": {
            "directory": f"{work}/ca",
            "cluster": "c",
            "name": "n",
            "names": ["n"],
        },
    }
    texts = [path.read_text() for path in (*ROOT.glob("roles/*/tasks/*.yml"), *ROOT.glob("playbooks/**/*.yml"))]
    assert set(re.findall(r"on_controller:\s+module: (\S+)", "".join(texts))) == set(calls)
    tasks = [{"steadfast.ha.on_controller": {"module": name, "arguments": entry}} for name, entry in calls.items()]
    (tmp_path / "play.json").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    result = conftest.ansible_playbook("-i", "127.0.0.2,", "play.json", "-e", json.dumps(FOR_NODES), cwd=tmp_path)
    assert result.returncode == 0, result.stdout + result.stderr
    assert sorted(path.name for path in work.iterdir()) == ["ca", "file"]


@pytest.mark.parametrize(
    ("playbook", "variable"),
    [
        ("checkup", "checkup_report_dir"),
        ("adopt", "adopt_dir"),
        ("drill", "drill_report_dir"),
        ("redis_cluster_backup", "ha_backup"),
    ],
)
def test_a_directory_that_cannot_be_written_is_refused_first(tmp_path: Path, playbook: str, variable: str) -> None:
    hosts = build_cluster("redis_cluster", tmp_path)
    plays = [{"import_playbook": f"steadfast.ha.{playbook}"}]
    run = run_plays(tmp_path, hosts, plays, "-e", f"{variable}=/dev/null/below drill_confirm=yes")
    assert run.code
    assert f"{variable}: /dev/null on the controller is not a directory" in " ".join(run.output.split())
    assert {call.split()[1] for call in run.journal} <= {"setup", "lock"}


def test_so_is_the_directory_of_the_ca(tmp_path: Path) -> None:
    (tmp_path / "ca").symlink_to("missing")
    with pytest.raises(ValidationError, match=r"elasticsearch_ca_dir: .* on the controller"):
        FakeCluster(**{**SECURED, "transport_tls": {}}, ca_dir=f"{tmp_path}/ca").plan()


def test_an_archive_that_is_missing_is_refused_by_the_plan(tmp_path: Path) -> None:
    hosts = build_cluster("elasticsearch", tmp_path, changing="c1n1")
    hosts["c1n1"].results["elasticsearch_step"]["validation"]["downloads"] = [{"file": "plugin.zip"}]
    run = run_plays(tmp_path, hosts, [{"hosts": "all", "roles": ["steadfast.ha.elasticsearch"]}], "--check")
    assert "the file plugin.zip was not found on the controller" in " ".join(run.output.split())
