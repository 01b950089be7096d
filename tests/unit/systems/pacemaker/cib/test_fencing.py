# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The nodes that fence devices cover. A member without a device is refused, and reported by a running cluster."""

from __future__ import annotations

from typing import Any, Optional
from xml.etree.ElementTree import Element, fromstring

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.config.cib import elements, fencing
from module_utils.systems.pacemaker.config.cib.compose import WITHOUT_FENCING, DesiredCib
from module_utils.systems.pacemaker.config.cib.existing import (
    ExistingObjects,
    find_unfenced_members,
)
from pacemaker_variables import compose_variables


def make_device(target_role: str = "", **parameters: str) -> Element:
    """Return the CIB element of a fence device."""
    element = elements.make_element("primitive", id="power", type="fence_x")
    element.set("class", "stonith")
    return elements.append_children(
        element,
        elements.make_set("instance_attributes", "power", parameters),
        elements.make_set("meta_attributes", "power", {"target-role": target_role} if target_role else {}),
    )


@pytest.mark.parametrize(
    ("device", "nodes"),
    [
        (make_device(), None),
        (make_device(pcmk_host_list="node1 node2"), {"node1", "node2"}),
        (make_device(pcmk_host_list="node1,Node2; node3"), {"node1", "node2", "node3"}),
        (make_device(pcmk_host_map="node1:1,2;node2=7 node3:a\\;b"), {"node1", "node2", "node3"}),
        (make_device(pcmk_host_list="node1", pcmk_host_map="node2:7"), {"node1", "node2"}),
        (make_device(pcmk_host_list=""), set()),
        (make_device(pcmk_host_check="static-list"), set()),
        (make_device(pcmk_host_check="dynamic-list", pcmk_host_map="node1:1"), None),
        (make_device(pcmk_host_check="none"), None),
        (make_device(target_role="Stopped"), set()),
        (make_device(target_role="Started"), None),
    ],
)
def test_the_targets_of_a_device(device: Element, nodes: Optional[set[str]]) -> None:
    assert fencing.read_targets(device) == nodes


def make_level(node: str, *devices: str) -> Element:
    return elements.make_element("fencing-level", target=node, devices=",".join(devices))


@pytest.mark.parametrize(
    ("devices", "levels", "nodes"),
    [
        ({"a": {"node1"}, "b": {"node2"}}, [], []),
        ({"a": {"node1"}}, [], ["Node2"]),
        ({"a": None}, [], []),
        ({}, [], ["node1", "Node2"]),
        # One working level is enough. If no level works, devices outside the levels are not used.
        (
            {"a": {"node1"}, "b": None},
            [make_level("node1", "a"), make_level("node2", "a"), make_level("node2", "b")],
            [],
        ),
        ({"a": {"node1"}, "b": None}, [make_level("node2", "a")], ["Node2"]),
        ({"a": {"node1"}, "b": None}, [make_level("node2", "b", "a")], ["Node2"]),
        ({"a": {"node1"}, "b": None}, [make_level("node1", "gone")], ["node1"]),
    ],
)
def test_nodes_without_a_fence_device(devices: Any, levels: list[Element], nodes: list[str]) -> None:
    assert fencing.find_unfenced_nodes(["node1", "Node2"], devices, levels) == nodes


def test_nodes_that_reset_themselves_need_no_device_unless_it_is_limited() -> None:
    assert fencing.find_unfenced_nodes(["node1"], {"a": set()}, [], watchdog=True) == []
    assert fencing.find_unfenced_nodes(["node1"], {"watchdog": {"node2"}}, [], watchdog=True) == ["node1"]
    for value, expected in (("10s", True), ("-1", True), ("0", False), ("0s", False)):
        assert fencing.has_watchdog({"stonith-watchdog-timeout": value}) is expected


POWER = {"name": "power", "agent": "fence_x", "nodes": ["node1", "node2"]}
THREE_NODES = ["node1", "node2", "node3"]


def compose(configuration: dict[str, Any], members: list[str], **existing: Any) -> DesiredCib:
    return compose_variables(configuration, {}, {}, ExistingObjects(**existing).with_members(members))


def test_a_member_that_no_device_fences_is_refused() -> None:
    compose({"fence_devices": [POWER]}, THREE_NODES[:2])
    with pytest.raises(ValidationError, match=r"^pacemaker_fence_devices: none of power fences node3, "):
        compose({"fence_devices": [POWER]}, THREE_NODES)
    with pytest.raises(ValidationError, match="none of power fences node1, node2, "):
        compose({"fence_devices": [{**POWER, "meta": {"target-role": "Stopped"}}]}, THREE_NODES[:2])
    # node3 is covered by a second device, by one without a list of nodes, or by an undeclared one.
    compose({"fence_devices": [POWER, {**POWER, "name": "more", "nodes": ["node3"]}]}, THREE_NODES)
    compose({"fence_devices": [POWER, {"name": "any", "agent": "fence_x"}]}, THREE_NODES)
    compose({"fence_devices": [POWER]}, THREE_NODES, fence_devices={"by-hand": {"node3"}})
    with pytest.raises(ValidationError, match="fences node3"):
        compose({"fence_devices": [POWER], "absent": ["by-hand"]}, THREE_NODES, fence_devices={"by-hand": {"node3"}})
    # with consent to run without fencing
    compose({"fence_devices": [POWER], "without_fencing": WITHOUT_FENCING}, THREE_NODES)
    compose({"fence_devices": [POWER], "properties": {"stonith-watchdog-timeout": "10s"}}, THREE_NODES)


def test_a_node_that_leaves_needs_no_device_any_more() -> None:
    existing = {"nodes": THREE_NODES, "fence_devices": {}}
    compose({"fence_devices": [POWER]}, THREE_NODES[:2], **existing)
    # while the node is in the CIB, a device may still name it
    compose({"fence_devices": [{**POWER, "nodes": THREE_NODES}]}, THREE_NODES[:2], **existing)


def test_the_full_scope_counts_only_declared_devices() -> None:
    existing = ExistingObjects(fence_devices={"by-hand": None}).with_members(THREE_NODES).for_full_scope()
    with pytest.raises(ValidationError, match="none of power fences node3"):
        compose_variables({"fence_devices": [POWER]}, {}, {}, existing)


def test_a_running_cluster_reports_the_nodes_that_it_cannot_fence(live: Element) -> None:
    assert find_unfenced_members(live) == []
    nodes = live.find("configuration/nodes")
    assert nodes is not None
    nodes.append(fromstring('<node id="3" uname="node3"/>'))
    nodes.append(fromstring('<node id="far" uname="far" type="remote"/>'))
    assert find_unfenced_members(live) == ["node3"]
