# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Parsing the status worker, checking its members, and following a drain."""

from __future__ import annotations

import pytest
from module_utils.systems.tomcat.read.status import BalancerMember, Drain, find_faults, parse_members

ANSWER = """worker.result.type=OK
worker.list=loadbalancer
worker.loadbalancer.type=lb
worker.loadbalancer.sticky_session=True
worker.loadbalancer.balance_workers=app1
worker.app1.type=ajp13
worker.app1.host=192.0.2.1
worker.app1.activation=ACT
worker.app1.state=OK
worker.app1.sessions=3
worker.app1.elected=12
worker.app1.errors=0
worker.app1.busy=1
worker.loadbalancer.balance_workers=app2
worker.app2.type=ajp13
worker.app2.activation=STP
worker.app2.state=ERR
worker.app2.errors=4
"""


def check_members(members: list[BalancerMember], activations: dict[str, str] | None = None) -> list[str]:
    return [fault["text"] for fault in find_faults(members, activations)]


def test_members_are_read_with_their_balancer() -> None:
    members = {member.name: member for member in parse_members(ANSWER)}
    assert set(members) == {"app1", "app2"}
    assert (members["app1"].balancer, members["app1"].busy, members["app1"].sessions) == ("loadbalancer", 1, 3)
    assert (members["app2"].activation, members["app2"].state) == ("stopped", "ERR")


def test_a_page_that_is_no_status_is_refused() -> None:
    with pytest.raises(ValueError, match="not the answer of a status worker"):
        parse_members("<html>It works!</html>")


def test_member_problems_are_reported() -> None:
    assert check_members(parse_members(ANSWER)) == ["worker app2 is ERR", "worker app2 is stopped"]
    assert check_members(parse_members(ANSWER.replace("app1.state=OK", "app1.state=ERR")))[-1] == "no worker can serve"
    assert check_members(parse_members(ANSWER.replace("STP", "ACT").replace("ERR", "OK/IDLE"))) == []


def test_an_activation_from_the_inventory_is_no_problem() -> None:
    text = ANSWER.replace("STP", "DIS").replace("ERR", "OK")
    assert check_members(parse_members(text)) == ["worker app2 is disabled"]
    assert check_members(parse_members(text), {"app2": "disabled"}) == []
    assert check_members(parse_members(text), {"app1": "stopped", "app2": "disabled"}) == ["worker app1 is active"]


def test_a_member_of_two_balancers_is_reported_for_each() -> None:
    text = ANSWER + (
        "worker.other.type=lb\nworker.other.balance_workers=app1\nworker.app1.type=ajp13\n"
        "worker.app1.activation=STP\nworker.app1.state=OK\n"
        "worker.app1.type=ajp13\nworker.app1.busy=9\n"
    )
    members = {(member.balancer, member.name): (member.activation, member.busy) for member in parse_members(text)}
    assert members == {
        ("loadbalancer", "app1"): ("active", 1),
        ("loadbalancer", "app2"): ("stopped", 0),
        ("other", "app1"): ("stopped", 0),
    }
    assert "worker app1 in other is stopped" in check_members(parse_members(text))


def test_a_worker_that_is_tried_again_is_not_lost() -> None:
    assert check_members(parse_members(ANSWER.replace("STP", "ACT").replace("ERR", "ERR/REC"))) == []
    assert check_members(parse_members(ANSWER.replace("STP", "ACT").replace("ERR", "ERR/FRC"))) == [
        "worker app2 is ERR/FRC"
    ]


def format_status(elected: int, busy: int = 0) -> str:
    """Return a status page on which app1 has served ``elected`` requests."""
    return ANSWER.replace("elected=12", f"elected={elected}").replace("busy=1", f"busy={busy}")


def follow_drain(drain: Drain, *pages: tuple[float, str]) -> list[list[str]]:
    """Return the workers that are still in use after each status page."""
    snapshots = [[member for member in parse_members(text) if member.name == "app1"] for _moment, text in pages]
    return [drain.find_in_use(members, moment) for members, (moment, _text) in zip(snapshots, pages)]


def test_a_worker_without_requests_is_drained() -> None:
    assert follow_drain(Drain(), (0, ANSWER), (1, format_status(12))) == [["app1"], []]


def test_a_drain_waits_for_the_quiet_time() -> None:
    pages = [
        (0, format_status(12)),
        (9, format_status(13)),
        (18, format_status(13)),
        (19, format_status(13, busy=1)),
        (28, format_status(13)),
        (29, format_status(13)),
    ]
    assert follow_drain(Drain(quiet_seconds=10), *pages) == [["app1"]] * 5 + [[]]
    # without the request that came at 9 it would have been over at 10
    assert follow_drain(Drain(quiet_seconds=10), (0, format_status(12)), (10, format_status(12))) == [["app1"], []]


def test_a_drain_counts_the_requests_of_all_balancers() -> None:
    def format_two_balancers(elected: int) -> str:
        return "".join(
            f"worker.{balancer}.balance_workers=app1\nworker.app1.elected={count}\nworker.app1.busy=0\n"
            for balancer, count in (("one", 5), ("two", elected))
        )

    assert follow_drain(
        Drain(quiet_seconds=2),
        (0, format_two_balancers(1)),
        (2, format_two_balancers(2)),
        (3, format_two_balancers(2)),
        (4, format_two_balancers(2)),
    ) == [["app1"]] * 3 + [[]]
