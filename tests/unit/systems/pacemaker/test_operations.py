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
from module_utils.systems.pacemaker.config.cib.existing import (
    RUN_MAINTENANCE_ID,
)
from module_utils.systems.pacemaker.read.status import parse_status
from module_utils.systems.pacemaker.verbs import moves
from module_utils.systems.pacemaker.verbs.operations import Operation
from module_utils.systems.pacemaker.verbs.request import Request, plan_request

RECORDED = Path(__file__).parent / "recorded"


@pytest.fixture
def status() -> dict[str, Any]:
    return parse_status((RECORDED / "status-bookworm-healthy.xml").read_text(encoding="utf-8"))


@pytest.fixture
def cib() -> Element:
    return fromstring((RECORDED / "running.xml").read_text(encoding="utf-8"))


def plan_operation(action: str, node: str, resource: str, status: Any, cib: Element) -> Operation:
    return plan_request(Request(action, node, resource), status, cib)


def plan_command(action: str, node: str, resource: str, status: dict[str, Any], cib: Element) -> str:
    return "; ".join(map(" ".join, plan_operation(action, node, resource, status, cib).commands))


def add_location(cib: Element, name: str, node: str, score: str = "INFINITY") -> Element:
    section = cib.find("configuration/constraints")
    assert section is not None
    SubElement(section, "rsc_location", {"id": name, "rsc": "web", "node": node, "score": score})
    return cib


def test_standby_and_back(status: dict[str, Any], cib: Element) -> None:
    assert plan_command("standby", "node1", "", status, cib) == "crm_attribute --node node1 --name standby --update on"
    assert plan_command("unstandby", "node1", "", status, cib) == ""
    status["nodes"]["node1"]["standby"] = True
    assert plan_command("standby", "node1", "", status, cib) == ""
    assert plan_command("unstandby", "node1", "", status, cib) == "crm_attribute --node node1 --name standby --delete"


def test_maintenance_of_the_cluster_and_of_one_node(status: dict[str, Any], cib: Element) -> None:
    base_command = "crm_attribute --type crm_config --name maintenance-mode"
    assert plan_command("maintenance", "", "", status, cib) == f"{base_command} --update true"
    assert plan_command("unmaintenance", "", "", status, cib) == ""
    status["maintenance_mode"] = True
    assert plan_command("unmaintenance", "", "", status, cib) == f"{base_command} --delete"
    assert (
        plan_command("maintenance", "node1", "", status, cib)
        == "crm_attribute --node node1 --name maintenance --update true"
    )


@pytest.mark.parametrize(
    ("value", "is_on"), [("true", True), ("on", True), ("yes", True), ("1", True), ("false", False)]
)
def test_maintenance_of_a_node_is_seen_in_any_spelling(
    status: dict[str, Any], cib: Element, value: str, is_on: bool
) -> None:
    node = cib.find("configuration/nodes/node[@uname='node1']")
    assert node is not None
    pairs = SubElement(node, "instance_attributes", {"id": "x"})
    SubElement(pairs, "nvpair", {"id": "y", "name": "maintenance", "value": value})
    assert (plan_command("maintenance", "node1", "", status, cib) == "") == is_on
    assert (plan_command("unmaintenance", "node1", "", status, cib) == "") != is_on


def test_a_maintenance_of_an_interrupted_run_becomes_the_operators(status: dict[str, Any], cib: Element) -> None:
    status["maintenance_mode"] = True
    assert plan_command("maintenance", "", "", status, cib) == ""
    section = cib.find("configuration/crm_config/cluster_property_set")
    assert section is not None
    SubElement(section, "nvpair", {"id": RUN_MAINTENANCE_ID, "name": "maintenance-mode", "value": "true"})
    operation = plan_operation("maintenance", "", "", status, cib)
    base_command = "crm_attribute --type crm_config --name maintenance-mode"
    # The operator's setting is added before the run's is deleted, so maintenance mode never ends.
    assert (
        " ".join(operation.commands[0]) == f"{base_command} --id=cib-bootstrap-options-maintenance-mode --update true"
    )
    assert [" ".join(argv) for argv in operation.commands[1:]] == [f"{base_command} --id={RUN_MAINTENANCE_ID} --delete"]
    assert operation.format_diff()["before"] != operation.format_diff()["after"]
    assert plan_command("unmaintenance", "", "", status, cib) == f"{base_command} --delete"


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
    arguments: tuple[str, str, str], before: str, after: str, status: dict[str, Any], cib: Element
) -> None:
    status["failures"] = [{"resource": "vip", "action": "monitor", "node": "node1", "status": "not running"}]
    if arguments[0] == "clear":
        add_location(cib, "cli-ban-web", "node1", "-INFINITY")
    operation = plan_operation(*arguments, status, cib)
    assert operation.format_diff() == {"before": before, "after": after}


def test_the_end_of_a_standby_has_a_diff(status: dict[str, Any], cib: Element) -> None:
    status["nodes"]["node1"]["standby"] = True
    operation = plan_operation("unstandby", "node1", "", status, cib)
    assert operation.format_diff() == {"before": "standby of node node1: on\n", "after": "standby of node node1: off\n"}
    assert plan_operation("standby", "node1", "", status, cib).format_diff() == {"before": "", "after": ""}


def test_a_group_moves_as_a_whole(status: dict[str, Any], cib: Element) -> None:
    current_node = status["resources"]["web-vip"]["nodes"][0]
    other_node = {"node1": "node2", "node2": "node1"}[current_node]
    base_command = "cibadmin --scope=constraints --modify --allow-create --xml-text"
    expected = f'{base_command} <rsc_location id="steadfast-move-web" rsc="web" node="{other_node}" score="INFINITY" />'
    assert plan_command("move", other_node, "web-vip", status, cib) == expected
    assert plan_command("move", other_node, "web", status, cib) == expected
    assert plan_command("move", current_node, "web", status, cib) == ""
    ban_command = (
        f'{base_command} <rsc_location id="steadfast-move-web" rsc="web" node="{current_node}" score="-INFINITY" />'
    )
    assert plan_command("move", "", "web", status, cib) == ban_command


DELETE = "cibadmin --delete-all --force --xpath /cib/configuration/constraints/rsc_location"


def test_a_move_is_cleared_only_where_there_is_one(status: dict[str, Any], cib: Element) -> None:
    assert plan_command("clear", "", "web-vip", status, cib) == ""
    add_location(cib, "cli-prefer-web", "node2")
    assert plan_command("clear", "", "web-vip", status, cib) == f"{DELETE}[@id='cli-prefer-web']"
    add_location(cib, "steadfast-move-web", "node2")
    assert (
        plan_command("clear", "", "web-vip", status, cib)
        == f"{DELETE}[@id='cli-prefer-web' or @id='steadfast-move-web']"
    )


def test_the_end_of_a_move_removes_only_the_constraint_of_the_role(cib: Element) -> None:
    add_location(cib, "cli-prefer-web", "node2")
    assert moves.plan_move_end("web", cib) == Operation()
    add_location(cib, "steadfast-move-web", "node2")
    assert " ".join(moves.plan_move_end("web-vip", cib).commands[0]) == f"{DELETE}[@id='steadfast-move-web']"
    assert moves.plan_move_end("vip", cib) == Operation()
    simulated_cibs = []
    cli = SimpleNamespace(query_cib=lambda: cib, simulate=lambda next_cib: simulated_cibs.append(next_cib) or [])
    assert not moves.would_move_back(cli, "web-vip")
    assert [constraint.get("id") for constraint in moves.find_move_constraints(simulated_cibs[0], "web")] == [
        "cli-prefer-web"
    ]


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
def test_a_manual_constraint_that_blocks_a_move_is_named(
    move: tuple[str, str, str], is_refused: bool, status: dict[str, Any], cib: Element
) -> None:
    name, where, score = move
    current_node = status["resources"]["web-vip"]["nodes"][0]
    nodes = {"here": current_node, "there": {"node1": "node2", "node2": "node1"}[current_node]}
    add_location(cib, name, nodes[where], score)
    if is_refused:
        with pytest.raises(
            ValidationError, match=f"in the way .constraint {name}:.*pacemaker_clear -e ha_resource=web"
        ):
            plan_command("move", nodes["there"], "web", status, cib)
    else:
        assert plan_command("move", nodes["there"], "web", status, cib)


def test_cleanup_only_where_something_failed(status: dict[str, Any], cib: Element) -> None:
    assert plan_command("cleanup", "", "", status, cib) == ""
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
    arguments: tuple[str, str, str], message: str, status: dict[str, Any], cib: Element
) -> None:
    with pytest.raises(ValidationError, match=message):
        plan_operation(*arguments, status, cib)


def test_nothing_moves_to_an_unavailable_node(status: dict[str, Any], cib: Element) -> None:
    current_node = status["resources"]["vip"]["nodes"][0]
    other_node = {"node1": "node2", "node2": "node1"}[current_node]
    status["nodes"][other_node]["standby"] = True
    with pytest.raises(ValidationError, match=f"node: {other_node} is in standby"):
        plan_operation("move", other_node, "vip", status, cib)
