# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import copy
from typing import Any

import pytest
from module_utils.daemon.cli.main import CONFLICT, DEGRADED, OK, USAGE, main
from module_utils.daemon.cli.status import compute_exit_code, format_report
from module_utils.daemon.control.report import HostFacts, build_report, format_status_line

NODE: dict[str, Any] = {
    "schema_version": 1,
    "node": "n1",
    "state": "active",
    "uptime_ms": 3_725_000,
    "dialect": "native",
    "peers": [
        {
            "name": "n2",
            "state": "active",
            "dialect": "native",
            "last_heard_ms": 12,
            "dead_ms": 500,
            "links": [{"name": "eth1", "state": "up", "last_heard_ms": 12}],
        }
    ],
    "pings": [{"name": "10.0.0.1", "state": "ping"}],
    "groups": [
        {
            "key": "IPaddr::10.0.0.9",
            "preferred": "n1",
            "state": "held",
            "holder": "n1",
            "claim": 5,
            "addresses": ["10.0.0.9"],
            "resources": ["IPaddr::10.0.0.9"],
            "since_ms": 900,
        }
    ],
    "rscstatus": "all",
    "last_move": {"key": "k", "from": "n2", "to": "n1", "code": "peer-silent", "why": "n2 fell silent", "ago_ms": 900},
    "warnings": ["from the core"],
}
HOST = HostFacts(
    pid=7,
    generation=8,
    configuration_hash="ab",
    cluster_hash="cd",
    warnings=["from the host"],
    addresses={"IPaddr::10.0.0.9": ["10.0.0.9/24 dev eth0"]},
    counters={"x": 1},
    loop={"y": 2},
)


def complete(**changes: Any) -> dict[str, Any]:
    return {**copy.deepcopy(build_report(NODE, HOST)), **changes}


def test_the_report_joins_what_node_and_host_know() -> None:
    merged = build_report(NODE, HOST)
    assert merged["groups"][0]["addresses"] == ["10.0.0.9/24 dev eth0"]
    assert merged["warnings"] == ["from the core", "from the host"]
    assert (merged["pid"], merged["generation"], merged["configuration_hash"]) == (7, 8, "ab")
    keys = {"version", "counters", "loop", *NODE}
    assert keys <= set(merged)


def test_the_table_shows_holder_peer_link_and_the_last_move() -> None:
    text = format_report(complete())
    rows = {line.split()[0]: line for line in text.splitlines() if line.strip()}
    assert rows["IPaddr::10.0.0.9"].split()[1:3] == ["n1", "held"]
    assert "10.0.0.9/24 dev eth0" in rows["IPaddr::10.0.0.9"]
    assert "eth1:up" in rows["n2"]
    assert "12 ms ago" in rows["n2"]
    assert "n2 fell silent [peer-silent]" in text
    assert "warning: from the core" in text
    assert "up 1 h 2 min" in text


@pytest.mark.parametrize(("conflicts", "code"), [((), OK), ((False,), DEGRADED), ((False, True), CONFLICT)])
def test_the_exit_code_is_the_verdict(conflicts: tuple[bool, ...], code: int) -> None:
    assert compute_exit_code(complete(problems=[{"conflict": conflict} for conflict in conflicts])) == code


def test_the_status_line_has_state_groups_and_peers() -> None:
    assert format_status_line("active", ["10.0.0.9"], {"n2": "active"}) == "active; holds 10.0.0.9; peers: n2 active"
    assert format_status_line("up", [], {}) == "up; holds nothing; peers: none"
    assert format_status_line("active", ["10.0.0.9"] * 1000, {}) == "active; holds 1000 groups; peers: none"


def test_usage_errors_and_help(capsys: pytest.CaptureFixture[str]) -> None:
    assert main([]) == USAGE
    with pytest.raises(SystemExit) as caught:
        main(["no-such-command"])
    assert caught.value.code == USAGE
    assert main(["version"]) == OK
    assert "0." in capsys.readouterr().out


def test_a_daemon_that_does_not_run_is_exit_code_3(tmp_path: Any, capsys: pytest.CaptureFixture[str]) -> None:
    for command in (["status"], ["standby"], ["takeover", "local"], ["reload"], ["version", "--daemon"]):
        assert main([*command, "--runtime-dir", str(tmp_path)]) == 3
        assert "not running" in capsys.readouterr().err


def test_the_table_shows_the_wait_for_a_failback() -> None:
    report = complete()
    assert "failback" not in format_report(report)
    report["groups"][0].update(failback_in_ms=90_000, preferred="n2")
    assert "failback: IPaddr::10.0.0.9 may return to n2 in 1 min 30 s" in format_report(report)
