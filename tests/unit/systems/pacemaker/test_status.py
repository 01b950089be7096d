# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Status and problems from recorded output of crm_mon 2.1 (Debian 12) and 3.0 (Debian 13)."""

from __future__ import annotations

import copy
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from checkup_world import judge_states
from module_utils.host.accounts import Account
from module_utils.host.process_table import Process
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.change.patch import list_start_failures
from module_utils.systems.pacemaker.config import daemons
from module_utils.systems.pacemaker.read.status import parse_status
from module_utils.systems.pacemaker.rules.gate import check_node
from module_utils.systems.pacemaker.system import PACEMAKER
from pacemaker_variables import make_bare_state

RELEASES = ("bookworm", "trixie")


def list_problems(status: dict[str, Any], expected: Sequence[str] = (), **options: bool) -> list[str]:
    """Return the problems of the gate, without their remedies. Each of them is also a finding."""
    state = {**make_bare_state(), **status, "pid": 7}
    state["expectation"].update(expected_nodes=list(expected), tolerates=["maintenance"], **options)
    problems = check_node(state)["problems"]
    findings = judge_states(PACEMAKER, {"node1": state}).findings
    texts = [finding.text for finding in findings if any(problem.startswith(finding.text) for problem in problems)]
    assert len(texts) == len(problems)
    return texts


def load_status(name: str) -> dict[str, Any]:
    return parse_status((Path(__file__).parent / "recorded" / f"status-{name}.xml").read_text(encoding="utf-8"))


@pytest.mark.parametrize("release", RELEASES)
def test_a_healthy_cluster(release: str) -> None:
    status = load_status(f"{release}-healthy")
    assert (status["running"], status["quorate"], status["dc"], status["maintenance_mode"]) == (
        True,
        True,
        "node1",
        False,
    )
    assert {name: node["online"] for name, node in status["nodes"].items()} == {"node1": True, "node2": True}
    assert status["resources"]["vip"]["agent"] == "ocf:heartbeat:IPaddr2"
    assert status["resources"]["vip"]["roles"] == {"node1": "Started"}
    assert status["resources"]["web-vip"]["parent"] == "web"
    assert status["fencing"] == {"enabled": False, "devices": [], "history": []}
    assert list_problems(status, ["node1", "node2"]) == []


@pytest.mark.parametrize("release", RELEASES)
def test_a_failure_is_a_problem_until_it_is_cleaned_up(release: str) -> None:
    status = load_status(f"{release}-failed")
    assert status["nodes"]["node2"]["standby"]
    (failure,) = status["failures"]
    assert (failure["resource"], failure["action"], failure["node"]) == ("vip", "monitor", "node1")
    (problem,) = list_problems(status)
    assert problem.startswith("monitor of vip failed on node1 at 2026-11-25 19:4")
    assert "not running" in problem.lower()


def test_a_failed_start_is_reported_with_the_reason_and_the_next_step() -> None:
    text = (Path(__file__).parent / "recorded" / "status-trixie-failed.xml").read_text(encoding="utf-8")
    # as Debian 12 and 13 write it, for a start on a node that lacks the device
    text = text.replace('exitreason=""', 'exitreason="Couldn&amp;apos;t find device"').replace(
        'task="monitor"', 'task="start"'
    )
    status = parse_status(text.replace("vip_monitor_2000", "vip_start_0"))
    # it was started again elsewhere
    assert status["resources"]["vip"]["active"]
    assert list_start_failures(status, []) == []
    status["resources"]["vip"]["active"] = False
    assert list_start_failures(status, []) == [
        "vip does not run: start on node1 failed (Couldn't find device). See 'journalctl --unit=pacemaker' there. "
        "After the repair, run 'crm_resource --cleanup --resource=vip'"
    ]
    status["resources"]["vip"]["agent"] = "stonith:fence_ipmilan"
    assert "check its address, user name and password" in list_start_failures(status, [])[0]
    assert list_start_failures(status, ["vip"]) == []
    assert list_start_failures({**status, "maintenance_mode": True}, []) == []
    status["resources"]["vip"]["target_role"] = "Stopped"
    assert list_start_failures(status, []) == []


def change_status(path: list[str], value: Any) -> dict[str, Any]:
    status = copy.deepcopy(load_status("trixie-healthy"))
    parent = status
    for key in path[:-1]:
        parent = parent[key]
    parent[path[-1]] = value
    return status


@pytest.mark.parametrize(
    ("path", "value", "problem"),
    [
        (["quorate"], False, "this part of the cluster has no quorum"),
        (["dc"], "", "no node has been elected as coordinator (DC)"),
        (["nodes", "node2", "online"], False, "node node2 is offline"),
        (["nodes", "node2", "unclean"], True, "node node2 is unclean: it failed and has not been fenced"),
        (["nodes", "node2", "pending"], True, "node node2 is joining"),
        (["resources", "vip", "active"], False, "resource vip runs nowhere"),
        (["resources", "vip", "failed"], True, "resource vip has failed on node1"),
        (["resources", "vip", "blocked"], True, "resource vip is blocked: the cluster cannot start, stop or move it"),
        (["resources", "vip", "orphaned"], True, "resource vip runs and is no longer configured"),
        (["resources", "vip", "nodes"], ["node1", "node2"], "resource vip runs on node1 and node2 at once"),
        (
            ["missing_daemons"],
            ["pacemaker-attrd"],
            "pacemaker-attrd does not run, and pacemakerd will not restart it",
        ),
        (["fencing", "enabled"], True, "fencing is on, and there is no device for it"),
    ],
)
def test_each_problem_has_one_message(path: list[str], value: Any, problem: str) -> None:
    assert list_problems(change_status(path, value)) == [problem]


def test_clones_that_run_wherever_they_may_are_healthy() -> None:
    status = load_status("clones-healthy")
    assert status["clones"]["ping-clone"]["nodes"] == ["node1", "node2", "node3"]
    assert status["clones"]["state-clone"]["promoted"] == ["node1"]
    # the third instance is kept away from node3 by a constraint
    stack = status["clones"]["stack-clone"]
    assert (stack["instances"], stack["nodes"]) == (3, ["node1", "node2"])
    assert list_problems(status, ["node1", "node2", "node3"]) == []
    status["nodes"]["node2"]["standby"] = True
    status["clones"]["ping-clone"]["nodes"].remove("node2")
    assert list_problems(status) == []


def test_missing_clone_instances_and_a_group_that_runs_twice_are_problems() -> None:
    status = load_status("clones-failed")
    duplicate_problem = "resource web-vip runs on node1 and node3 at once"
    assert list_problems(status) == [
        duplicate_problem,
        "clone ping-clone runs on 2 of the 3 nodes that it may run on, not on node3",
        "clone state-clone has no promoted instance",
    ]
    status["maintenance_mode"] = True
    # In maintenance mode a stopped resource is no problem, but one that runs twice still is.
    assert list_problems(status) == [duplicate_problem]


@pytest.mark.parametrize(
    ("clone", "changes"),
    [
        ("ping-clone", {"target_role": "Stopped"}),
        ("ping-clone", {"managed": False}),
        ("ping-clone", {"unique": True}),
        ("ping-clone", {"instances": 2}),
        ("state-clone", {"target_role": "Unpromoted"}),
        ("state-clone", {"promoted": ["node2"]}),
    ],
)
def test_an_intended_state_of_a_clone_is_no_problem(clone: str, changes: dict[str, Any]) -> None:
    status = load_status("clones-failed")
    before = list_problems(status)
    status["clones"][clone].update(changes)
    assert [problem for problem in before if problem not in list_problems(status)] == [
        problem for problem in before if problem.startswith(f"clone {clone} ")
    ]


@pytest.mark.parametrize("release", RELEASES)
def test_fencing_that_is_declared_but_disabled_is_a_problem(release: str) -> None:
    status = load_status(f"{release}-healthy")
    assert list_problems(status, wants_fencing=True) == [
        "fencing is switched off (stonith-enabled or fencing-enabled): a failed node is not fenced"
    ]
    status["fencing"].update(enabled=True, devices=["power"])
    status["resources"]["power"] = {**status["resources"]["vip"], "agent": "stonith:fence_apc"}
    assert list_problems(status, wants_fencing=True) == []


def test_a_member_without_a_fence_device_is_a_problem() -> None:
    status = change_status(["fencing"], {"enabled": True, "devices": ["power"], "history": []})
    status["resources"]["power"] = {**status["resources"]["vip"], "agent": "stonith:fence_apc"}
    status["unfenced"] = ["node2", "leaving"]
    expected_message = "no fence device covers node node2: if it fails, the cluster blocks"
    assert list_problems(status, ["node1", "node2"]) == [expected_message]
    status["nodes"]["leaving"] = status["nodes"]["node2"]
    assert len(list_problems(status)) == 2
    status["fencing"]["enabled"] = False
    assert list_problems(status) == []


def test_a_missing_node_is_a_problem() -> None:
    assert list_problems(load_status("trixie-healthy"), ["node1", "node2", "node3"]) == ["node node3 is not a member"]


def test_a_resource_that_is_stopped_on_purpose_is_no_problem() -> None:
    status = change_status(["resources", "vip", "active"], False)
    status["resources"]["vip"]["target_role"] = "Stopped"
    assert list_problems(status) == []
    status = change_status(["resources", "vip", "active"], False)
    status["maintenance_mode"] = True
    assert list_problems(status) == []


def test_a_fence_device_has_to_run() -> None:
    status = change_status(["fencing"], {"enabled": True, "devices": ["power"], "history": []})
    status["resources"]["power"] = {
        **status["resources"]["vip"],
        "agent": "stonith:fence_apc",
        "active": False,
        "nodes": [],
    }
    assert list_problems(status) == ["fence device power runs nowhere"]
    status["maintenance_mode"] = True
    assert list_problems(status) == []


def test_missing_daemons_are_found_in_the_process_list() -> None:
    commands = [(0, "/usr/sbin/pacemakerd"), (61001, "/bin/sh pacemaker-attrd"), (61002, "pacemaker-attrd")]
    processes = [Process(9, 1, "", command.split(), "", False, Account(uid, uid)) for uid, command in commands]
    programs = sorted(daemons.list_programs(processes, "61001"))
    assert programs == ["/bin/sh", "/usr/sbin/pacemakerd"]
    assert daemons.find_missing_daemons(programs) == list(daemons.DAEMONS)
    assert daemons.find_missing_daemons([f"/usr/lib/pacemaker/{name}" for name in daemons.DAEMONS[1:]]) == [
        "pacemaker-based"
    ]


def test_a_stopped_pacemaker_is_a_problem() -> None:
    assert check_node(make_bare_state())["problems"] == ["pacemaker does not run here"]


def test_output_that_is_not_xml_is_refused() -> None:
    with pytest.raises(ValidationError, match="is not XML"):
        parse_status("Connection to cluster failed")
