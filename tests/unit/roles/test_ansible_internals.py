# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each private interface of Ansible that we use does what we need, in a real run of ansible-playbook."""

from __future__ import annotations

import ast
import json
import sys
from pathlib import Path
from typing import Any

import pytest
from ansible.parsing.vault import VaultLib, VaultSecret
from play_sandbox import conftest

#: Has one method for each name in ansible_internals, and writes down what that returns.
ACTION = """
import json, os, shutil
from ansible.plugins.action import ActionBase
from ansible_collections.steadfast.ha.plugins.plugin_utils.runtime import ansible_internals as internals

class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        super().run(tmp, task_vars)
        self.variables = task_vars
        name = self._task.args["name"]
        seen = getattr(self, f"try_{name}")()
        with open(os.path.join(task_vars["playbook_dir"], f"{name}.json"), "w") as file:
            json.dump(seen, file)
        return {}

    def call(self, **arguments):
        return self._execute_module("echo", arguments, task_vars=self.variables)

    def try_load_yaml_file(self):
        return self._templar.template(internals.load_yaml_file(self, "sum.yml"))

    def try_get_task_id(self):
        return internals.get_task_id(self) not in ("None", internals.get_play_id(self))

    def try_get_play_id(self):
        return internals.get_play_id(self) not in ("None", self.variables["ansible_play_name"])

    def try_has_rescue(self):
        return internals.has_rescue(self)

    def try_prints_json(self):
        return internals.prints_json()

    def try_hide_extra_variables(self):
        with internals.hide_extra_variables(self, ["overridden"]):
            inside = "overridden" in self.variables["hostvars"]["node"]
        return [inside, "overridden" in self.variables["hostvars"]["node"]]

    def try_connect_to_controller(self):
        self.variables = internals.connect_to_controller(self, {**self.variables, "ansible_python_interpreter": "/no"})
        return self.call()["is_hidden"]

    def try_get_strategy(self):
        return internals.get_strategy(self)

    def try_list_extra_names(self):
        return sorted(internals.list_extra_names(self))

    def try_get_command_option(self):
        names = ("args", "remote_user", "check", "unknown")
        return [internals.get_command_option(name) for name in names]

    def try_get_raw_variables(self):
        return internals.get_raw_variables(self.variables["hostvars"], "node")["sum"]

    def try_load_task_variables(self):
        variables = internals.load_task_variables(self, "idle")
        return [variables["inventory_hostname"], variables["sum"], "reads_fact" in variables]

    def try_add_facts(self):
        internals.add_facts(self._templar, {"ansible_colour": "red"})
        return self._templar.template(self.variables["reads_fact"])

    def try_mark_as_data(self):
        self._templar.available_variables = {**self.variables, "password": internals.mark_as_data("{{ 1 + 1 }}")}
        return self._templar.template(self.variables["reads_password"])

    def try_find_source_line(self):
        line = internals.find_source_line(internals.load_yaml_file(self, "sum.yml")["sum"])
        return internals.TRUSTS_ALL_STRINGS if line is None else line.read()[line.column :] == "is {{ 1 + 1 }}"

    def try_encrypt_with_vault(self):
        return internals.encrypt_with_vault(self, "plain text")

    def try_forget_remote_directory(self):
        shutil.rmtree(self._make_tmp_path())
        internals.forget_remote_directory(self)
        return self.call().get("is_hidden", "the module has not run")

    def try_hide_output(self):
        with internals.hide_output(self):
            inside = self.call()["is_hidden"]
        return [inside, self.call()["is_hidden"]]

    def try_get_crash_reason(self):
        result = self.call(text="crash")
        return internals.get_crash_reason(result.get("exception")) or result["module_stderr"]

    def try_StopError(self):
        raise internals.StopError("stopped " + "on purpose")
"""
MODULE = """
from ansible.module_utils.basic import AnsibleModule
module = AnsibleModule({"text": {}})
if module.params["text"] == "crash":
    raise RuntimeError("a bug")
module.exit_json(is_hidden=module.no_log)
"""
CALLBACK = """
import json
from ansible.plugins.callback import CallbackBase
from ansible_collections.steadfast.ha.plugins.plugin_utils.runtime.ansible_internals import get_result_part

class CallbackModule(CallbackBase):
    CALLBACK_VERSION = 2.0
    CALLBACK_TYPE = "aggregate"
    CALLBACK_NAME = "parts"

    def v2_runner_on_failed(self, result, ignore_errors=False):
        task, host, data = (get_result_part(result, name) for name in ("task", "host", "result"))
        with open("get_result_part.json", "w") as file:
            json.dump([task.action, host.name, "on purpose" in data["msg"]], file)
"""
EXPECTED = {
    "load_yaml_file": {"sum": "is 2"},
    "get_task_id": True,
    "get_play_id": True,
    # test_stop.py has the other answers of these two.
    "has_rescue": False,
    "prints_json": False,
    "hide_extra_variables": [False, True],
    "connect_to_controller": False,
    "get_strategy": "free",
    "list_extra_names": ["__cluster_lock_dir", "ansible_python_interpreter", "overridden"],
    "get_command_option": [["play.json"], "operator", False, None],
    "get_raw_variables": "{{ 1 + 1 }}",
    "load_task_variables": ["idle", 3, True],
    "add_facts": "red",
    "mark_as_data": "is {{ 1 + 1 }}",
    "find_source_line": True,
    "forget_remote_directory": False,
    "hide_output": [True, False],
    "get_result_part": ["try_internal", "node", True],
}
#: These have a test of their own. StopError ends the play.
OTHERS = ("encrypt_with_vault", "get_crash_reason", "StopError")


def run_play(directory: Path, names: list[str], *arguments: str) -> None:
    """Try these names. What each has seen is in ``NAME.json``, and what Ansible has printed in ``output``."""
    play = {
        "hosts": "node",
        "gather_facts": False,
        "strategy": "ansible.builtin.free",
        "vars": {"reads_fact": "{{ ansible_facts.colour }}", "reads_password": "is {{ password }}"},
        "tasks": [{"try_internal": {"name": name}} for name in names],
    }
    files = {
        "action_plugins/try_internal.py": ACTION,
        "callback_plugins/parts.py": CALLBACK,
        "library/echo.py": MODULE,
        "hosts.json": json.dumps({"all": {"hosts": {"node": {"sum": "{{ 1 + 1 }}"}, "idle": {"sum": 3}}}}),
        "play.json": json.dumps([play]),
        "sum.yml": "sum: is {{ 1 + 1 }}",
        "password": "secret",
    }
    for name, text in files.items():
        (directory / name).parent.mkdir(parents=True, exist_ok=True)
        (directory / name).write_text(text)
    result = conftest.ansible_playbook(
        "-i", "hosts.json", "-c", "local", "-u", "operator", "play.json", *arguments,
        "-e", f"overridden=2 ansible_python_interpreter={sys.executable}",
        cwd=directory, ANSIBLE_PIPELINING="0",
    )  # fmt: skip
    (directory / "output").write_text(result.stdout + result.stderr)


def read_seen(directory: Path, name: str) -> Any:
    path = directory / f"{name}.json"
    assert path.exists(), (directory / "output").read_text()
    return json.loads(path.read_text())


@pytest.fixture(scope="module", name="directory")
def _directory(tmp_path_factory: pytest.TempPathFactory) -> Path:
    directory = tmp_path_factory.mktemp("internals")
    names = [name for name in (*EXPECTED, *OTHERS) if name != "get_result_part"]
    run_play(directory, names, "--vault-password-file", "password")
    return directory


@pytest.mark.parametrize("name", EXPECTED)
def test_an_interface_returns_what_we_expect(directory: Path, name: str) -> None:
    assert read_seen(directory, name) == EXPECTED[name]


def test_the_vault_password_of_the_run_decrypts(directory: Path) -> None:
    vault = VaultLib([("default", VaultSecret(b"secret"))])
    assert vault.decrypt(read_seen(directory, "encrypt_with_vault")) == b"plain text"


def test_nothing_is_encrypted_without_a_password(tmp_path: Path) -> None:
    run_play(tmp_path, ["encrypt_with_vault"])
    assert read_seen(tmp_path, "encrypt_with_vault") is None


def test_a_crash_has_a_reason(directory: Path) -> None:
    assert "a bug" in read_seen(directory, "get_crash_reason")


def test_a_stop_is_printed_once(directory: Path) -> None:
    assert (directory / "output").read_text().count("stopped on purpose") == 1


def test_each_interface_is_tried(project: Path) -> None:
    tree = ast.parse((project / "plugins/plugin_utils/runtime/ansible_internals.py").read_text())
    names = {node.name for node in tree.body if isinstance(node, (ast.FunctionDef, ast.ClassDef))}
    assert {name for name in names if not name.startswith("_")} == {*EXPECTED, *OTHERS}
