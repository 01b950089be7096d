# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A template of the user gets the same checks as the role's, with host, file and line."""

from __future__ import annotations

import re
from pathlib import Path
from typing import Any

import pytest
from module_utils.host.accounts import ROOT
from module_utils.pipeline.errors import ValidationError
from module_utils.pipeline.planning.policy import list_notes
from module_utils.pipeline.types import Request
from module_utils.systems.redis_cluster.change.instance.check import check_instance
from module_utils.systems.redis_cluster.change.instance.validate import check_bind
from module_utils.systems.redis_cluster.change.planned import describe_rendered
from module_utils.systems.redis_cluster.change.validate import diff_instance_files
from module_utils.systems.redis_cluster.config.parser import parse_config
from module_utils.systems.redis_cluster.read.config_reader import ConfigReader
from pipeline_run import consent, list_messages
from redis_world import TEMPLATES, decide_files, make_run, render_node

PASSWORD = "correct-horse-battery"
MINIMAL = """\
PORT {{ computed.port }}
dir "/var/lib/steadfast-redis/{{ computed.port }}/"
\taclfile '/etc/steadfast-redis/{{ computed.port }}.acl'
unixsocket /run/steadfast-redis/{{ computed.port }}/socket
primaryauth "{{ computed.password }}"
cluster-enabled YES
cluster-port {{ computed.port + 10000 }}
cluster-announce-ip {{ redis_cluster_address }}
appendonly yes
"""
DEFAULT_USER = "user default on >{{ computed.password }} allkeys +@all"


def use_template(directory: Path, kind: str, text: str) -> dict[str, str]:
    (directory / "my.j2").write_text(text)
    return {f"{kind}_template": str(directory / "my.j2")}


def list_errors(**variables: Any) -> list[str]:
    with pytest.raises(ValidationError) as error_info:
        render_node(password=PASSWORD, n2=variables)
    assert PASSWORD not in str(error_info.value)
    return error_info.value.messages


def list_warnings(**variables: Any) -> list[str]:
    """Return the warnings about the files, and then the notes."""
    decision = decide_files(make_run(**variables))
    return [*list_messages(decision), *list_notes(decision.verdict)]


def test_any_layout_that_the_server_reads_is_accepted(tmp_path: Path) -> None:
    warnings = list_warnings(**use_template(tmp_path, "config", MINIMAL))
    assert "[advice: replica-migration-on" in "".join(warnings)


def test_save_points_below_an_include_get_a_warning(tmp_path: Path) -> None:
    warnings = list_warnings(**use_template(tmp_path, "config", MINIMAL + "save 1 1\ninclude /x\nsave 2 2\nsave 3 3"))
    assert "7000.conf:13 " in warnings[0]
    assert "only the last save line" in warnings[0]


@pytest.mark.parametrize("index", range(8))
def test_a_missing_directive_is_refused(tmp_path: Path, index: int) -> None:
    lines = MINIMAL.splitlines()
    name = lines.pop(index).split()[0].lower().replace("primary", "master")
    error = list_errors(**use_template(tmp_path, "config", "\n".join(lines)))[0]
    assert error.startswith(f"n2: 7000.conf (rendered from {tmp_path}/my.j2): {name} is missing")


@pytest.mark.parametrize(
    ("line", "message"),
    [
        ("Port 6379", "port has another value"),
        ('"dir" /tmp', "dir has another value"),
        ("masterauth wrong", "masterauth has another value"),
        ("cluster-enabled no", "cluster-enabled has another value"),
        ("cluster-config-file /etc/nodes.conf", "cluster-config-file does not fit"),
        ("tls-cluster yes", "tls-cluster does not fit"),
        ("requirepass {{ computed.password }}", "requirepass does not fit"),
        ("user evil on nopass", "users belong into the ACL file"),
        ("slaveof 192.0.2.9 1", "does not start with replicaof"),
        ('bind "127.0.0.1 -::1"', "cannot reach this one"),
        ("rename-command 'psync' x", "rename-command PSYNC"),
        ("logfile /var/log/redis/redis.log", "does not let the server write"),
        ("maxmemory 1tb", "invalid size"),
        ("maxmemory 1gb", "may grow to 2048 MB together"),
        ('masterauth "{{ computed.password }}', "unbalanced quotes"),
    ],
)
def test_a_wrong_line_is_refused_with_its_number(tmp_path: Path, line: str, message: str) -> None:
    error = list_errors(**use_template(tmp_path, "config", MINIMAL + line))[0]
    assert re.match(r"n2(:7000)?: 7000.conf:10 \(rendered from", error)
    assert message in error


@pytest.mark.parametrize(
    "line",
    [
        "cluster-announce-port 7000",
        "cluster-announce-port 9000",
        "cluster-announce-port {{ computed.port + 10000 }}",
        "cluster-announce-bus-port 17000",
        "cluster-preferred-endpoint-type hostname",
    ],
)
def test_an_announcement_that_misleads_clients_is_refused(tmp_path: Path, line: str) -> None:
    assert ".conf:10 (rendered from" in list_errors(**use_template(tmp_path, "config", MINIMAL + line))[0]


@pytest.mark.parametrize(("offset", "count"), [(0, 0), (1000, 2)])
def test_a_forwarded_port_is_not_checked(tmp_path: Path, offset: int, count: int) -> None:
    warnings = list_warnings(
        **use_template(tmp_path, "config", f"{MINIMAL}cluster-announce-port {{{{ computed.port + {offset} }}}}")
    )
    assert sum("not checked: cluster-announce-port" in warning for warning in warnings) == count


@pytest.mark.parametrize("line", ["cluster-node-timeout 500", "cluster-require-full-coverage no"])
def test_members_that_differ_get_a_warning(tmp_path: Path, line: str) -> None:
    text = f"{MINIMAL}{{% if inventory_hostname == 'n2' %}}{line}{{% endif %}}"
    warnings = list_warnings(**use_template(tmp_path, "config", text))
    assert any(f"n2:7000 and n2:7001 have {line.split()[1]} (7000.conf:10 " in warning for warning in warnings)


@pytest.mark.parametrize(
    ("bind", "address", "lines"),
    [
        ("127.0.0.3", "127.0.0.2", [2]),
        ("-::*", "127.0.0.2", [2]),
        ("127.0.0.3 127.0.0.2", "127.0.0.2", []),
        ("*", "127.0.0.2", []),
    ],
)
def test_a_member_listens_on_the_address_that_it_announces(bind: str, address: str, lines: list[int]) -> None:
    assert [error.line for error in check_bind(parse_config(f"cluster-enabled yes\nbind {bind}\n"), address)] == lines


def test_a_template_without_an_aof_needs_a_delay_before_the_restart(tmp_path: Path) -> None:
    template = use_template(tmp_path, "config", MINIMAL + "appendonly no")
    assert "RestartSec=32000ms" in list_errors(**template)[0]
    assert "must wait 32 s at boot" in list_errors(**template, unit_extra="RestartSec=1min")[0]
    render_node(**template, unit_extra="RestartSec=1min", enabled=False)
    render_node(**template, unit_extra="RestartSec=1min\nExecStartPre=/bin/sleep 32")
    render_node(appendonly=False, node_timeout=2750)


@pytest.mark.parametrize(
    ("text", "line", "message"),
    [
        ("user app on >x", "", "must accept the password"),
        (f"{DEFAULT_USER} off", ":1", "must accept the password"),
        (f"{DEFAULT_USER} resetpass >other", ":1", "must accept the password"),
        (f"{DEFAULT_USER} -@admin", ":1", "log in as default"),
        (f"{DEFAULT_USER}\n\nuser app ON nopass +get", ":3", "app needs no password"),
        (f"# users\n{DEFAULT_USER}", ":1", "has no comments"),
        (f"{DEFAULT_USER}\n{DEFAULT_USER}", ":2", "listed twice"),
    ],
)
def test_a_wrong_acl_file_is_refused(tmp_path: Path, text: str, line: str, message: str) -> None:
    error = list_errors(**use_template(tmp_path, "acl", text))[0]
    assert re.match(rf"n2(:7000)?: 7000.acl{line} \(rendered from", error)
    assert message in error


@pytest.mark.parametrize(
    ("old", "new", "message"),
    [
        ("{{ redis_cluster_binary }}", "/bin/other", "set redis_cluster_binary"),
        ("--daemonize no", "--daemonize no \\\n  --dir /tmp", "no other options"),
        ("User={{ redis_cluster_service_user }}", "", "User must be redis"),
        ("Restart=always", "ExecStartPre=", "no ExecStartPre writes"),
        ("RuntimeDirectory=", "#", "RuntimeDirectory=steadfast-redis/7000 is missing"),
    ],
)
def test_a_wrong_unit_is_refused(tmp_path: Path, old: str, new: str, message: str) -> None:
    text = (TEMPLATES / "steadfast-redis@.service.j2").read_text().replace(old, new)
    error = list_errors(**use_template(tmp_path, "unit", text))[0]
    assert error.startswith("n2: steadfast-redis@7000.service")
    assert message in error


@pytest.mark.parametrize(
    ("included", "message"),
    [
        ("hz 20\ndbfilename dump.rdb", ""),
        ("hz 20\nport 7000", "port must not come from an included file"),
        ("hz 20\nappendfilename other", "appendfilename must not come from an included file"),
        ("hz 20\nrename-command CONFIG x", "rename-command must not come from an included file"),
        ("hz 20\nreplicaof 192.0.2.9 1", "does not start with replicaof"),
        ("hz 20\ninclude more.conf", "needs one absolute path"),
        ("hz 20\ninclude /nonexistent", "cannot read /nonexistent"),
        ("hz 20\ninclude DIRECTORY/more.conf", "include each other"),
    ],
)
def test_the_node_checks_included_files(tmp_path: Path, included: str, message: str) -> None:
    (tmp_path / "more.conf").write_text(included.replace("DIRECTORY", str(tmp_path)))
    node = render_node(**use_template(tmp_path, "config", f"{MINIMAL}include {tmp_path}/*.conf"))
    errors = check_instance(node, node["instances"][0], ConfigReader(ROOT, is_from_root=True).read_include)
    files = describe_rendered(node, node["instances"][0], ConfigReader(ROOT, is_from_root=True).read_include)
    errors += [f"{finding['location']}: {finding['text']}" for finding in files["findings"]]
    assert len(errors) == bool(message)
    assert all(error.startswith(f"{tmp_path}/more.conf:2 (included by") and message in error for error in errors)


def test_a_diff_shows_no_secret_of_a_template(tmp_path: Path) -> None:
    (tmp_path / "acl.j2").write_text(f"{DEFAULT_USER}\nuser app on >SECRET <SECRET #SECRET")
    lines = ['"MasterAuth"\t"SECRET"', "tls-key-file-pass SECRET", "rename-command CONFIG SECRET", "hz 17"]
    template = use_template(tmp_path, "config", "\n".join(lines) + "\n" + MINIMAL)
    node = render_node(password=PASSWORD, acl_template=str(tmp_path / "acl.j2"), **template)
    diff = "".join(diff_instance_files(node))
    assert "+hz 17" in diff
    assert "SECRET" not in diff
    assert PASSWORD not in diff


@pytest.mark.parametrize(
    ("variables", "rules"),
    [
        ({"appendonly": False, "save_points": []}, {"no-persistence"}),
        ({"maxmemory": "0"}, {"memory-unlimited"}),
        ({"n2": {"config": {"cluster-replica-no-failover": True}}}, {"failover-off"}),
        ({"config": {"min-replicas-to-write": 1}}, {"writes-need-all-replicas"}),
        ({"n2": {"maxmemory_policy": "allkeys-lru"}}, {"members-differ"}),
        ({}, set()),
    ],
)
def test_a_risky_setting_is_named(variables: Any, rules: set[str]) -> None:
    run = make_run(**variables)
    run.request = Request(consent("no-persistence"))
    assert {finding.rule for finding in decide_files(run).verdict.findings if finding.level != "advice"} == rules


def test_a_member_with_a_loopback_address_is_refused() -> None:
    assert "cannot reach the loopback address" in list_errors(address="127.0.1.1", bind=["127.0.1.1"])[0]
