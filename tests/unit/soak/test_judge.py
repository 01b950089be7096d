# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The soak reports each violated rule, and accepts a healthy cluster with stopped nodes."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from judge import NodeState, NodeView, list_problems

VIP = "10.77.0.100"


def make_status(name: str, holder: str | None = "n1", **peers: str) -> dict[str, Any]:
    group = {"holder": holder, "holders": [holder], "state": "held", "addresses": [f"{VIP}/24 dev eth0"]}
    return {
        "node": name,
        "state": "active",
        "peers": [{"name": peer, "state": state} for peer, state in peers.items()],
        "groups": [group],
        "problems": [],
    }


def add_duplicate(report: dict[str, Any], duplicate: dict[str, Any]) -> dict[str, Any]:
    return {**report, "duplicates": [duplicate], "problems": [duplicate]}


def make_view(name: str, *vips: str, state: NodeState = NodeState.UP, **facts: Any) -> NodeView:
    configured = frozenset({("eth0", f"10.77.0.{name[1:]}/24")})
    present = configured | {("eth0", f"{vip}/24") for vip in vips}
    return NodeView(name, state, configured, present, frozenset({VIP}), **facts)


N1 = make_view("n1", VIP, status=make_status("n1", n2="active"))
N2 = make_view("n2", status=make_status("n2", n1="active"))


def test_a_healthy_cluster_is_left_alone() -> None:
    assert list_problems([N1, N2]) == []


@pytest.mark.parametrize("state", [NodeState.CRASHED, NodeState.UNPLUGGED])
def test_a_vip_on_a_crashed_or_unplugged_node_is_accepted(state: NodeState) -> None:
    gone = make_view("n2", VIP, state=state)
    assert list_problems([replace(N1, status=make_status("n1", n2="dead")), gone]) == []


@pytest.mark.parametrize(
    ("views", "expected"),
    [
        ([N1, replace(N2, present=N2.present | {("eth0", f"{VIP}/24")})], f"{VIP} is on n1 and n2"),
        ([replace(N1, present=N1.configured), N2], f"{VIP} is on no node"),
        ([N1, make_view("n2", VIP, state=NodeState.DOWN)], f"{VIP} is on n2, which was stopped"),
        ([N1, replace(N2, present=frozenset())], "n2 has lost its own address eth0 10.77.0.2/24"),
        ([N1, replace(N2, status={})], "n2 reports its own state as: no answer"),
        ([N1, replace(N2, ended="exit code 1")], "the daemon on n2 has ended: exit code 1"),
        ([N1, replace(N2, status=make_status("n2", n1="dead"))], "n2 reports that n1 is dead"),
        ([N1, replace(N2, status=make_status("n2", "n2", n1="active"))], f"n2 reports that n2 holds {VIP}, not n1"),
        (
            [N1, replace(N2, status=make_status("n2", None, n1="active"))],
            f"n2 reports that no node holds {VIP}, not n1",
        ),
    ],
)
def test_each_violation_is_reported(views: list[NodeView], expected: str) -> None:
    assert (list_problems(views) or [""])[0] == expected


def test_the_exit_code_of_status_counts() -> None:
    duplicate = {"conflict": True, "why": "two machines have it", "at": "n1", "address": VIP}
    report = add_duplicate(make_status("n2", n1="active"), duplicate)
    assert list_problems([N1, replace(N2, status=report)]) == ["hbctl status on n2 exits 4: two machines have it"]
    quiet = add_duplicate(make_status("n2", n1="active"), {**duplicate, "conflict": False})
    assert list_problems([N1, replace(N2, status=quiet)]) == ["hbctl status on n2 exits 1: two machines have it"]
    differing = replace(N2, status={**quiet, "cluster_hash": "other"})
    assert list_problems([N1, differing]) == []
    assert list_problems([replace(N1, faulty_script=True), replace(N2, status=quiet)]) == []


@pytest.mark.parametrize("at", ["n1", "0a:00:00:00:00:01"])
def test_a_vip_that_a_crash_has_left_is_a_conflict_and_no_fault(at: str) -> None:
    left = {"conflict": True, "why": "still there", "at": at, "address": VIP}
    report = add_duplicate(make_status("n2", "n2", n1="dead"), left)
    holder = make_view("n2", VIP, status=report)
    assert list_problems([replace(N1, state=NodeState.CRASHED), holder]) == []
    gone = replace(N1, state=NodeState.CRASHED, present=N1.configured)
    assert list_problems([gone, holder]) == ["hbctl status on n2 exits 4: still there"]
