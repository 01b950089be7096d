# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the check-up, and the adoption, on a pair from a tutorial."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
from checkup_world import judge_states, list_firing
from keepalived_group import PATH, Group
from module_utils.host.inspection import Inspector
from module_utils.host.listeners import build_offer
from module_utils.pipeline.planning.assessment import collect_facts
from module_utils.systems.keepalived.adopt.variables import adopt_cluster
from module_utils.systems.keepalived.config.calls import list_calls
from module_utils.systems.keepalived.config.header import Header
from module_utils.systems.keepalived.config.parser import parse_config, walk_statements
from module_utils.systems.keepalived.config.routers import read_routers
from module_utils.systems.keepalived.read.config_test import parse_test_output
from module_utils.systems.keepalived.read.files import describe_files
from module_utils.systems.keepalived.read.scripts import check_scripts
from module_utils.systems.keepalived.system import KEEPALIVED
from rule_examples.keepalived import TEXT, UNICAST


def build_pair(text: str) -> Any:
    """Return the facts of a pair that runs this file, which the role did not write."""
    group = Group(2)
    for host in group.members:
        group.run_file(host, text)
    states = group.read_states()
    for state in states.values():
        state["machine"]["starts_at_boot"]["keepalived.service"] = True
    return collect_facts(KEEPALIVED, states)


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("interface", UNICAST),
        ("and-long", "and-long\n@n2 auth_pass s3cr3t-also-long"),
    ],
)
def test_no_rule_fires(old: str, new: str) -> None:
    assert list_firing(KEEPALIVED.rules, build_pair(TEXT.replace(old, new))) == []


@pytest.mark.parametrize(
    ("old", "new", "is_template"),
    [
        ("", "", False),
        ("interface", UNICAST, False),
        ("y 90", "y 100", True),
        ("now", "--token=s3cr3t", False),
        # Members differ in harmless ways.
        ("60", "60\n@n2 vrrp_garp_master_repeat 3", False),
        ("-20", "-20\n@n2 fall 3", False),
        ("interface", "@n1 garp_master_delay 2\n@n2 smtp_alert\ninterface", False),
        ("vrrp_instance VI_1", "@n1 vrrp_instance A\n@n2 vrrp_instance B\n", True),
    ],
)
def test_the_role_builds_the_adopted_pair(tmp_path: Path, old: str, new: str, is_template: bool) -> None:
    text = TEXT.replace(old, new)
    export: Any = {"text": text, "includes": {}, "script_user": "root", "options": []}
    adoption = adopt_cluster(build_pair(text), {"n1": export, "n2": export})
    assert bool(adoption.files) == is_template
    assert "s3cr3t" not in str([adoption.variables, adoption.host_variables, adoption.files, adoption.notes])
    by_host = {host: {**adoption.variables, **adoption.host_variables.get(host, {})} for host in ("n1", "n2")}
    source = re.sub(r"{{ (vault_\w+) }}", lambda match: adoption.secrets[match[1]], json.dumps(by_host))
    by_host = json.loads(source.replace('"keepalived_', '"'))
    if is_template:
        (tmp_path / "user.j2").write_text(text)
        by_host = {host: {**variables, "config_template": "user.j2"} for host, variables in by_host.items()}
    group = Group(2, tmp_path, by_host=by_host, instances=[], replace_config=True)
    for host in group.members:
        group.run_file(host, text)
        before, after = (parse_config(content, PATH, host) for content in (text, group.render(host)))
        routers = [{**read_routers(file)[0][0], "locations": {}, "unicast_src_ip": ""} for file in (before, after)]
        assert routers[0] == routers[1]
        lines = [line.words for line in walk_statements(after.statements)]
        changed = {line.keyword for line in walk_statements(before.statements) if line.words not in lines}
        # The address loses "dev eth0", which is the default.
        assert changed <= {"auth_pass", "192.0.2.10/24", "notify_fault"}
        assert [call.command for call in list_calls(before)] == [call.command for call in list_calls(after)]
        assert "label eth0:1" in group.render(host)
    assert group.list_steps() == [("n2", "reload"), ("n1", "reload")]
    assert ("same priority" in str(group.warnings)) == (new == "y 100")
    assert judge_states(KEEPALIVED, group.start().read_states()).errors == []


def test_adopt_writes_the_variables_of_the_page() -> None:
    text = TEXT.replace("-20", "-20\nfall 3").replace("interface", "garp_master_delay 2\ninterface")
    export: Any = {"text": text, "includes": {}, "script_user": "root", "options": []}
    adoption = adopt_cluster(build_pair(text), {"n1": export, "n2": export})
    variables: Any = adoption.variables
    [script] = variables["keepalived_scripts"]
    [instance] = variables["keepalived_instances"]
    assert (script["fall"], script["weight"], script["extra"], instance.get("extra")) == (3, -20, "", None)
    assert (instance["garp"], instance["notify"]) == ({"master_delay": 2}, {"fault": "/usr/local/bin/mail.sh now"})
    assert variables["keepalived_global_options"] == {"vrrp_garp_master_refresh": 60}
    assert list(adoption.secrets) == ["vault_keepalived_vi_1_password"]
    assert "keepalived_replace_config" in adoption.first_run.keys() - variables.keys()
    assert {name for name, value in variables.items() if value is False} <= adoption.comments.keys()


def test_a_notice_of_keepalived_is_no_error() -> None:
    notice = "SECURITY VIOLATION - scripts are being executed but script_security not enabled."
    assert parse_test_output(6, f"{notice}\n(Line 3) Unknown keyword 'x'") == ["(Line 3) Unknown keyword 'x'"]


@pytest.mark.parametrize(
    ("first_line", "setting", "expected"),
    [
        ("#!/usr/bin/env sh", "", ""),
        ("#! /bin/sh -e", "enable_script_security\nscript_user nobody", ""),
        pytest.param(
            "#!/bin/sh",
            "enable_script_security\nscript_user root",
            "than root can change",
            marks=pytest.mark.needs_root,
        ),
        ("#!/usr/bin/python1", "", "needs '/usr/bin/python1'"),
        ("#!/usr/bin/env python1", "", "needs 'python1'"),
        ("#!/bin/sh\r", "", r"needs '/bin/sh\r'"),
    ],
)
def test_a_script_that_is_there_and_cannot_run(tmp_path: Path, first_line: str, setting: str, expected: str) -> None:
    script = tmp_path / "notify"
    script.write_text(f"{first_line}\n")
    script.chmod(0o777 if setting else 0o755)
    text = f"global_defs {{\n{setting}\n}}\nvrrp_sync_group G {{\nnotify {script}\n}}\n"
    document = parse_config(text, PATH, "n1", lambda _pattern: {})
    messages = [finding.text for finding in check_scripts(lambda _command: (0, "", ""), document)]
    assert [expected in message for message in messages] == [True] * bool(expected)


def test_routes_have_to_lead_to_the_same_networks() -> None:
    def read_shared(route: str) -> dict[str, str]:
        text = TEXT.replace("track_script", f"virtual_routes {{\n{route}\n}}\ntrack_script")
        files = describe_files(Inspector(None), parse_config(text, PATH, "n1", lambda _pattern: {}), Header())
        return {name: line["value"] for name, line in files["shared"].items()}

    assert read_shared("10.1.0.0/16 dev eth0") == read_shared("10.1.0.0/16 dev bond0") != read_shared("10.2.0.0/16")


def test_preempt_delay_stays_in_force(tmp_path: Path) -> None:
    test_the_role_builds_the_adopted_pair(tmp_path, "@n1 state MASTER", "state BACKUP\npreempt_delay 5", False)


@pytest.mark.parametrize(
    "command",
    [
        "chk -u mon:s3cr3t http://127.0.0.1/",
        "curl -H 'Authorization: Basic s3cr3t' http://127.0.0.1/",
        "curl https://hooks.slack.com/services/T01/B02/s3cr3t",
        "curl https://discord.com/api/webhooks/1/s3cr3t",
        "curl http://127.0.0.1/?a=b&key=s3cr3t",
        "mysqladmin -P3306 -umon -ps3cr3t ping",
        "redis-cli -p 6379 -a s3cr3t ping",
        "sshpass -p s3cr3t ssh switch",
    ],
)
def test_a_secret_in_a_command_is_vaulted(tmp_path: Path, command: str) -> None:
    test_the_role_builds_the_adopted_pair(tmp_path, "killall -0 nginx", command, False)
    test_the_role_builds_the_adopted_pair(tmp_path, "/usr/local/bin/mail.sh now", command, False)


def test_a_port_is_not_closed_because_it_is_also_open_for_ipv6() -> None:
    sockets: Any = [{"protocol": "tcp", "address": ip, "port": 80, "owners": ["nginx"]} for ip in ("::", "0.0.0.0")]
    assert build_offer("VI_1", ["192.0.2.10"], [], sockets[:1])["ports_elsewhere"] == [80]
    assert build_offer("VI_1", ["192.0.2.10"], [], sockets)["ports_elsewhere"] == []


def test_members_may_differ_in_whether_they_name_the_default_device() -> None:
    texts = {"n1": TEXT, "n2": TEXT.replace(" dev eth0", "")}
    exports: Any = {
        host: {"text": text, "includes": {}, "script_user": "root", "options": []} for host, text in texts.items()
    }
    assert "keepalived_instances" in adopt_cluster(build_pair(TEXT), exports).variables
