# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A user's commands under SELinux, and checks that keepalived has dropped."""

from __future__ import annotations

import os
import shutil
import subprocess
from pathlib import Path
from typing import Any
from unittest.mock import Mock

import pytest
from keepalived_group import WEB, Group, parse
from module_utils.catalogue.rule import apply_rules
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.systems.keepalived.config import calls, header, launcher
from module_utils.systems.keepalived.read import dump, state
from module_utils.systems.keepalived.read.scripts import check_scripts
from module_utils.systems.keepalived.rules import results
from module_utils.systems.keepalived.system import KEEPALIVED
from pipeline_run import ROOT

DIRECTORY = "/usr/libexec/keepalived"
LAUNCHER = f"{DIRECTORY}/steadfast-exec secure=true"
CHECK = {"type": "MISC_CHECK", "options": {"misc_path": "/opt/misc 'a b'", "user": "nobody"}}
REAL_SERVER = {
    "ip": "192.0.2.21",
    "port": 80,
    "checks": [CHECK],
    "extra": "notify_up /opt/up\nnotify_down '/opt/down 1'",
}
SERVER = {"ip": "192.0.2.100", "port": 80, "real_servers": [REAL_SERVER]}
#: each way to name a command
VARIABLES: dict[str, Any] = {
    "scripts": [
        {"name": "own", "command": "/usr/bin/systemctl is-active nginx", "user": "root"},
        {"name": "bare", "command": "true"},
        {"name": "unit", "service": "nginx.service"},
    ],
    "instances": [
        {
            **WEB,
            "track_scripts": ["own", "bare", "unit"],
            "notify": {"master": "/opt/a"},
            "extra": "notify_stop /opt/b root",
        }
    ],
    "notify_fifo": {"path": "/run/fifo", "script": "/opt/fifo"},
    "global_options": {"startup_script": "/opt/start", "shutdown_script": "/opt/stop now"},
    "virtual_servers": [{**SERVER, "options": {"quorum_up": "/opt/quorum up", "quorum_down": "/opt/quorum down"}}],
    "host_extra": "vrrp_script here {\n  script /opt/here\n}\n",
}


def list_all(text: str) -> list[calls.Call]:
    return [*calls.list_calls(parse(text)), *calls.list_other_calls(parse(text), "")]


def enforce(group: Group) -> Group:
    for entry in group.states.values():
        entry["has_selinux"] = True
    return group


def test_with_selinux_each_command_leaves_the_domain_of_the_daemon_and_means_the_same() -> None:
    plain = Group(2, **VARIABLES).render()
    confined = enforce(Group(2, **VARIABLES)).render()
    assert "steadfast-exec" not in plain
    assert len(list_all(confined)) >= 14
    assert [call.program for call in list_all(confined) if not call.program.startswith(DIRECTORY)] == []
    before, after = ([(call.command, call.user, call.kind) for call in list_all(text)] for text in (plain, confined))
    assert before == after
    assert header.parse_header(plain).shared_hash == header.parse_header(confined).shared_hash
    assert not header.parse_header(confined).is_edited


def test_an_own_template_gets_the_launcher_and_keeps_its_choice_of_security(tmp_path: Path) -> None:
    (tmp_path / "own.j2").write_text("{% include 'keepalived.conf.j2' %}\n")
    variables = {**VARIABLES, "config_template": "own.j2", "script_security_enabled": False}
    config = enforce(Group(2, tmp_path, **variables)).make_run().render().nodes["n1"].config
    assert f'"{DIRECTORY}/steadfast-exec secure=false /opt/here"' in config["conf"]["content"]
    assert [f"{DIRECTORY}/steadfast-exec"] in [entry["path"] for entry in config["support_files"]]


@pytest.mark.parametrize(
    ("line", "wanted"),
    [
        ("script /a # b", 'script "L /a" # b'),
        ("""@n1 notify "'/a b' \\"c\\"" u g""", """@n1 notify "L '/a b' \\"c\\"" u g"""),
        ("\tmisc_path '/a \"b c\"'", "\tmisc_path 'L /a \"b c\"'"),
        ("script /a\\ b", 'script "L /a"\\ b'),
        *((line, line) for line in ("script $CHECK", 'script "</dev/tcp/a/1"', 'script ""', "# script /a")),
        *(
            (line, line)
            for line in ("notify_fifo /a", "notify_priority_changes true", "script_user a", "vrrp_script a {")
        ),
        (f"script {DIRECTORY}/mine", f"script {DIRECTORY}/mine"),
    ],
)
def test_the_forms_of_a_line(line: str, wanted: str) -> None:
    assert launcher.add_launcher(line, LAUNCHER) == wanted.replace("L ", f"{LAUNCHER} ")


def test_the_launcher_comes_with_a_reload() -> None:
    group = enforce(Group(2, **VARIABLES).start())
    assert {action for _node, action in group.list_steps()} == {"reload"}


def test_the_plan_looks_behind_the_launcher() -> None:
    text = launcher.add_launcher("MISC_CHECK {\nmisc_path /opt/missing\nuser nobody\n}", LAUNCHER)
    findings = check_scripts(Mock(), parse(text), [LAUNCHER.split(maxsplit=1)[0]])
    assert [finding.text for finding in findings] == ["/opt/missing is not on the node"]


def test_the_launcher_becomes_the_program_unless_keepalived_would_leave_it_out(tmp_path: Path) -> None:
    shutil.copy(ROOT / "roles/keepalived/files/steadfast-exec", tmp_path)
    programs = {"steadfast-run": "#!/bin/sh\nexit 1", "logger": "#!/bin/sh", "check": 'echo $PPID "$2"; exit 7'}
    for name, text in programs.items():
        (tmp_path / name).write_text(text)
        (tmp_path / name).chmod(0o755)

    def run(*words: str) -> tuple[int, list[str]]:
        command = ["/bin/sh", str(tmp_path / "steadfast-exec"), *words]
        result = subprocess.run(
            command, env={"PATH": f"{tmp_path}:/usr/bin"}, capture_output=True, text=True, check=False
        )
        return result.returncode, result.stdout.split(maxsplit=1)

    assert run("secure=false", "check", "", "a  $b") == (7, [str(os.getpid()), "a  $b\n"])
    assert run("secure=false", "/missing") == run("secure=false", str(tmp_path)) == (0, [])
    assert run("secure=true", "check")[0] == (7 if os.geteuid() else 0)


@pytest.mark.parametrize("is_dropped", [False, True])
def test_a_dropped_check_is_found_and_does_not_stop_the_repair(
    monkeypatch: pytest.MonkeyPatch, is_dropped: bool
) -> None:
    group = Group(2, **VARIABLES).start()
    names = ["bare", "unit", "arp_check_web", "firewall_check_web", *([] if is_dropped else ["own"])]
    text = "".join(f" VRRP Script = {name}\n   Insecure = no\n" for name in names) + "------< Interfaces >------\n"
    monkeypatch.setattr(state, "request_misc_programs", lambda *_: [] if is_dropped else ["/opt/misc"])
    node: Any = group.states["n2"]
    state._add_checks(node, parse(group.running["n2"]), dump.parse_details(text), [])
    outcome = apply_rules(results.RULES, collect_facts(KEEPALIVED, group.states))
    wanted = [("check-dropped", "own"), ("check-dropped", "MISC_CHECK")] if is_dropped else []
    assert sorted((finding.rule, finding.subject) for finding in outcome.findings) == sorted(wanted)
    assert len(enforce(group).list_steps()) == 2
