# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The whole way through a system, in a copy of the collection whose nodes are stand-ins.

Roles, playbooks, actions, templates, validations and health rules are the real ones.
"""

from __future__ import annotations

import functools
import json
import os
import re
import shutil
import sys
from pathlib import Path
from typing import Any

import pytest
from heartbeat_pair import Pair
from keepalived_group import Group
from play_sandbox import ROOT, conftest
from stand_in_clusters import NODE

VIP = "192.0.2.100"


@functools.cache
def build_state(system: str) -> dict[str, Any]:
    """Return what read_state returns: a healthy node that holds the VIP."""
    if system == "heartbeat":
        return Pair(1).states["n1"]
    group = Group(1, instances=[{"name": "web", "virtual_router_id": 51, "version": 2, "addresses": [{"ip": VIP}]}])
    return {**group.start().states["n1"], "is_enabled": True, "files": None, "shared_hash": "1"}


#: The real validation, but no command is run, and this machine need not have the node's interfaces.
VALIDATE = """
_validate_node = validate_node
def validate_node(run, *args, **kwargs):
    return {**_validate_node(lambda command: (0, "", ""), *args, **kwargs), "errors": [], "unmet": []}
"""
CHANGING_MODULES = (
    r"(?:ansible\.builtin\.(?:apt|command|dnf|group|package|shell|systemd_service|user)"
    r"|steadfast\.ha\.heartbeat_(?!member)\w+):"
)
#: Prints its arguments, as a module does with -vvv.
STAND_IN = """
from ansible.plugins.action import ActionBase
class ActionModule(ActionBase):
    def run(self, tmp=None, task_vars=None):
        return {"changed": True, "stdout": "", "arguments": self._task.args}
"""
#: In place of apt, which would update the package lists of this machine.
PACKAGE_MANAGER = """
def find_manager(run):
    return None
def check_missing(*args, **kwargs):
    return [], {}
"""
#: What a maintainer writes to add a rule: one entry, in one file.
RULE = """
from ....catalogue.finding import Finding
from ....catalogue.rule import Rule
def _check_new(facts):
    return [Finding(member.host, "the new rule sees it") for member in facts.running]
RULES = (*RULES, Rule("new-rule", "high", "failover", ["runtime"], _check_new, "A", "B", "C", "D"))
"""
#: an error of the rendered files, while ``{}`` is true
REFUSAL = """
from ....pipeline.errors import raise_errors
def check_configs(cluster):
    raise_errors(["new rule"] if {} else [])
    return []
"""
#: Every secret begins with "pw42".
VARIABLES = {
    "heartbeat_vip_groups": [{"node": "n1", "addresses": [{"ip": VIP}]}],
    "heartbeat_links": [{"type": "bcast", "device": "eth0"}],
    "heartbeat_extra_keys": [{"id": 2, "secret": "pw42-extra-0123456789"}],
    "heartbeat_notify_files": [{"name": "token", "content": "pw42-token"}],
    "keepalived_instances": [
        {
            "name": "web",
            "virtual_router_id": 51,
            "version": 2,
            "addresses": [{"ip": VIP}],
            "auth": {"password": "pw42-new"},
        }
    ],
    "keepalived_listen_seconds": 0,
    "ha_accept": ["vrrp-open"],
    "drill_client": "n1",
    "drill_nodes": ["n1"],
    "drill_vip": VIP,
    "drill_probes": [{"name": "ping", "kind": "icmp", "target": "127.0.0.1"}],
    "drill_series": [{"fault": "freeze", "target": "holder"}],
    "ansible_connection": "local",
    "ansible_python_interpreter": sys.executable,
}
NO_RECORD = "check_needs = record_system = lambda *arguments: []\n"


class CollectionCopy:
    """The collection, with one node n1 of a system. Its configuration is in ``etc``."""

    def __init__(self, directory: Path, system: str) -> None:
        self.directory = directory
        self.system = system
        self.etc = directory / "etc"
        self.root = directory / "ansible_collections" / "steadfast" / "ha"
        for name in ("meta", "playbooks", "plugins", "roles/cluster", "roles/drill", "roles/node", f"roles/{system}"):
            shutil.copytree(ROOT / name, self.root / name)
        shutil.copy(ROOT / "galaxy.yml", self.root)
        (self.etc / "notify").mkdir(parents=True)
        (self.root / "plugins/action/stand_in.py").write_text(STAND_IN)
        for path in self.root.glob("roles/*/tasks/*.yml"):
            # node_files is the real one, and writes below etc.
            text = re.sub(CHANGING_MODULES, "steadfast.ha.stand_in:", path.read_text())
            text = re.sub(r'stand_in: (".*")', r"stand_in: {cmd: \1}", text)
            path.write_text(re.sub(r" +(owner|group): root\n", "", text))
        for path in (
            *self.root.glob(f"plugins/modules/{system}_*.py"),
            self.root / "plugins/module_utils/host/module.py",
        ):
            path.write_text(path.read_text().replace("os.geteuid()", "0"))
        # Without root, the directories of the test would be refused.
        record = self.root / "plugins/module_utils/uninstall/record.py"
        record.write_text(f"{record.read_text()}RECORD_DIR = '{directory}/record'\n{NO_RECORD}")
        (directory / "record").mkdir()
        node_files = self.root / "plugins/modules/node_files.py"
        owners = iter((os.getuid(), os.getgid()))
        node_files.write_text(re.sub('"root"', lambda _match: f'"{next(owners)}"', node_files.read_text()))
        node_info = self.root / "plugins/module_utils/info/prerequisites.py"
        # steadfast-health would be installed on this machine.
        text = node_info.read_text().replace("command and read_installed(command)", "None")
        node_info.write_text(f"{text}def read_state(*arguments):\n    return {NODE}\n")
        self.set_package_errors()
        self.set_state(build_state(system))
        self.append("change/validate.py", VALIDATE)

    def set_state(self, state: dict[str, Any]) -> None:
        """Set what the node reports."""
        self.append("read/state.py", f"def read_state(*args, **kwargs):\n    return {state}\n")

    def set_package_errors(self, *errors: str) -> None:
        """Set what the package manager answers."""
        answer = {"errors": list(errors), "refresh_error": "", "repository": ""}
        path = self.root / "plugins/module_utils/host/availability.py"
        path.write_text(path.read_text() + PACKAGE_MANAGER.format(answer))

    def append(self, name: str, code: str) -> None:
        """Add code to a file of the system."""
        path = self.root / "plugins" / "module_utils" / "systems" / self.system / name
        path.write_text(path.read_text() + code)

    def role(self, entry: str) -> dict[str, Any]:
        """A play that runs an entry point of the role. Later plays run even if it fails."""
        task = {"include_role": {"name": f"steadfast.ha.{self.system}", "tasks_from": entry}}
        return {"hosts": "n1", "gather_facts": False, "tasks": [{"block": [task], "rescue": [{"debug": {}}]}]}

    def run(self, plays: list[dict[str, Any]], *options: str, hosts: dict[str, Any] | None = None) -> str:
        """Return all that Ansible prints. ``hosts`` are more members, with their variables."""
        variables = {**VARIABLES, "ha_system": self.system, f"{self.system}_config_dir": str(self.etc)}
        variables.update({f"heartbeat_{name}_path": str(self.etc / name) for name in ("zipapp", "hbctl")})
        variables.update({f"keepalived_{name}_path": str(self.etc / name) for name in ("sysctl", "tmpfiles")})
        variables.update(dict.fromkeys([f"{self.system}_unit_dir", "keepalived_script_dir"], str(self.etc)))
        inventory = {"all": {"vars": variables, "children": {self.system: {"hosts": {"n1": {}, **(hosts or {})}}}}}
        (self.directory / "hosts.json").write_text(json.dumps(inventory))
        (self.directory / "plays.json").write_text(json.dumps(plays))
        result = conftest.ansible_playbook(
            "-i", "hosts.json", "plays.json", *options, cwd=self.directory, ANSIBLE_COLLECTIONS_PATH=str(self.directory)
        )
        return str(result.stdout + result.stderr)


@pytest.mark.parametrize("system", ["keepalived", "heartbeat"])
def test_a_new_rule_shows_in_plan_verify_and_drills(tmp_path: Path, system: str) -> None:
    copy = CollectionCopy(tmp_path, system)
    copy.append("rules/runtime.py", RULE)
    health = copy.root / "plugins/action/cluster_health.py"
    health.write_text(f"{health.read_text()}TRIES = 1\n")
    output = copy.run([copy.role("main"), copy.role("verify"), {"import_playbook": "steadfast.ha.drill"}], "--check")
    plan, verify, drill = output.split("\nPLAY [")[1:]
    assert "fatal:" not in plan, plan
    for shown in (plan, verify.partition("fatal:")[2], drill.partition("fatal:")[2]):
        assert "the new rule sees it" in " ".join(shown.split()), output


def test_ha_accept_counts_on_any_host_of_a_cluster(tmp_path: Path) -> None:
    copy = CollectionCopy(tmp_path, "keepalived")
    copy.append("rules/runtime.py", RULE)
    health = copy.root / "plugins/action/cluster_health.py"
    health.write_text(f"{health.read_text()}TRIES = 1\n")
    output = copy.run([{**copy.role("verify"), "hosts": "all"}], hosts={"n2": {"ha_accept": ["new-rule"]}})
    assert "[high: not-one-master:web]" in " ".join(output.split()), "both stand-ins are master"
    assert "new-rule]" not in output


@pytest.mark.parametrize(
    ("system", "file", "before", "written"),
    [
        ("heartbeat", "authkeys", "auth 1\n1 sha256 pw42-old-0123456789\n", "pw42-extra"),
        ("keepalived", "keepalived.conf", "authentication {\n\tauth_pass\tpw42-old\n}\n", "pw42-new"),
    ],
    ids=["heartbeat", "keepalived"],
)
def test_a_verbose_run_with_diff_shows_no_secret(
    tmp_path: Path, system: str, file: str, before: str, written: str
) -> None:
    copy = CollectionCopy(tmp_path, system)
    (copy.etc / file).write_text(f"# Ansible managed: role steadfast.ha.{system}\n{before}")
    output = copy.run([copy.role("main")], "--diff", "-vvv")
    assert "rescued=0" in output, output.partition("fatal:")[2] or output
    assert written in (copy.etc / file).read_text()
    assert f"+++ {copy.etc}" in output
    assert [line for line in output.splitlines() if "pw42" in line] == []


def test_a_name_that_is_there_twice_is_refused_before_a_file_is_written(tmp_path: Path) -> None:
    copy = CollectionCopy(tmp_path, "heartbeat")
    files = [{"name": "token", "content": content} for content in ("one", "two")]
    output = copy.run([{**copy.role("main"), "vars": {"heartbeat_notify_files": files}}])
    assert "heartbeat_notify_files: token is listed twice" in output
    assert not (copy.etc / "ha.cf").exists()


def test_a_missing_package_is_refused_and_an_installed_one_is_not_asked_for(tmp_path: Path) -> None:
    copy = CollectionCopy(tmp_path, "keepalived")
    copy.set_package_errors("apt cannot install it")
    copy.append("change/validate.py", "def run_config_test(*args):\n    return []\n")
    plays = [{**copy.role("main"), "vars": {"keepalived_binary": path}} for path in ("/nonexistent", "/bin/true")]
    missing, installed = copy.run(plays).split("\nPLAY [")[1:]
    assert "No configuration was changed on any node" in missing
    assert "n1: apt cannot install it" in missing
    assert "changed: [n1]" not in missing
    assert "fatal:" not in installed


def test_a_password_in_a_users_template_is_not_shown(tmp_path: Path) -> None:
    copy = CollectionCopy(tmp_path, "keepalived")
    text = "$PASSWORD={}\nvrrp_instance web {{\nvirtual_router_id 51\nauthentication {{\nauth_pass $PASSWORD\n}}\n}}\n"
    (copy.etc / "keepalived.conf").write_text(text.format("pw42-old"))
    (tmp_path / "my.conf").write_text(text.format("pw42-own"))
    output = copy.run(
        [{**copy.role("main"), "vars": {"keepalived_config_template": "my.conf"}}],
        "--diff",
        "-vvv",
        "-e",
        "ha_accept=vrrp-open,service-ends",
    )
    assert "pw42-own" in (copy.etc / "keepalived.conf").read_text(), output.partition("fatal:")[2] or output
    assert "+$PASSWORD=***" in output
    assert [line for line in output.splitlines() if "pw42" in line] == []


def test_a_misspelt_variable_of_the_command_line_is_refused(tmp_path: Path) -> None:
    copy = CollectionCopy(tmp_path, "keepalived")
    output = " ".join(copy.run([copy.role("main")], "-e", "keepalived_enabeld=no").split())
    assert "did you mean keepalived_enabled?" in output
    assert not (copy.etc / "keepalived.conf").exists()


def test_a_play_that_would_give_a_wrong_plan_is_refused(tmp_path: Path) -> None:
    copy = CollectionCopy(tmp_path, "keepalived")
    mistakes = [
        {"strategy": "free"},
        {"vars": {"keepalived_members": ["n1", "n2"]}},
        {"vars": {"keepalived_instnces": [], "keepalived_vip": VIP}},
    ]
    output = " ".join(copy.run([{**copy.role("main"), **mistake} for mistake in mistakes]).split())
    assert "with the strategy linear" in output
    assert "leaves out n2" in output
    assert "keepalived_instnces has no effect: did you mean keepalived_instances?" in output
    assert "keepalived_vip" not in output
    assert not (copy.etc / "keepalived.conf").exists()


@pytest.mark.parametrize(
    ("options", "is_installed", "is_configured", "message"),
    [
        ("--tags=install", True, False, "1 more steps are left out. They need the tag config."),
        ("--tags=config", False, False, "the tag install is left out, but these steps are needed"),
        ("--tags=verify", False, False, "n1 holds web"),
        ("--skip-tags=verify", True, True, "n1 holds web"),
    ],
)
def test_tags_select_parts_of_a_run(
    tmp_path: Path, options: str, is_installed: bool, is_configured: bool, message: str
) -> None:
    copy = CollectionCopy(tmp_path, "keepalived")
    output = copy.run([{"hosts": "n1", "gather_facts": False, "roles": ["steadfast.ha.keepalived"]}], options)
    assert message in " ".join(output.split())
    assert [(copy.etc / name).exists() for name in ("steadfast-check", "keepalived.conf")] == [
        is_installed,
        is_configured,
    ]


def test_check_mode_reports_a_change_only_if_it_is_not_refused(tmp_path: Path) -> None:
    copy = CollectionCopy(tmp_path, "keepalived")
    assert " changed=1 " in copy.run([copy.role("main")], "--check")
    copy.append("change/check.py", REFUSAL.format(True))
    output = copy.run([copy.role("main")], "--check")
    assert "new rule" in output
    assert " changed=0 " in output


def test_the_checks_cannot_be_skipped(tmp_path: Path) -> None:
    copy = CollectionCopy(tmp_path, "keepalived")
    output = copy.run([{"hosts": "n1", "roles": ["steadfast.ha.keepalived"]}], "--skip-tags=always")
    assert "Remove always from --skip-tags" in " ".join(output.split())
    assert not (copy.etc / "keepalived.conf").exists()
