# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plans and refusals of the verbs. n1 is master."""

from __future__ import annotations

import pytest
from keepalived_group import VIP, WEB, Group
from pipeline_run import collect_arguments, list_turns
from role_tasks import list_tasks, list_turn_tasks

MAIL = {"name": "mail", "virtual_router_id": 52, "addresses": [{"ip": "192.0.2.101"}]}


@pytest.mark.parametrize("verb", ["drain", "undrain", "move", "restart", "rotate"])
def test_bare_nodes_are_not_set_up(verb: str) -> None:
    assert "is not set up" in Group(2).get_error(verb=verb, node="n1")


@pytest.mark.parametrize(("verb", "node"), [("drain", "n1"), ("restart", ""), ("move", "n2")])
def test_a_drained_node_cannot_take_over(verb: str, node: str) -> None:
    group = Group(2).start()
    assert group.plan(verb=verb, node=node).rows
    group.states["n2"]["is_in_maintenance"] = True
    assert "keepalived_undrain -e ha_node=n2" in group.get_error(verb=verb, node=node)


def list_phases(group: Group, target: str) -> list[tuple[str, str]]:
    return [(step.phase.key, step.host) for step in group.plan(verb="move", node=target).steps]


def test_a_move_ends_its_own_drains_only() -> None:
    group = Group().start()
    assert list_phases(group, "n3")[:3] == [("drain_backup", "n2"), ("drain_master", "n1"), ("wait_for_master", "n3")]
    group.states["n2"]["is_in_maintenance"] = True
    assert list(collect_arguments(group.plan(verb="move", node="n3"), "end_move")) == ["n1"]
    assert not list_phases(group, "n1")
    group.states["n2"]["is_drained_by_move"] = True
    assert list_phases(group, "n1") == [("wait_for_master", "n1"), ("end_move", "n2")]
    assert group.plan(verb="drain", node="n2").rows, "the next move would end that drain"


def test_a_move_is_refused_if_it_would_not_last_or_would_take_more() -> None:
    group = Group(2, instances=[WEB, {**MAIL, "preempt": True}]).start()
    assert "n1 would take mail back at once" in group.get_error(verb="move", node="n2")
    assert group.plan(verb="move", node="n2", resource=VIP).rows[-1].clients == "mail moves to n1"
    group = Group(2, instances=[WEB, MAIL]).start()
    assert "mail would move, too" in group.get_error(verb="move", node="n2", resource="web")
    assert "did you mean 'web'" in group.get_error(verb="move", node="n2", resource="wbe")


def test_a_restart_takes_the_master_last_and_no_stopped_node() -> None:
    group = Group().start()
    group.states["n2"].update(running=False, manual_stop="stopped by hand")
    assert list_turns(group.plan(verb="restart")) == ["n3", "n1"]
    assert list_turns(group.plan(verb="restart", node="n3")) == ["n3"]


def test_a_rotation_changes_only_the_password() -> None:
    group = Group(2).start()
    instance = {**WEB, "auth": {"password": "n3w-pass"}}
    assert not group.plan(verb="rotate").rows
    group.set_variables(instances=[instance])
    assert list_tasks("keepalived", group.plan(verb="rotate"), "rotate") == ["change_all"]
    assert "Other changes" in group.get_error(verb="restart")
    group.set_variables(instances=[{**instance, "advert_interval": 2}])
    assert "Other changes" in group.get_error(verb="rotate")


@pytest.mark.parametrize(
    ("verb", "tasks", "turn"),
    [
        ("drain", ["Write the file that drains the node"], []),
        ("undrain", ["Remove the file that drains the node"], []),
        ("move", ["move"], []),
        ("restart", ["rolling"], [["Restart keepalived"]]),
    ],
)
def test_each_verb_runs_its_own_tasks(verb: str, tasks: list[str], turn: list[list[str]]) -> None:
    group = Group().start()
    group.states["n2"]["is_in_maintenance"] = verb == "undrain"
    plan = group.plan(verb=verb, node="n2")
    assert (list_tasks("keepalived", plan, verb), list_turn_tasks("keepalived", plan, verb)) == (tasks, turn)
