# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role node finds the same needs, however a play names the systems. The roles have only their real variables."""

from __future__ import annotations

import json
import shutil
from typing import Any

import pytest
import yaml
from first_examples import SYSTEMS, make_facts
from play_sandbox import ROOT, conftest

NOTE = """
import json
from ansible.plugins.action import ActionBase

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        name = ".".join(task_vars[key] for key in ("ansible_play_name", "inventory_hostname", "role_name"))
        with open(f"{task_vars['playbook_dir']}/{name}.note", "w") as file:
            json.dump(self._task.args["value"], file)
        return {}
"""
NODE_TASKS = """
- {steadfast.ha.node_needs: {system: node}, register: __node_needs}
- ansible.legacy.note: {value: "{{ __node_needs.play | combine({'members': node_members}) }}"}
- include_tasks: "{{ __node_needs.dry_run_file }}"
"""
SYSTEM_TASKS = """
- ansible.legacy.note: {value: {has_tasks_between: "{{ __node_has_tasks_between }}"}}
  when: __node_is_checking is defined
"""
NODE = "steadfast.ha.node"
HEARTBEAT = "steadfast.ha.heartbeat"
ROLES = [NODE, *(f"steadfast.ha.{name}" for name in SYSTEMS)]
PORT = {"heartbeat_udpport": "{{ 600 + 95 }}"}


def list_tasks(keyword: str) -> list[dict[str, Any]]:
    return [{keyword: {"name": role}, "vars": PORT if role == HEARTBEAT else {}} for role in ROLES]


FORMS = {
    "import": {"tasks": list_tasks("import_role")},
    "include": {"tasks": list_tasks("ansible.builtin.include_role")},
    "block": {"roles": [NODE], "post_tasks": [{"block": list_tasks("include_role")[1:], "when": "1 == 1"}]},
    "loop": {"tasks": [{"include_role": {"name": "{{ item }}"}, "loop": ROLES, "vars": PORT}]},
    "included_file": {"tasks": [{"include_tasks": "roles/wrapper/tasks/main.yml"}]},
    "included_imports": {"tasks": [{"include_tasks": "imports.yml"}]},
    "wrapper": {"roles": ["wrapper"]},
    "included_wrapper": {"tasks": [{"include_role": {"name": "wrapper"}}]},
    "dependencies": {"roles": [{"role": "dependent", **PORT}]},
}
PLAYS = {
    "roles": {
        "hosts": "a1,c1,other",
        "roles": [{"role": role, **(PORT if role == HEARTBEAT else {})} for role in ROLES],
    },
    **FORMS,
    "alone": {"hosts": "a1,c1,other", "roles": [NODE]},
    "skipped": {"roles": [NODE], "tasks": [{"block": list_tasks("import_role")[1:], "when": "1 == 2"}]},
    "verify": {"roles": [NODE], "tasks": [{"include_role": {"name": HEARTBEAT, "tasks_from": "verify"}}]},
    "later": {"roles": [NODE, "decide", {"role": HEARTBEAT, "when": "is_wanted"}]},
}


@pytest.fixture(scope="module", name="notes")
def _notes(tmp_path_factory: pytest.TempPathFactory) -> dict[str, Any]:
    """PLAY.HOST.ROLE -> what node has found, or what the dry run of a system was told."""
    directory = tmp_path_factory.mktemp("needs")
    collection = directory / "ansible_collections/steadfast/ha"
    shutil.copytree(ROOT / "roles", collection / "roles", ignore=shutil.ignore_patterns("tasks", "argument_specs.yml"))
    for name in ("plugins", "meta"):
        (collection / name).symlink_to(ROOT / name)
    facts = {**make_facts("Debian 13"), "interfaces": []}
    gather = {"hosts": "all", "gather_facts": False, "tasks": [{"ansible.legacy.facts": facts}]}
    plays = [{"name": name, "hosts": "a1", "gather_facts": False, **play} for name, play in PLAYS.items()]
    inventory = {
        name: {"hosts": {f"{name}1": {}, f"{name}2": {}}, "vars": {f"{system}_group": name for system in SYSTEMS}}
        for name in "ac"
    }
    broken = {f"{system}_firewall_openings": "{{ only_members_have_it }}" for system in SYSTEMS}
    files = {
        "action_plugins/note.py": NOTE,
        "action_plugins/facts.py": NOTE.partition("name =")[0] + "return {'ansible_facts': self._task.args}",
        "hosts.yml": yaml.safe_dump({**inventory, "rest": {"hosts": {"other": broken}}}),
        "play.yml": yaml.safe_dump([gather, *plays]),
        "imports.yml": yaml.safe_dump(list_tasks("import_role")),
        "roles/wrapper/tasks/main.yml": yaml.safe_dump(list_tasks("include_role")),
        "roles/dependent/meta/main.yml": yaml.safe_dump({"dependencies": ROLES}),
        "roles/decide/tasks/main.yml": "- set_fact: {is_wanted: true}",
        f"{collection}/roles/node/tasks/main.yml": NODE_TASKS,
        f"{collection}/roles/heartbeat/tasks/verify.yml": "[]",
        **{f"{collection}/roles/{name}/tasks/main.yml": SYSTEM_TASKS for name in (*SYSTEMS, "mod_jk")},
    }
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)
    result = conftest.ansible_playbook(
        "-i", "hosts.yml", "-c", "local", "play.yml", cwd=directory, ANSIBLE_COLLECTIONS_PATH=str(directory)
    )
    assert result.returncode == 0, result.stdout[-3000:] + result.stderr
    return {path.stem: json.loads(path.read_text()) for path in directory.glob("*.note")}


@pytest.mark.parametrize("form", FORMS)
def test_each_form_gives_the_same_needs_and_checks_the_systems_first(notes: dict[str, Any], form: str) -> None:
    play = notes[f"{form}.a1.node"]
    assert play == notes["roles.a1.node"]
    assert list(play["needs"]) == list(SYSTEMS)
    assert int(play["openings"][0]["port"]) == 695
    assert [notes[f"{form}.a1.{name}"]["has_tasks_between"] for name in SYSTEMS] == [False, *[True] * 5]


@pytest.mark.parametrize("play", ["roles", "alone"])
def test_the_members_are_those_of_the_own_cluster_also_outside_the_play(notes: dict[str, Any], play: str) -> None:
    assert [notes[f"{play}.{host}.node"]["members"] for host in ("a1", "c1")] == [["a1", "a2"], ["c1", "c2"]]


@pytest.mark.parametrize("run", ["roles.other", "skipped.a1", "verify.a1"])
def test_a_host_gets_nothing_of_a_system_that_it_does_not_run(notes: dict[str, Any], run: str) -> None:
    assert [notes[f"{run}.node"][key] for key in ("needs", "openings", "errors")] == [{}, [], []]
    assert notes[f"{run}.node"]["members"] == (["other"] if "other" in run else ["a1", "a2"])


def test_a_member_gets_the_needs_if_a_later_role_decides(notes: dict[str, Any]) -> None:
    assert (list(notes["later.a1.node"]["needs"]), notes["later.a1.node"]["errors"]) == (["heartbeat"], [])
    assert "later.a1.heartbeat" not in notes
