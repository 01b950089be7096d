# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Runs our plays and roles with stubs for the modules that would read or change a machine."""

from __future__ import annotations

import importlib.util
import json
import re
import sys
from collections.abc import Sequence
from pathlib import Path
from typing import Any

ROOT = Path(__file__).resolve().parents[2]
spec = importlib.util.spec_from_file_location("roles_conftest", ROOT / "tests" / "unit" / "roles" / "conftest.py")
assert spec is not None
assert spec.loader is not None
conftest = importlib.util.module_from_spec(spec)
spec.loader.exec_module(conftest)

#: Modules that look at a machine or change it.
STUBBED_MODULES = re.compile(
    r"^(\s+)(?:ansible\.builtin\.(apt|blockinfile|command|dnf|file|service_facts|setup|shell|slurp|stat"
    r"|systemd_service)"
    r"|steadfast\.ha\.(pacemaker_\w+|cluster_state|node_files)):",
    re.MULTILINE,
)

#: A call is named by its register and its item; without a register, by its module and its arguments, sorted by name.
#: The variable ``answers`` maps the beginning of such a name -> host or "*" -> result. All calls are written down.
STUB_ACTION = """
from ansible.plugins.action import ActionBase


class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        words = [self._task.action.removeprefix("stand_in_")]
        for _name, value in sorted(self._task.args.items()):
            words += value if isinstance(value, list) else [value]
        if register := self._task.get_ds().get("register"):
            words = [register, task_vars.get("item", "")]
        host, call = task_vars["inventory_hostname"], " ".join(" ".join(map(str, words)).split())
        results = self._templar.template(task_vars["answers"])
        answers = next((results[name] for name in results if f"{call} ".startswith(f"{name} ")), {})
        with open(task_vars["journal"], "a") as file:
            file.write(f"{host}: {call}\\n")
        return {"changed": False, "stdout": "", "rc": 0, **(answers.get(host) or answers.get("*") or {})}
"""


class PlaySandbox:
    """A copy of playbooks and roles, with stubs for the modules that read or change a machine."""

    def __init__(self, directory: Path) -> None:
        self.directory = directory
        (directory / "action_plugins").mkdir()

    def copy(self, source: str, name: str) -> None:
        """Copy a file of the project into the sandbox."""
        self.write((ROOT / source).read_text(), name)

    def write(self, text: str, name: str) -> None:
        """Write a playbook or task file into the sandbox, and replace its modules with stubs."""
        target = self.directory / name
        target.parent.mkdir(parents=True, exist_ok=True)
        for _indent, builtin_module, own_module in STUBBED_MODULES.findall(text):
            (self.directory / "action_plugins" / f"stand_in_{builtin_module}{own_module}.py").write_text(STUB_ACTION)
        text = STUBBED_MODULES.sub(r"\1stand_in_\2\3:", text).replace("become: true", "become: false")
        # A stub always returns the same result, so more retries would only take time.
        target.write_text(re.sub(r"(?m)^( +retries): .*$", r"\1: 1", text))

    def play(
        self,
        play: str,
        answers: dict[str, Any],
        hosts: str = "alpha beta",
        arguments: Sequence[str] = (),
        **variables: Any,
    ) -> tuple[int, str, list[str]]:
        """Run a playbook; return its exit code, its output, and 'host: call' for each call of a stub."""
        journal = self.directory / "journal"
        journal.unlink(missing_ok=True)
        inventory = {"all": {"children": {"pacemaker": {"hosts": {host: {} for host in hosts.split()}}}}}
        (self.directory / "inventory.json").write_text(json.dumps(inventory))
        extra_vars = {"answers": answers, "journal": str(journal), "ansible_connection": "local", **variables}
        extra_vars["ansible_python_interpreter"] = sys.executable
        result = conftest.ansible_playbook(
            "--inventory", self.directory / "inventory.json", play, "--extra-vars", json.dumps(extra_vars), *arguments,
            cwd=self.directory, ANSIBLE_ACTION_PLUGINS=str(self.directory / "action_plugins"),
        )  # fmt: skip
        calls = journal.read_text().splitlines() if journal.exists() else []
        return result.returncode, " ".join((result.stdout + result.stderr).split()), calls


#: what a stub returns for a host that is lost, and for a module that fails
UNREACHABLE = {"unreachable": True, "msg": "no route to host"}
FAILS = {"failed": True, "msg": "it does not do that"}
