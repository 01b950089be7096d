# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a rehearsal reads from a run of Ansible, and how it judges a change. Ansible really runs, without a sandbox."""

from __future__ import annotations

import os
import subprocess
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
import yaml

from plugins.module_utils.catalogue.wrapping import wrap_text
from plugins.module_utils.host.files import diff_texts
from plugins.module_utils.pipeline.render.diffs import format_diffs
from plugins.module_utils.pipeline.rendered_files import mask_secrets
from plugins.plugin_utils.rehearsal import change, clients
from plugins.plugin_utils.rehearsal.playbooks import PlaybookRun
from plugins.plugin_utils.rehearsal.sandbox import TOOLS_SOURCE
from plugins.plugin_utils.rehearsal.step import Step
from plugins.plugin_utils.rehearsal.watch import Watch

ROOT = Path(__file__).resolve().parents[3]
DEST = "{{ playbook_dir }}/{{ inventory_hostname }}"
TASKS = [
    {"name": "Write", "copy": {"dest": DEST, "content": "password of-the-vault\n"}, "run_once": True},
    {"name": "Hidden", "copy": {"dest": f"{DEST}.key", "content": "under-no-log"}, "no_log": True, "run_once": True},
    {"name": "Loop", "debug": {}, "changed_when": "item == 'b'", "delegate_to": "{{ item }}", "loop": ["a", "b"]},
    {"name": "Read", "debug": {}},
    {"block": [{"name": "Stop", "fail": {"msg": "TAKEN BACK: the step\n  did harm."}}], "rescue": [{"debug": {}}]},
]
OUTPUT = """TASK [Plan the change] ***

=== Plan: keepalived ===========================================================
node  step
web2  restart

ok: [web1]
+=== Plan: in a diff ===
TASK [Plan the way back] ***

=== Way back: keepalived (a, b) ====
web2  restore files

=== Result: keepalived ===
Healthy
"""


class OpenSandbox:
    """Starts a command as it is."""

    def __init__(self, directory: Path) -> None:
        self.exchange = directory
        self.repository = Mock(inventory="a,b,")

    def start(self, _copy: Path, command: Sequence[str], log: Path, **variables: str) -> subprocess.Popen[bytes]:
        environment = {
            **os.environ,
            "PATH": f"{Path(sys.executable).parent}:{os.environ['PATH']}",
            "ANSIBLE_COLLECTIONS_PATH": str(ROOT / "collection"),
            "ANSIBLE_CALLBACK_PLUGINS": str(TOOLS_SOURCE / "callback"),
            "ANSIBLE_CALLBACKS_ENABLED": "rehearsal_events",
            "REHEARSAL_EVENTS": str(self.exchange / Path(variables["REHEARSAL_EVENTS"]).name),
        }
        words = [word for word in command if "variables.json" not in word]
        with log.open("wb") as output:
            streams: Any = {"stdin": subprocess.DEVNULL, "stdout": output, "stderr": output}
            return subprocess.Popen(words, env=environment, cwd=self.exchange, start_new_session=True, **streams)

    def read_file(self, name: str) -> str:
        return (self.exchange / name).read_text()

    def mask(self, text: str) -> str:
        return mask_secrets(text, ["of-the-vault"])


@pytest.fixture(scope="module")
def played(tmp_path_factory: pytest.TempPathFactory) -> tuple[Step, PlaybookRun]:
    directory = tmp_path_factory.mktemp("change")
    variables = {"ansible_connection": "local", "ansible_python_interpreter": sys.executable}
    play = {"hosts": "all", "gather_facts": False, "vars": variables, "tasks": TASKS}
    (directory / "site.yml").write_text(yaml.safe_dump([play]))
    sandbox: Any = OpenSandbox(directory)
    run = PlaybookRun(sandbox, directory, "change", directory, ["--diff", "site.yml"])
    step = Step("Change")
    watch = Watch(Mock(sandbox=sandbox, start=lambda *_arguments: run), [], [])
    watch.judge(step, watch.play(step, "change", directory, []))
    return step, run


def test_each_changed_task_has_the_hosts_that_it_has_changed(played: tuple[Step, PlaybookRun]) -> None:
    step, run = played
    assert {task["name"]: task["hosts"] for task in step.tasks} == {"Write": ["a"], "Hidden": ["a"], "Loop": ["b"]}
    effects = change.list_effects(run.list_events("task", "changed", "failed"))
    assert [(effect.task, effect.kind) for effect in effects][2:] == [("Loop", "changed"), ("Stop", "failed")]
    events = change.select_events(effects, ["b"], ["a", "b"], run.began_ns)
    assert [(event["text"], event["node"]) for event in events] == [("Loop", "b"), ("Stop", "a, b")]
    assert 0 < events[0]["at_us"] < events[1]["at_us"]


def test_no_diff_and_no_log_shows_a_secret(played: tuple[Step, PlaybookRun]) -> None:
    step, run = played
    assert "+password ***" in step.tasks[0]["diffs"][0]["text"]
    assert "+password ***" in run.read_output()
    assert [word for word in ("of-the-vault", "under-no-log") if word in f"{step} {run.read_output()}"] == []


def test_a_change_that_was_taken_back_fails_although_the_play_has_rescued_it(played: tuple[Step, PlaybookRun]) -> None:
    step, run = played
    assert (run.process.returncode, step.verdict, step.is_taken_back, step.is_in_force) == (0, "fail", True, False)
    assert step.detail.startswith("TAKEN BACK: the step did harm.")


def test_a_way_back_that_has_failed_is_not_called_taken_back() -> None:
    assert change.find_harm([{"message": "Task failed: NOT TAKEN BACK: a"}]) == "NOT TAKEN BACK: a"
    assert change.find_harm([{"message": "no package"}]) == ""


def test_the_plans_are_as_they_were_printed() -> None:
    assert change.list_plans(OUTPUT) == [
        {"title": "Plan: keepalived", "text": "node  step\nweb2  restart", "diffs": []},
        {"title": "Way back: keepalived (a, b)", "text": "web2  restore files", "diffs": []},
    ]


def test_the_diffs_of_a_plan_are_apart_from_its_steps() -> None:
    many = [f"web{number}.example.org" for number in range(12)]
    diffs = {host: [diff_texts("/etc/a", "x:\n\nold\n", "x:\n\nnew\n")] for host in many}
    diffs["b"] = [f"# moves {'a resource, ' * 20}\n", diff_texts("/etc/b.service", "", "# role steadfast.ha.x\n")]
    steps = "Before this run, it is not healthy:\n- b is down\nnode  step\nb     restart"
    [plan] = change.list_plans(f"=== Plan: a ===\n{wrap_text(format_diffs(diffs, (), is_verbose=False))}\n{steps}\n")
    assert (plan["text"], [diff["hosts"] for diff in plan["diffs"]]) == (steps, [many, ["b"]])
    assert plan["diffs"][0]["text"].endswith("-old\n+new")


def test_hosts_share_a_diff_although_each_renders_into_another_directory() -> None:
    events = [
        {"kind": "diff", "task": "T", "host": host, "text": f"+++ after: /tmp/ansible-local-1/tmp{host}/a.j2\n+x"}
        for host in "ab"
    ]
    assert change.list_changed_tasks(events)[0]["diffs"] == [{"hosts": ["a", "b"], "text": "+++ after: a.j2\n+x"}]


def test_a_change_that_no_client_has_watched_is_not_tested(monkeypatch: pytest.MonkeyPatch, tmp_path: Path) -> None:
    run = Mock(**{"list_changes.return_value": {}, "list_events.return_value": [], "read_output.return_value": ""})
    monkeypatch.setattr("os.setpriority", Mock())
    step = Step("Change")
    controller = Mock(**{"start.return_value": run, "sandbox.exchange": tmp_path})
    watch = Watch(controller, [], ["No client could watch a."])
    watch.judge(step, watch.play(step, "change", tmp_path, []))
    assert (step.verdict, step.detail) == ("untested", "No task changed anything. No client could watch a.")


@pytest.mark.parametrize(("has_ended", "may_accept"), [(True, True), (False, True), (True, False)])
def test_only_an_outage_that_has_ended_can_be_accepted(has_ended: bool, may_accept: bool) -> None:
    outage = {"us": 5, "begin_us": 1, "end_us": 6, "recovered": has_ended, "outcomes": {"refused": 9}}
    run: Any = {
        "verdicts": [{"probe": "page", "measure": "outage_us", "result": "fail", "reason": "too long"}],
        "probes": [{"name": "page", "outages": [outage]}],
        "fault": {"at_ns": 0},
    }
    effects = [change.Effect("Stop", "changed", 500, ["a"]), change.Effect("Start", "changed", 5000, ["a"])]
    text = clients.describe_breach(run, effects, may_accept=may_accept)
    assert "It began after 'Stop'." in text
    assert ("It ended after 'Start'." in text, "To accept" in text) == (has_ended, has_ended and may_accept)
