# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules of the check-up, and the adoption, on a pair from a tutorial."""

from __future__ import annotations

import json
import re
from pathlib import Path
from typing import Any

import pytest
from checkup_world import build_cluster, list_firing
from keepalived_group import PATH, Group
from module_utils.catalogue.rules.vips import VIP_RULES
from module_utils.host.inspection import Node
from module_utils.host.listeners import build_offer
from module_utils.systems.keepalived.adopt.variables import adopt_cluster
from module_utils.systems.keepalived.config.parser import parse_config, walk_statements
from module_utils.systems.keepalived.config.routers import read_routers
from module_utils.systems.keepalived.read.reader import check_scripts, describe_member
from module_utils.systems.keepalived.rules.instances import RULES

OWN_RULES = [rule for rule in RULES if rule not in VIP_RULES]
TEXT = """global_defs {
    vrrp_garp_master_refresh 60
}
vrrp_script chk {
    script "killall -0 nginx"
    weight -20
}
vrrp_instance VI_1 {
    @n1 state MASTER
    interface eth0
    virtual_router_id 51
    @n1 priority 100
    @n2 priority 90
    authentication {
        auth_type PASS
        auth_pass s3cr3t-and-long
    }
    virtual_ipaddress {
        192.0.2.10/24 dev eth0 label eth0:1
    }
    track_script {
        chk
    }
    notify_fault "/usr/local/bin/mail.sh now"
}
"""
UNICAST = "unicast_peer {\n@n1 192.0.2.12\n@n2 192.0.2.11\n}\ninterface"
#: rule -> a text of the file, what replaces it, and what the nodes report
EXAMPLES: dict[str, tuple[str, str, Any]] = {
    "instances-disagree": ("interface", "@n2 advert_int 2\ninterface", {}),
    "unicast-peer-missing": ("interface", UNICAST.replace(".11", ".99"), {}),
    "router-id-shared": ("id 51", "id 52", {}),
    "check-cannot-move-vip": ("-20", "-5", {}),
    "script-cannot-run": ("", "", {"blocked_scripts": ["f:5: killall is missing"]}),
    "service-not-checked": ("  chk\n", "", {}),
    "nopreempt-ignored": ("interface", "@n1 nopreempt\ninterface", {"weighted_checks": []}),
    "strict-mode": ("60", "60\nvrrp_strict", {}),
    "arp-not-repeated": ("vrrp_garp_master_refresh 60", "", {}),
    "member-not-ready": (
        "",
        "",
        {"state": {"is_in_maintenance": True, "maintenance_file": "m", "problems": [], "offers": []}},
    ),
    "service-no-start-at-boot": ("", "", {"disabled_services": ["nginx.service"]}),
}


def build_pair(text: str, details: Any = ()) -> Any:
    members = []
    for host, content in (("n1", text), ("n2", text), ("n3", TEXT.replace("id 51", "id 52").replace(".10/", ".20/"))):
        member = describe_member(Node(lambda _command: (1, "", "")), parse_config(content, PATH, host), PATH)
        member.host = host
        member.pid = 7
        member.units = ["keepalived.service"]
        member.details.update({**dict(details), "config_id": host, "binary": "/usr/sbin/keepalived"})
        members.append(member)
    cluster = build_cluster("keepalived", members[:2], members[2:])
    for machine in cluster.machines.values():
        machine["starts_at_boot"]["keepalived.service"] = True
    return cluster


@pytest.mark.parametrize("name", [rule.name for rule in OWN_RULES])
def test_a_rule_fires(name: str) -> None:
    old, new, details = EXAMPLES[name]
    assert list_firing(OWN_RULES, build_pair(TEXT.replace(old, new), details)) == [name]


@pytest.mark.parametrize(
    ("old", "new"),
    [
        ("interface", UNICAST),
        ("vrrp_instance VI_1", "@n1 vrrp_instance A\n@n2 vrrp_instance B\n"),
        ("and-long", "and-long\n@n2 auth_pass s3cr3t-also-long"),
    ],
)
def test_no_rule_fires(old: str, new: str) -> None:
    assert list_firing(OWN_RULES, build_pair(TEXT.replace(old, new))) == []


@pytest.mark.parametrize(
    ("old", "new", "is_template"),
    [("", "", False), ("interface", UNICAST, False), ("y 90", "y 100", True), ("now", "--token=s3cr3t", False)],
)
def test_the_role_builds_the_adopted_pair(tmp_path: Path, old: str, new: str, is_template: bool) -> None:
    text = TEXT.replace(old, new)
    export: Any = {"text": text, "includes": {}, "script_user": "root", "options": []}
    adoption = adopt_cluster(build_pair(text), {"n1": export, "n2": export})
    assert bool(adoption.files) == is_template
    assert "s3cr3t" not in str([adoption.variables, adoption.host_variables, adoption.files, adoption.notes])
    variables: Any = {name.removeprefix("keepalived_"): value for name, value in adoption.variables.items()}
    if is_template:
        (tmp_path / "own.j2").write_text(text)
        variables["config_template"] = "own.j2"
    else:
        variables = json.loads(re.sub(r"{{ (\w+) }}", lambda match: adoption.secrets[match[1]], json.dumps(variables)))
    group = Group(2, tmp_path, **{"instances": [], **variables})
    for host in group.members:
        group.run_file(host, text)
        before, after = (parse_config(content, PATH, host) for content in (text, group.render(host)))
        routers = [{**read_routers(file)[0][0], "locations": {}, "unicast_src_ip": ""} for file in (before, after)]
        assert routers[0] == routers[1]
        lines = [line.words for line in walk_statements(after.statements)]
        assert {line.keyword for line in walk_statements(before.statements) if line.words not in lines} <= {"auth_pass"}
    assert group.list_steps() == [("n2", "reload"), ("n1", "reload")]
    assert ("same priority" in str(group.warnings)) == (new == "y 100")


@pytest.mark.parametrize(
    ("first_line", "setting", "expected"),
    [
        ("#!/usr/bin/env sh", "", ""),
        ("#! /bin/sh -e", "enable_script_security\nscript_user nobody", ""),
        ("#!/bin/sh", "enable_script_security\nscript_user root", "others than root can change"),
        ("#!/usr/bin/python1", "", "needs '/usr/bin/python1'"),
        ("#!/usr/bin/env python1", "", "needs 'python1'"),
        ("#!/bin/sh\r", "", r"needs '/bin/sh\r'"),
    ],
)
def test_a_script_that_is_there_and_cannot_run(tmp_path: Path, first_line: str, setting: str, expected: str) -> None:
    script = tmp_path / "notify"
    script.write_text(f"{first_line}\n")
    script.chmod(0o777)
    text = f"global_defs {{\n{setting}\n}}\nvrrp_sync_group G {{\nnotify {script}\n}}\n"
    messages = list(check_scripts(parse_config(text, PATH, "n1", lambda _pattern: {})))
    assert [expected in message for message in messages] == [True] * bool(expected)


def test_routes_have_to_lead_to_the_same_networks() -> None:
    def read_shared(route: str) -> dict[str, str]:
        text = TEXT.replace("track_script", f"virtual_routes {{\n{route}\n}}\ntrack_script")
        return describe_member(Node(None), parse_config(text, PATH, "n1", lambda _pattern: {}), PATH).shared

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
    sockets: Any = [{"protocol": "tcp", "address": own, "port": 80, "owners": ["nginx"]} for own in ("::", "0.0.0.0")]
    assert build_offer("VI_1", ["192.0.2.10"], [], sockets[:1])["ports_elsewhere"] == [80]
    assert build_offer("VI_1", ["192.0.2.10"], [], sockets)["ports_elsewhere"] == []
