# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lock of a real ansible-playbook lasts through a long task, and ends however the run ends."""

from __future__ import annotations

import json
from pathlib import Path

import pytest
from play_sandbox import conftest

TAKE = {
    "include_role": {"name": "steadfast.ha.cluster", "tasks_from": "lock_cluster"},
    "vars": {"cluster_locked": {"system": "web", "hosts": ["dead", "web1"]}},
}
HOSTS = {"web1": {"ansible_connection": "local"}, "dead": {"ansible_host": "127.0.0.1", "ansible_port": 1}}
PID = r"$(sed -n 's/.*process \([0-9]*\).*/\1/p' steadfast-lock-web)"


def run_tasks(directory: Path, *tasks: object) -> str:
    (directory / "hosts.json").write_text(json.dumps({"all": {"hosts": HOSTS}}))
    (directory / "play.json").write_text(json.dumps([{"hosts": "web1", "gather_facts": False, "tasks": tasks}]))
    result = conftest.ansible_playbook("-i", "hosts.json", "play.json", cwd=directory)
    return str(result.stdout + result.stderr)


def wait_for(condition: str) -> dict[str, object]:
    return {"raw": f"timeout 90 sh -c 'until {condition}; do sleep 0.1; done'", "changed_when": False}


def test_the_lock_is_renewed_during_one_long_task_and_is_no_change(tmp_path: Path) -> None:
    make_old = {"raw": "test -s steadfast-lock-web && touch -d @0 steadfast-lock-web", "changed_when": False}
    output = run_tasks(tmp_path, TAKE, make_old, wait_for("[ steadfast-lock-web -nt play.json ]"))
    assert "changed=0 unreachable=0 failed=0" in " ".join(output.split()), output


# The task goes on after the signal. A worker that is ended while it sends its result can leave Ansible's queue locked.
@pytest.mark.parametrize(
    "ending",
    [
        pytest.param("false", id="fails"),
        *(pytest.param(f"kill -{name} {PID}; sleep 10", id=name, marks=pytest.mark.slow) for name in ("INT", "KILL")),
    ],
)
def test_the_lock_ends_with_the_run(tmp_path: Path, ending: str) -> None:
    output = run_tasks(tmp_path, TAKE, {"raw": f"cp steadfast-lock-web seen && {ending}"})
    assert "play.json" in (tmp_path / "seen").read_text(), output
    assert "failed=0" not in output
    assert "failed=0" in run_tasks(tmp_path, wait_for("[ ! -e steadfast-lock-web ]"))


@pytest.mark.parametrize("tasks_from", ["check_lock", "rolling"])
def test_a_run_stops_when_another_one_has_taken_its_lock(tmp_path: Path, tasks_from: str) -> None:
    (tmp_path / "turn.json").write_text(json.dumps([{"raw": "touch changed"}]))
    plan = {"turns": [{"name": "web1", "is_watched": True, "steps": {"web1": {}}}]}
    take_away = {"raw": r"printf 'run 7\nalice on laptop\n' >steadfast-lock-web"}
    wait = {"steadfast.ha.cluster_lock": {}, "register": "check", "until": "check.error != ''", "retries": 30}
    change = {
        "include_role": {"name": "steadfast.ha.cluster", "tasks_from": tasks_from},
        "vars": {"__cluster_plan": plan, "cluster_turn_file": str(tmp_path / "turn.json")},
    }
    output = run_tasks(tmp_path, TAKE, take_away, wait, change, {"raw": "touch changed"})
    assert "alice on laptop" in output
    assert not (tmp_path / "changed").exists()
    assert "alice" in (tmp_path / "steadfast-lock-web").read_text()
