# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each thing that must not be so is found, and a healthy cluster is left alone, whatever has been stopped in it."""

from __future__ import annotations

from dataclasses import replace
from typing import Any

import pytest
from judge import Stage, View, problems

VIP = "10.77.0.100"


def status(name: str, holder: str | None = "n1", **peers: str) -> dict[str, Any]:
    group = {"holder": holder, "holders": [holder], "state": "held", "addresses": [f"{VIP}/24 dev eth0"]}
    return {
        "node": name,
        "state": "active",
        "peers": [{"name": peer, "state": state} for peer, state in peers.items()],
        "groups": [group],
        "problems": [],
    }


def with_duplicate(report: dict[str, Any], duplicate: dict[str, Any]) -> dict[str, Any]:
    return {**report, "duplicates": [duplicate], "problems": [duplicate]}


def view(name: str, *vips: str, stage: Stage = Stage.UP, **facts: Any) -> View:
    own = frozenset({("eth0", f"10.77.0.{name[1:]}/24")})
    present = own | {("eth0", f"{vip}/24") for vip in vips}
    return View(name, stage, own, present, frozenset({VIP}), **facts)


N1 = view("n1", VIP, status=status("n1", n2="active"))
N2 = view("n2", status=status("n2", n1="active"))


def test_a_healthy_cluster_is_left_alone() -> None:
    assert problems([N1, N2]) == []


@pytest.mark.parametrize("stage", [Stage.CRASHED, Stage.UNPLUGGED])
def test_an_address_that_nobody_can_remove_there_is_no_second_holder(stage: Stage) -> None:
    gone = view("n2", VIP, stage=stage)
    assert problems([replace(N1, status=status("n1", n2="dead")), gone]) == []


@pytest.mark.parametrize(
    ("views", "said"),
    [
        ([N1, replace(N2, present=N2.present | {("eth0", f"{VIP}/24")})], f"{VIP} is on n1 and n2"),
        ([replace(N1, present=N1.own), N2], f"{VIP} is on no node"),
        ([N1, view("n2", VIP, stage=Stage.DOWN)], f"{VIP} is on n2, which was stopped"),
        ([N1, replace(N2, present=frozenset())], "n2 has lost its own address eth0 10.77.0.2/24"),
        ([N1, replace(N2, status={})], "n2 says of itself: no answer"),
        ([N1, replace(N2, ended="exit code 1")], "the daemon on n2 has ended: exit code 1"),
        ([N1, replace(N2, status=status("n2", n1="dead"))], "n2 says that n1 is dead"),
        ([N1, replace(N2, status=status("n2", "n2", n1="active"))], f"n2 says that n2 holds {VIP}, not n1"),
        ([N1, replace(N2, status=status("n2", None, n1="active"))], f"n2 says that nobody holds {VIP}, not n1"),
    ],
)
def test_what_must_not_be_is_said(views: list[View], said: str) -> None:
    assert (problems(views) or [""])[0] == said


def test_the_exit_code_of_status_counts() -> None:
    duplicate = {"conflict": True, "why": "two machines have it", "at": "n1", "address": VIP}
    told = with_duplicate(status("n2", n1="active"), duplicate)
    assert problems([N1, replace(N2, status=told)]) == ["hbctl status on n2 exits 4: two machines have it"]
    quiet = with_duplicate(status("n2", n1="active"), {**duplicate, "conflict": False})
    assert problems([N1, replace(N2, status=quiet)]) == ["hbctl status on n2 exits 1: two machines have it"]
    differing = replace(N2, status={**quiet, "cluster_hash": "other"})
    assert problems([N1, differing]) == []
    assert problems([replace(N1, faulty_script=True), replace(N2, status=quiet)]) == []


@pytest.mark.parametrize("at", ["n1", "0a:00:00:00:00:01"])
def test_a_vip_that_a_crash_has_left_is_a_conflict_and_no_fault(at: str) -> None:
    left = {"conflict": True, "why": "still there", "at": at, "address": VIP}
    told = with_duplicate(status("n2", "n2", n1="dead"), left)
    holder = view("n2", VIP, status=told)
    assert problems([replace(N1, stage=Stage.CRASHED), holder]) == []
    gone = replace(N1, stage=Stage.CRASHED, present=N1.own)
    assert problems([gone, holder]) == ["hbctl status on n2 exits 4: still there"]
