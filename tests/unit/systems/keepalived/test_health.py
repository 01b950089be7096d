# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reading the daemon's dump, and judging a group by it."""

from __future__ import annotations

import json
from pathlib import Path
from typing import Any

import pytest
from checkup_world import judge_states
from keepalived_group import PATH, VIP, make_idle
from module_utils.catalogue.output import format_findings
from module_utils.host.inspection import Inspector
from module_utils.host.process import HostError
from module_utils.systems.keepalived.config import options
from module_utils.systems.keepalived.read import dump, state
from module_utils.systems.keepalived.rules import runtime
from module_utils.systems.keepalived.rules.node import list_problems
from module_utils.systems.keepalived.system import KEEPALIVED

#: two instances as keepalived 2.2.7 writes them, shortened
RECORDED = [
    {
        "data": {
            "iname": "web", "ifp_ifname": "eth0", "last_transition": 1795184994.9, "vrid": 51, "base_priority": 100,
            "effective_priority": 100, "adver_int": 0.2, "state": 2, "version": 3,
            "vips": ["192.0.2.100/24 dev eth0 scope global set"],
        },
        "stats": {"advert_rcvd": 0, "advert_sent": 14, "become_master": 1},
    },
    {"data": {"iname": "web_6", "state": 1, "vrid": 51, "vips": ["2001:db8::100/64 dev eth0 scope global"]}},
]  # fmt: skip


def make_state(role: str, addresses: tuple[str, ...] = (VIP,), seconds: int = 1, **changes: Any) -> Any:
    settings = {"virtual_router_id": 51, "version": 2, "advert_interval": seconds}
    settings.update(priority=100, effective_priority=100)
    instances = {"web": {"state": role, "addresses": list(addresses), **settings}}
    running = {"running": True, "pid": 7, "problems": [], "held_here": ["web"] if role == "master" else []}
    entries = [{"address": address} for address in addresses if role == "master"]
    return {**make_idle("n1"), **running, "instances": instances, "interfaces": {"eth0": entries}, **changes}


def list_errors(**states: Any) -> list[str]:
    return [finding.rule for finding in judge_states(KEEPALIVED, states).errors]


def test_a_dump_is_read() -> None:
    instances = dump.parse_dump(json.dumps(RECORDED))
    assert {name: instance["state"] for name, instance in instances.items()} == {"web": "master", "web_6": "backup"}
    assert (instances["web"]["addresses"], instances["web"]["became_master"]) == ([VIP], 1)
    assert dump.parse_dump(json.dumps({"vrrp": RECORDED})) == instances


@pytest.mark.parametrize("text", ["", "[{", "{}", '"x"', '[{"data": {}}]'])
def test_a_dump_that_cannot_be_read_is_an_error(text: str) -> None:
    with pytest.raises(HostError):
        dump.parse_dump(text)


@pytest.mark.parametrize(
    ("text", "answer", "held", "is_running"),
    [
        ("# The daemon runs an earlier text.", RECORDED[:1], ["web"], True),
        ("vrrp_instance web {\nvirtual_routes { default via 192.0.2.1 }\n}", RECORDED[:1], ["web"], True),
        ("vrrp_instance web {\n}", None, [], False),
        ("${_ENV ALL}", None, [], False),
        ("virtual_server 192.0.2.1 80 {\n}", None, [], True),
    ],
)
def test_the_daemon_is_asked_whatever_its_file_says(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, *, text: str, answer: Any, held: list[str], is_running: bool
) -> None:
    (tmp_path / "keepalived.conf").write_text(text)
    monkeypatch.setattr(state, "request_dump", lambda *_arguments: answer and dump.parse_dump(json.dumps(answer)))
    monkeypatch.setattr(state.network, "resolve_neighbours", lambda *_arguments: {})
    unit = "Id=keepalived.service\nActiveState=active\nMainPID=4194304\n"
    result = state.read_state(
        Inspector(lambda command: (0, unit if command[0] == "systemctl" else "", "")),
        state.Daemon("keepalived.service", str(tmp_path)),
    )
    assert (result["held_here"], result["running"]) == (held, is_running)


@pytest.mark.parametrize(
    ("role", "is_drained", "addresses", "problem"),
    [
        ("fault", False, [], "state fault"),
        ("master", False, [], "lacks 192.0.2.100"),
        ("backup", False, [VIP], "still has"),
        ("fault", True, [], ""),
        ("master", False, [VIP], ""),
    ],
)
def test_problems_of_one_node(role: str, is_drained: bool, addresses: list[str], problem: str) -> None:
    interfaces = {"eth0": [{"address": address} for address in addresses]}
    problems = list_problems(make_state(role, is_in_maintenance=is_drained, interfaces=interfaces))
    assert [problem in message for message in problems] == ([True] if problem else [])


def test_a_fault_is_told_with_its_check() -> None:
    scripts = [("chk_nginx", 0, "BAD"), ("chk_router", 0, "GOOD"), ("chk_load", -10, "BAD")]
    text = "".join(f" VRRP Script = {n}\n   Weight = {weight}\n   Status = {status}\n" for n, weight, status in scripts)
    text = text.replace("   Weight", "   Script uid:gid = 0:0\n   Weight")
    with pytest.raises(HostError):
        dump.parse_details(text)
    failed = dump.parse_details(f"{text}------< Interfaces >------\n").failed
    assert failed == {"chk_nginx": "root", "chk_load": "root"}
    assert list_problems(make_state("fault", failed_scripts=["chk_nginx"])) == [
        "web is in state fault: the check chk_nginx fails"
    ]


@pytest.mark.parametrize(("init_state", "has_failed"), [("INIT", False), ("INIT/RELOAD", False), ("unknown", True)])
def test_a_check_that_has_not_run_has_not_failed(init_state: str, has_failed: bool) -> None:
    """These are the words of keepalived 2.2.7."""
    text = f" VRRP Script = chk\n   Init state = {init_state}\n   Status = BAD\n   Script uid:gid = 0:0\n"
    assert ("chk" in dump.parse_details(f"{text}------< Interfaces >------\n").failed) == has_failed


def test_a_node_that_waits_for_a_silent_master_is_at_rest_but_the_group_is_not_healthy() -> None:
    waiting = make_state("fault", failed_scripts=["arp_check_web"], neighbours={"2001:db8::100": ""})
    assert list_problems(waiting) == []
    assert "member-not-ready" in list_errors(n1=make_state("master"), n2=waiting)
    assert runtime.list_ready_nodes({"n2": waiting}) == []
    assert list_problems({**waiting, "failed_scripts": ["arp_check_web", "chk_nginx"]})


def test_an_address_without_an_answer_and_an_instance_that_had_to_stay_are_problems() -> None:
    backup = make_state("backup", neighbours={"192.0.2.1": "", "192.0.2.2": "aa"})
    assert list_problems({**backup, "holds": ["web"]}) == [
        "no node answers at 192.0.2.1",
        "web has moved away from this node",
    ]


def test_a_healthy_group_ends_with_who_holds_what() -> None:
    states = {
        "n1": make_state("master", macs=["aa"]),
        "n2": make_state("backup", neighbours={VIP: "aa"}),
        "n3": make_state("fault", is_in_maintenance=True),
    }
    verdict = judge_states(KEEPALIVED, states)
    assert (verdict.errors, [finding.name for finding in verdict.warnings]) == ([], ["member-drained:n3"])
    assert KEEPALIVED.describe_cluster(states) == "n1 holds web (192.0.2.100); n2 is ready to take over; n3 is drained."


@pytest.mark.parametrize(
    "second",
    [make_state("fault", is_in_maintenance=True), {**make_idle("n2"), "manual_stop": "it was stopped by hand"}],
)
def test_a_standby_that_an_operator_has_taken_out_is_a_warning(second: Any) -> None:
    verdict = judge_states(KEEPALIVED, {"n1": make_state("master"), "n2": second})
    assert verdict.errors == []
    assert [finding.critical_hosts for finding in verdict.warnings if finding.rule == "no-standby"] == [["n1"]]


def test_a_group_that_was_stopped_by_hand_serves_no_client() -> None:
    stopped = {**make_idle("n1"), "manual_stop": "it was stopped by hand"}
    assert list_errors(n1=stopped, n2=stopped) == ["member-stopped"] * 2


@pytest.mark.parametrize(
    ("second", "problem"),
    [
        (make_state("master"), "2 masters: n1, n2"),
        (make_state("backup", ("192.0.2.101",)), "differs in addresses: n1 has 192.0.2.100, n2 has 192.0.2.101"),
        (make_state("backup", seconds=2), "differs in advert_int: n1 has 1, n2 has 2"),
        (make_state("backup", neighbours={VIP: "bb"}), "not n1's"),
        (make_state("backup", error="x"), "n2: x"),
        (make_state("backup", instances={}), "does not run the instance web"),
        (make_idle("n2"), "does not run"),
    ],
)
def test_problems_of_a_group(second: Any, problem: str) -> None:
    verdict = judge_states(KEEPALIVED, {"n1": make_state("master", macs=["aa"]), "n2": second})
    assert problem in "; ".join(format_findings(verdict.errors))


def test_a_group_without_a_master_is_not_healthy() -> None:
    assert list_errors(n1=make_state("backup"), n2=make_state("backup")) == ["not-one-master"]


def test_a_group_without_instances_is_not_called_ready() -> None:
    states = {"n1": make_state("backup", instances={})}
    assert "ready" not in KEEPALIVED.describe_cluster(states)
    assert judge_states(KEEPALIVED, states).unverified


@pytest.mark.parametrize(
    ("arguments", "path"),
    [
        (["/usr/sbin/keepalived", "--dont-fork"], PATH),
        (["keepalived", "-f", "/a"], "/a"),
        (["keepalived", "-f/a", "-D"], "/a"),
        (["keepalived", "--use-file", "/a"], "/a"),
        (["keepalived", "--use-file=/a", "--use-file=/b"], "/b"),
    ],
)
def test_the_file_and_the_id_of_a_daemon_follow_from_its_arguments(arguments: list[str], path: str) -> None:
    assert options.parse_options([*arguments, "-i", "left"], PATH) == options.Options(path, "left")


@pytest.mark.parametrize(("latency_s", "waits"), [(0.01, [0.2]), (1.0, [0.2, 3.0])])
def test_only_a_slow_master_gets_the_long_wait(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, latency_s: float, waits: list[float]
) -> None:
    timeouts = []

    def resolve(_run: object, _addresses: object, wait_s: float) -> dict[str, str]:
        timeouts.append(wait_s)
        return {VIP: "aa" if wait_s > latency_s else ""}

    monkeypatch.setattr(state, "request_dump", lambda *_arguments: {})
    monkeypatch.setattr(state.network, "resolve_neighbours", resolve)
    unit = "Id=keepalived.service\nActiveState=active\nMainPID=4194304\n"
    result = state.read_state(
        Inspector(lambda command: (0, unit if command[0] == "systemctl" else "", "")),
        state.Daemon("keepalived.service", str(tmp_path)),
    )
    assert (result["problems"], timeouts) == ([], waits)
