# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rules find a standby node whose service would not start."""

from __future__ import annotations

from typing import Any

import pytest
from checkup_world import build_facts, list_findings
from module_utils.catalogue.facts import Member
from module_utils.catalogue.rule import apply_rules
from module_utils.catalogue.rules.standbys import SERVICE_CONFIG, SERVICE_PORT
from module_utils.host import service_config
from module_utils.host.listeners import build_offer, parse_listeners

BROKEN = 'unknown directive "garbage" in /etc/nginx/conf.d/x.conf:1'
MISSING = 'open() "/shared/site.conf" failed (2: No such file or directory)'


def build_cluster(standbys: int, unit: str = "nginx", **fields: Any) -> Any:
    """Return a cluster in which nginx runs on n0, in this unit."""
    sockets = parse_listeners('tcp LISTEN 0 5 0.0.0.0:80 *:* users:(("nginx",pid=7,fd=5))', {"7": unit})
    members = [Member(host=f"n{number}", pid=7, services=["nginx"], **fields) for number in range(standbys + 1)]
    members[0].offers = [build_offer("web", ["192.0.2.10"], ["nginx"], sockets)]
    return build_facts("x", members)


def judge_tests(facts: Any, outcomes: list[str]) -> tuple[list[Any], int]:
    for machine, outcome in zip(facts.machines.values(), ["", *outcomes]):
        machine["config_tests"] = {"nginx": outcome}
    results = apply_rules([SERVICE_CONFIG], facts)
    return [finding.level for finding in results.findings], len(results.not_checked)


@pytest.mark.parametrize(
    ("outcomes", "may_get_files", "levels", "gaps"),
    [
        ([""], False, [], 0),
        ([BROKEN], True, ["high"], 0),
        ([BROKEN, BROKEN], False, ["high", "high"], 0),
        ([BROKEN, ""], False, ["medium"], 0),
        (["bind() to 192.0.2.10:80 failed (99: Cannot assign requested address)"], False, [], 1),
        ([MISSING], True, [], 1),
        ([MISSING], False, ["high"], 0),
    ],
)
def test_it_is_high_if_no_standby_could_start(
    outcomes: list[str], may_get_files: bool, levels: list[str], gaps: int
) -> None:
    assert judge_tests(build_cluster(len(outcomes), may_get_files=may_get_files), outcomes) == (levels, gaps)


def test_a_program_that_another_unit_has_started_may_read_other_files() -> None:
    assert judge_tests(build_cluster(1, "pacemaker"), [BROKEN]) == ([], 0)


@pytest.mark.parametrize(
    ("standbys", "levels"),
    [
        ([("0.0.0.0:80", "python3")], ["high"]),
        ([("127.0.0.1:80", "python3"), ("0.0.0.0:81", "python3")], ["medium"]),
        ([("0.0.0.0:80", "nginx")], []),
        ([("[::1]:80", "python3")], []),
    ],
)
def test_another_program_must_not_have_the_port(standbys: list[tuple[str, str]], levels: list[str]) -> None:
    facts = build_cluster(len(standbys))
    for number, (address, name) in enumerate(standbys, 1):
        line = f'tcp LISTEN 0 5 {address} *:* users:(("{name}",pid=7,fd=5))'
        facts.machines[f"n{number}"]["sockets"] = parse_listeners(line, {})
    assert [finding.level for finding in list_findings([SERVICE_PORT], facts)] == levels


@pytest.mark.parametrize("unit", ["nginx", "haproxy"])
@pytest.mark.parametrize(
    ("result", "levels", "gaps"),
    [
        ((0, "", ""), [], 0),
        ((1, "", BROKEN), ["high"], 0),
        ((1, "", MISSING), ["high"], 0),
        ((1, "", "bind() to 192.0.2.10:80 failed (99: Cannot assign requested address)"), ["medium"], 0),
        ((124, "", "a warning before the timeout"), [], 1),
    ],
)
def test_a_running_service_has_to_be_able_to_start_again(
    monkeypatch: pytest.MonkeyPatch, unit: str, result: tuple[int, str, str], levels: list[str], gaps: int
) -> None:
    monkeypatch.setattr("shutil.which", lambda name: f"/usr/sbin/{name}")
    monkeypatch.setattr(service_config, "describe_unsafe_command", lambda *_arguments: "")
    monkeypatch.setattr(service_config, "describe_unsafe_config", lambda *_arguments: "")
    monkeypatch.setattr(service_config, "run_nginx_test", lambda *_arguments: result)
    facts = build_facts("x", [Member(host="n0", pid=7, services=[unit], may_get_files=True)])
    facts.machines["n0"]["restart_errors"] = service_config.find_restart_errors(
        lambda command: (0, "", "") if command[0] == "systemctl" else result, [unit]
    )
    results = apply_rules([SERVICE_CONFIG], facts)
    assert ([finding.level for finding in results.findings], len(results.not_checked)) == (levels, gaps)
