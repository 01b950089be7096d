# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Health checks and cloud addresses: what the scheduler does with them, and the agent on two invented nodes."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element, SubElement

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.config.cib.elements import to_text
from module_utils.systems.pacemaker.read.cli import Cli
from module_utils.systems.pacemaker.read.summary import read_timers
from module_utils.trust.files import find_unsafe_part
from node_programs import install_agent_library, read_agent

BASE = {"without_fencing": "I accept that data may be lost"}
WEB = {"name": "web", "address": "192.0.2.100/24", "unit": "nginx"}
KEYS = {"health_checks": [{"url": "http://127.0.0.1/"}], "cloud_address": {"assign_command": "/bin/true"}}
#: A node has the service if the file NODE.runs exists, and its check fails if NODE.fails does.
PROGRAMS = {
    "setpriv": '[ ! -e "$DIR/$NODE.fails" ]',
    "logger": "",
    "crm_mon": 'echo "<resource managed=\\"$MANAGED\\"/>"',
    "systemctl": '[ "$1" != kill ] || echo "$NODE" >> kills; [ ! -e "$NODE.runs" ] || echo ActiveState=active;'
    'echo "InvocationID=$(wc -l < kills)"',
    "attrd_updater": """case $3$4 in
        --update*) echo "name=\\"$2\\" host=\\"$NODE\\" value=\\"$4\\"" > "$2@$NODE" ;;
        --delete) rm "$2@$NODE" ;;
        --query--all) cat "$2"@* ;;
        --query) cat "$2@$NODE" ;;
    esac""",
}


@pytest.mark.usefixtures("pacemaker_programs")
@pytest.mark.parametrize("scope", ["additive", "full"])
def test_both_come_and_go_without_a_restart(
    scope: str, new_cib: Element, builder: Any, programs: Cli, settle: Any
) -> None:
    plain = {**BASE, "web_servers": [WEB], "resource_defaults": {"resource-stickiness": 100}}
    checked = {**plain, "web_servers": [{**WEB, **KEYS}]}
    cib = settle(builder.merge(plain, new_cib, secrets={}).cib, "--node-up=node1", "--node-up=node2")
    for variables, action, detection_ms in ((checked, "start", 12500), (plain, "stop", 10000)):
        cib = builder.merge(variables, cib, scope, {}).cib
        assert programs.verify_cib(cib) == []
        assert {(move["action"], move["resource"][:9]) for move in programs.simulate(cib)} == {(action, "steadfast")}
        assert read_timers(cib)["monitor"] == detection_ms
        cib = settle(cib)
        assert builder.merge(variables, cib, scope, {}).changes == ()
    assert "steadfast-c" not in to_text(cib.find("configuration"))


@pytest.mark.parametrize(("clones", "error"), [([], "systemd unit"), ([{"name": "all", "resource": "g"}], "cloned")])
def test_what_cannot_be_expressed_is_refused(clones: Any, error: str, new_cib: Element, builder: Any) -> None:
    resources = [{"name": "app", "agent": "ocf:pacemaker:Dummy"}]
    groups = [{"name": "g", "members": ["app"], **KEYS}]
    with pytest.raises(ValidationError, match=error):
        builder.merge({**BASE, "resources": resources, "groups": groups, "clones": clones}, new_cib, secrets={})


class Pair:
    """The nodes a and b. A ban moves the group, which begins on a."""

    def __init__(self, directory: Path, managed: str = "true", **parameters: str) -> None:
        self.directory = directory
        self.holders = "a"
        script = read_agent("check").replace("/run/", "./$NODE.")
        install_agent_library(directory)
        for name, text in {**PROGRAMS, "check": script}.items():
            (directory / name).write_text(f"#!/bin/sh\n{text}\n")
            (directory / name).chmod(0o755)
        (directory / "kills").touch()
        (directory / "a.runs").touch()
        defaults = {"seconds": "60", "fall": "3", "rise": "2", "start_period": "0", "checks": "c", "user": "root"}
        defaults["command"] = "/bin/true"
        self.variables = {f"OCF_RESKEY_{name}": value for name, value in {**defaults, **parameters}.items()}
        self.variables.update(PATH=f"{directory}:{os.defpath}", DIR=str(directory), MANAGED=managed)
        self.variables.update(OCF_ROOT=str(directory), OCF_RESOURCE_INSTANCE="c:0", OCF_RESKEY_CRM_meta_interval="2000")
        for node in "ab":
            self.run(node, "start")

    def run(self, node: str, action: str) -> None:
        variables = {**self.variables, "NODE": node, "OCF_RESKEY_CRM_meta_on_node": node}
        subprocess.run(["./check", action], cwd=self.directory, env=variables, check=True, timeout=60)

    def play(self, rounds: str, order: str) -> tuple[str, str]:
        """Each word names the nodes that fail in one round. Return the holders and the kills so far."""
        for failing in rounds.split():
            for node in order:
                (self.directory / f"{node}.fails").unlink(missing_ok=True)
                if node in failing:
                    (self.directory / f"{node}.fails").touch()
                self.run(node, "monitor")
                allowed = [name for name in "ab" if not (self.directory / f"c-down@{name}").exists()]
                if allowed and self.holders[-1] not in allowed:
                    (self.directory / f"{self.holders[-1]}.runs").rename(self.directory / f"{allowed[0]}.runs")
                    self.holders += allowed[0]
        return self.holders, "".join((self.directory / "kills").read_text().split())


@pytest.mark.parametrize("order", ["ab", "ba"])
@pytest.mark.parametrize(
    ("parameters", "rounds", "holders", "kills"),
    [
        ({}, "- a a - a a", "a", ""),
        ({}, "- a a a", "ab", ""),
        ({}, "- a ab ab ab ab - - -", "a", ""),
        ({"start_period": "600"}, "a a a a", "a", ""),
        ({"start_period": "600"}, "- a a a", "ab", ""),
        ({"primary_only": "true", "start_period": "600"}, "a a a ab b b b b", "aba", ""),
        ({"unit": "app"}, "- a a a - -", "a", "a"),
        ({"unit": "app"}, "a " * 8, "ab", "aa"),
        ({"unit": "app"}, "ab " * 18 + "- - - -", "ab", "aab"),
        ({"unit": "app", "user": "no-such-user"}, "a a a a", "a", ""),
        ({"unit": "app", "managed": "false"}, "a a a a", "a", ""),
    ],
)
@pytest.mark.programs
def test_the_agent(
    parameters: dict[str, str], rounds: str, holders: str, kills: str, *, order: str, tmp_path: Path
) -> None:
    assert Pair(tmp_path, **parameters).play(rounds, order) == (holders, kills)


@pytest.mark.usefixtures("pacemaker_programs")
@pytest.mark.parametrize(
    ("banned", "failed", "holders"),
    [("web", "", "a"), ("web-vip", "", "a"), ("", "web-server", "a"), ("other", "other", "ab")],
)
def test_the_group_stays_if_the_peer_cannot_run_it(
    banned: str, failed: str, holders: str, *, new_cib: Element, builder: Any, settle: Any, tmp_path: Path
) -> None:
    variables = {
        **BASE,
        "web_servers": [WEB],
        "resources": [{"name": "other", "agent": "ocf:pacemaker:Dummy"}],
        "locations": [{"resource": banned, "node": "node2", "score": "-INFINITY"}] if banned else [],
    }
    cib = settle(builder.merge(variables, new_cib, secrets={}).cib, "--node-up=node1", "--node-up=node2")
    attributes = SubElement(cib.find("status/node_state[@uname='node2']"), "transient_attributes", id="2")
    pairs = SubElement(attributes, "instance_attributes", id="status-2")
    SubElement(pairs, "nvpair", id="count", name=f"fail-count-{failed}#start_0", value="INFINITY")
    (tmp_path / "cib.xml").write_text(to_text(cib).replace('"node1"', '"a"').replace('"node2"', '"b"'))
    pair = Pair(tmp_path, unit="app", group="web", fall="1")
    (tmp_path / "crm_mon").write_text(f'#!/bin/sh\nCIB_file=cib.xml exec {shutil.which("crm_mon")} "$@"')
    pair.variables = {**os.environ, **pair.variables}
    assert pair.play("- a a", "ab")[0] == holders


@pytest.mark.skipif(os.getuid() != 0, reason="needs root")
@pytest.mark.parametrize(("change", "is_safe"), [("true", True), ("chmod o+w real/*", False)])
@pytest.mark.programs
def test_root_runs_only_what_the_plan_would_allow(change: str, is_safe: bool, tmp_path: Path) -> None:
    script = "mkdir real links; touch 'real/a b'; ln -s '../real/a b' links/next; ln -s $PWD/links/next program"
    subprocess.run(["sh", "-ec", f"umask 22; {script}; {change}"], cwd=tmp_path, check=True, timeout=60)
    assert Pair(tmp_path, command=f"{tmp_path}/program", unit="app", fall="1").play("-", "a") == ("a", "")
    assert ("cannot be started" not in (tmp_path / "a.c").read_text()) == is_safe
    assert (not find_unsafe_part(f"{tmp_path}/program")) == is_safe


@pytest.mark.skipif(os.getuid() != 0, reason="needs root")
@pytest.mark.parametrize("mode", [0o755, 0o757])
@pytest.mark.programs
def test_the_same_holds_for_a_cloud_address(mode: int, tmp_path: Path) -> None:
    program = tmp_path / "assign"
    program.write_text("#!/bin/sh\ntouch called\n")
    program.chmod(mode)
    script = read_agent("cloud-address").replace("/run/", "./result")
    install_agent_library(tmp_path)
    variables = {
        "OCF_ROOT": str(tmp_path),
        "OCF_RESKEY_assign_command": f"/bin/bash {program}",
        "OCF_RESKEY_seconds": "60",
    }
    command = ["sh", "-c", f"sleep() {{ exit 0; }}\n{script}", "agent", "keep-route"]
    subprocess.run(command, cwd=tmp_path, env=variables, check=True, timeout=60)
    assert (tmp_path / "called").exists() == (mode == 0o755)
    assert ("another user" in (tmp_path / "result").read_text()) == (mode == 0o757)


@pytest.mark.parametrize(("roles", "is_banned"), [("Stopped", False), ("Starting Stopped", True), ("Started", True)])
@pytest.mark.programs
def test_a_ban_ends_if_no_peer_has_started_the_group(roles: str, is_banned: bool, tmp_path: Path) -> None:
    pair = Pair(tmp_path, unit="app", fall="1")
    pair.play("- a a", "ab")
    (tmp_path / "crm_mon").write_text(f"#!/bin/sh\nprintf '<resource role=\"%s\"/>\\n' {roles}")
    pair.play("- " * 9, "a")
    assert (tmp_path / "c-down@a").exists()
    pair.play("- -", "a")
    assert (tmp_path / "c-down@a").exists() == is_banned
