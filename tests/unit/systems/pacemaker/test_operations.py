# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The commands for each action of pacemaker_node. There are none if the cluster is in that state already."""

from __future__ import annotations

from pathlib import Path
from types import SimpleNamespace
from typing import Any
from xml.etree.ElementTree import Element, SubElement, fromstring

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker import moves
from module_utils.systems.pacemaker.cib.existing import (
    RUN_MAINTENANCE_ID,
)
from module_utils.systems.pacemaker.operations import Operation
from module_utils.systems.pacemaker.status import parse_status
from module_utils.systems.pacemaker.verbs import Request, plan_request

RECORDED = Path(__file__).parent / "recorded"


@pytest.fixture
def healthy() -> dict[str, Any]:
    return parse_status((RECORDED / "status-bookworm-healthy.xml").read_text(encoding="utf-8"))


@pytest.fixture
def cib() -> Element:
    return fromstring((RECORDED / "running.xml").read_text(encoding="utf-8"))


def plan_operation(action: str, node: str, resource: str, status: Any, cib: Element) -> Operation:
    return plan_request(Request(action, node, resource), status, cib)


def plan_command(action: str, node: str, resource: str, healthy: dict[str, Any], cib: Element) -> str:
    return "; ".join(map(" ".join, plan_operation(action, node, resource, healthy, cib).commands))


def with_location(cib: Element, name: str, node: str, score: str = "INFINITY") -> Element:
    section = cib.find("configuration/constraints")
    assert section is not None
    SubElement(section, "rsc_location", {"id": name, "rsc": "web", "node": node, "score": score})
    return cib


def test_standby_and_back(healthy: dict[str, Any], cib: Element) -> None:
    assert plan_command("standby", "node1", "", healthy, cib) == "crm_attribute --node node1 --name standby --update on"
    assert plan_command("unstandby", "node1", "", healthy, cib) == ""
    healthy["nodes"]["node1"]["standby"] = True
    assert plan_command("standby", "node1", "", healthy, cib) == ""
    assert plan_command("unstandby", "node1", "", healthy, cib) == "crm_attribute --node node1 --name standby --delete"


def test_maintenance_of_all_and_of_one(healthy: dict[str, Any], cib: Element) -> None:
    everywhere = "crm_attribute --type crm_config --name maintenance-mode"
    assert plan_command("maintenance", "", "", healthy, cib) == f"{everywhere} --update true"
    assert plan_command("unmaintenance", "", "", healthy, cib) == ""
    healthy["maintenance_mode"] = True
    assert plan_command("unmaintenance", "", "", healthy, cib) == f"{everywhere} --delete"
    assert (
        plan_command("maintenance", "node1", "", healthy, cib)
        == "crm_attribute --node node1 --name maintenance --update true"
    )


@pytest.mark.parametrize(
    ("value", "is_on"), [("true", True), ("on", True), ("yes", True), ("1", True), ("false", False)]
)
def test_maintenance_of_a_node_is_seen_in_any_spelling(
    healthy: dict[str, Any], cib: Element, value: str, is_on: bool
) -> None:
    node = cib.find("configuration/nodes/node[@uname='node1']")
    assert node is not None
    pairs = SubElement(node, "instance_attributes", {"id": "x"})
    SubElement(pairs, "nvpair", {"id": "y", "name": "maintenance", "value": value})
    assert (plan_command("maintenance", "node1", "", healthy, cib) == "") == is_on
    assert (plan_command("unmaintenance", "node1", "", healthy, cib) == "") != is_on


def test_a_maintenance_of_an_interrupted_run_becomes_the_operators(healthy: dict[str, Any], cib: Element) -> None:
    healthy["maintenance_mode"] = True
    assert plan_command("maintenance", "", "", healthy, cib) == ""
    section = cib.find("configuration/crm_config/cluster_property_set")
    assert section is not None
    SubElement(section, "nvpair", {"id": RUN_MAINTENANCE_ID, "name": "maintenance-mode", "value": "true"})
    step = plan_operation("maintenance", "", "", healthy, cib)
    everywhere = "crm_attribute --type crm_config --name maintenance-mode"
    # theirs is there before ours goes: it never ends in between
    assert " ".join(step.commands[0]) == f"{everywhere} --id=cib-bootstrap-options-maintenance-mode --update true"
    assert [" ".join(argv) for argv in step.commands[1:]] == [f"{everywhere} --id={RUN_MAINTENANCE_ID} --delete"]
    assert step.format_diff()["before"] != step.format_diff()["after"]
    assert plan_command("unmaintenance", "", "", healthy, cib) == f"{everywhere} --delete"


@pytest.mark.parametrize(
    ("arguments", "before", "after"),
    [
        (("standby", "node1", ""), "standby of node node1: off\n", "standby of node node1: on\n"),
        (("maintenance", "", ""), "maintenance of the cluster: off\n", "maintenance of the cluster: on\n"),
        (("maintenance", "node2", ""), "maintenance of node node2: off\n", "maintenance of node node2: on\n"),
        (("cleanup", "", ""), "monitor of vip failed on node1: not running\n", ""),
        (("move", "node1", "web"), "web on node2\n", "web on node1\n"),
        (("move", "", "web"), "web on node2\n", "web on node1\n"),
        (("clear", "", "web"), "constraint cli-ban-web: web on node1, score -INFINITY\n", ""),
    ],
)
def test_the_diff_shows_the_old_and_the_new_state(
    arguments: tuple[str, str, str], before: str, after: str, healthy: dict[str, Any], cib: Element
) -> None:
    healthy["failures"] = [{"resource": "vip", "action": "monitor", "node": "node1", "status": "not running"}]
    if arguments[0] == "clear":
        with_location(cib, "cli-ban-web", "node1", "-INFINITY")
    step = plan_operation(*arguments, healthy, cib)
    assert step.format_diff() == {"before": before, "after": after}


def test_the_end_of_a_standby_has_a_diff(healthy: dict[str, Any], cib: Element) -> None:
    healthy["nodes"]["node1"]["standby"] = True
    step = plan_operation("unstandby", "node1", "", healthy, cib)
    assert step.format_diff() == {"before": "standby of node node1: on\n", "after": "standby of node node1: off\n"}
    assert plan_operation("standby", "node1", "", healthy, cib).format_diff() == {"before": "", "after": ""}


def test_a_group_moves_as_a_whole(healthy: dict[str, Any], cib: Element) -> None:
    here = healthy["resources"]["web-vip"]["nodes"][0]
    there = {"node1": "node2", "node2": "node1"}[here]
    begin = "cibadmin --scope=constraints --modify --allow-create --xml-text"
    expected = f'{begin} <rsc_location id="steadfast-move-web" rsc="web" node="{there}" score="INFINITY" />'
    assert plan_command("move", there, "web-vip", healthy, cib) == expected
    assert plan_command("move", there, "web", healthy, cib) == expected
    assert plan_command("move", here, "web", healthy, cib) == ""
    away = f'{begin} <rsc_location id="steadfast-move-web" rsc="web" node="{here}" score="-INFINITY" />'
    assert plan_command("move", "", "web", healthy, cib) == away


DELETE = "cibadmin --delete-all --force --xpath /cib/configuration/constraints/rsc_location"


def test_a_move_is_cleared_only_where_there_is_one(healthy: dict[str, Any], cib: Element) -> None:
    assert plan_command("clear", "", "web-vip", healthy, cib) == ""
    with_location(cib, "cli-prefer-web", "node2")
    assert plan_command("clear", "", "web-vip", healthy, cib) == f"{DELETE}[@id='cli-prefer-web']"
    with_location(cib, "steadfast-move-web", "node2")
    assert (
        plan_command("clear", "", "web-vip", healthy, cib)
        == f"{DELETE}[@id='cli-prefer-web' or @id='steadfast-move-web']"
    )


def test_a_move_of_ours_ends_and_one_by_hand_stays(cib: Element) -> None:
    with_location(cib, "cli-prefer-web", "node2")
    assert moves.plan_move_end("web", cib) == Operation()
    with_location(cib, "steadfast-move-web", "node2")
    assert " ".join(moves.plan_move_end("web-vip", cib).commands[0]) == f"{DELETE}[@id='steadfast-move-web']"
    assert moves.plan_move_end("vip", cib) == Operation()
    simulated = []
    cli = SimpleNamespace(query_cib=lambda: cib, simulate=lambda later: simulated.append(later) or [])
    assert not moves.would_move_back(cli, "web-vip")
    assert [entry.get("id") for entry in moves.find_move_constraints(simulated[0], "web")] == ["cli-prefer-web"]


@pytest.mark.parametrize(
    ("move", "is_refused"),
    [
        (("cli-prefer-web", "here", "INFINITY"), True),
        (("cli-ban-web-on-there", "there", "-INFINITY"), True),
        (("cli-prefer-web", "there", "INFINITY"), False),
        (("cli-ban-web-on-here", "here", "-INFINITY"), False),
        (("steadfast-move-web", "here", "INFINITY"), False),
    ],
)
def test_a_move_by_hand_that_is_in_the_way_is_named(
    move: tuple[str, str, str], is_refused: bool, healthy: dict[str, Any], cib: Element
) -> None:
    name, where, score = move
    here = healthy["resources"]["web-vip"]["nodes"][0]
    nodes = {"here": here, "there": {"node1": "node2", "node2": "node1"}[here]}
    with_location(cib, name, nodes[where], score)
    if is_refused:
        with pytest.raises(ValidationError, match=f"in the way .constraint {name}:.*pacemaker_clear -e resource=web"):
            plan_command("move", nodes["there"], "web", healthy, cib)
    else:
        assert plan_command("move", nodes["there"], "web", healthy, cib)


def test_cleanup_only_where_something_failed(healthy: dict[str, Any], cib: Element) -> None:
    assert plan_command("cleanup", "", "", healthy, cib) == ""
    failed_status = parse_status((RECORDED / "status-bookworm-failed.xml").read_text(encoding="utf-8"))
    assert plan_command("cleanup", "", "", failed_status, cib) == "crm_resource --cleanup"
    assert (
        plan_command("cleanup", "node1", "vip", failed_status, cib)
        == "crm_resource --cleanup --resource vip --node node1"
    )
    assert plan_command("cleanup", "node2", "", failed_status, cib) == ""
    assert plan_command("cleanup", "", "web", failed_status, cib) == ""


@pytest.mark.parametrize(
    ("arguments", "message"),
    [
        (("standby", "", ""), "node: is required for standby"),
        (("standby", "nod1", ""), r"node: unknown node 'nod1'; did you mean 'node1'\?"),
        (("move", "", ""), "resource: is required for move"),
        (("move", "node1", "vpi"), r"resource: unknown resource 'vpi'; did you mean 'vip'\?"),
    ],
)
def test_an_invalid_request_is_refused(
    arguments: tuple[str, str, str], message: str, healthy: dict[str, Any], cib: Element
) -> None:
    with pytest.raises(ValidationError, match=message):
        plan_operation(*arguments, healthy, cib)


def test_nothing_moves_to_an_unavailable_node(healthy: dict[str, Any], cib: Element) -> None:
    here = healthy["resources"]["vip"]["nodes"][0]
    there = {"node1": "node2", "node2": "node1"}[here]
    healthy["nodes"][there]["standby"] = True
    with pytest.raises(ValidationError, match=f"node: {there} is in standby"):
        plan_operation("move", there, "vip", healthy, cib)
