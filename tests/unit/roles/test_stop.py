# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stop reaches every host, also one that has waited for a fork, and each batch prints its reason once."""

from __future__ import annotations

import json
import re
from pathlib import Path

import pytest
from play_sandbox import conftest

PLAYBOOK = """
- hosts: all
  gather_facts: false
  serial: 2
  tasks:
    - block: [{steadfast.ha.cluster_stop: {msg: "{{ inventory_hostname }} is full"}}]
      rescue: [{set_fact: {is_rescued: true}}]
"""


def test_each_batch_prints_its_own_reason(tmp_path: Path) -> None:
    (tmp_path / "play.yml").write_text(PLAYBOOK)
    result = conftest.ansible_playbook("-i", "a,b,c,d", "--forks=1", "play.yml", cwd=tmp_path)
    assert re.findall(r"(\w) (is full|has the reason)", result.stdout) == [
        (host, text) for host in "bd" for text in ("has the reason", "is full")
    ]


@pytest.mark.parametrize("keywords", [{}, {"order": "reverse_inventory"}, {"run_once": True}], ids=str)
def test_the_reason_is_printed_once_while_failed_hosts_leave_the_batch(
    tmp_path: Path, keywords: dict[str, object]
) -> None:
    play = {"hosts": "all", "gather_facts": False, "tasks": [{"steadfast.ha.cluster_stop": {"msg": "it is full"}}]}
    (tmp_path / "play.json").write_text(json.dumps([{**play, **keywords}]))
    result = conftest.ansible_playbook("-i", "a,b,c,d,e", "--forks=2", "play.json", cwd=tmp_path)
    assert (result.stdout + result.stderr).count("it is full") == 1


def test_no_stop_looks_for_errors_among_the_hosts_that_it_removes(project: Path) -> None:
    """A host that has waited for a fork would not find them any more, and would go on alone or give a wrong reason."""
    paths = [*project.glob("roles/*/tasks/*.yml"), *project.glob("playbooks/**/*.yml")]
    stops = [task for path in paths for task in path.read_text().split("- name: ") if ".cluster_stop:" in task]
    assert len(stops) > 10
    assert [task for task in stops if re.search(r"ansible_play_(hosts|batch)\b", task)] == []


def test_the_default_callback_gets_readable_lines_and_a_rescue_gets_the_reason(tmp_path: Path) -> None:
    rescued = {
        "block": [{"steadfast.ha.cluster_stop": {"msg": "for the mail"}}],
        "rescue": [{"debug": {"msg": "sent: {{ ansible_failed_result.msg }}"}}],
    }
    tasks = [rescued, {"steadfast.ha.cluster_stop": {"msg": 'It is full.\n- Run "df".'}}]
    (tmp_path / "play.json").write_text(json.dumps([{"hosts": "all", "gather_facts": False, "tasks": tasks}]))
    output = conftest.ansible_playbook(
        "-i", "a,b", "play.json", cwd=tmp_path, ANSIBLE_CALLBACK_RESULT_FORMAT="json"
    ).stdout
    assert "sent: for the mail" in output
    assert '\nIt is full.\n- Run "df".\n' in output.rpartition("TASK [")[2]
    assert output.count("It is full") == 1


def test_each_stop_of_a_system_runs_the_handlers_first(project: Path) -> None:
    paths = [path for path in project.glob("roles/*/tasks/*.yml") if ".cluster_stop:" in path.read_text()]
    # The entry points refuse only a wrong call. These two roles have plays of their own.
    others = [
        path
        for path in paths
        if path.stem not in ("main", "reconcile") and path.parts[-3] not in ("checkup", "maintain")
    ]
    assert others == [project / "roles/cluster/tasks/fail.yml"]
