# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""In a pair with one link, a node without its cable lets its peer fence first."""

from __future__ import annotations

import os
import subprocess
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.config.cib import elements, fencing
from module_utils.systems.pacemaker.config.cib.elements import LINK_FENCE_DEVICE
from module_utils.systems.pacemaker.config.cib.existing import find_existing_objects, list_fencing_ids
from module_utils.systems.pacemaker.config.cib.fencing import find_unfenced_nodes
from module_utils.systems.pacemaker.config.cib.merge import Scope, merge_cib
from node_programs import read_agent
from pacemaker_simulator import Simulator
from pacemaker_variables import compose_variables

WEB = {"name": "web", "address": "10.0.0.100/24", "unit": "nginx"}
ONE_INTERFACE = {"eth0": [{"address": "10.0.0.1", "prefix": 24, "scope": "global"}]}
TWO_INTERFACES = {**ONE_INTERFACE, "eth1": [{"address": "10.9.0.1", "prefix": 24, "scope": "global"}]}


def make_boards(network: str = "10.9.0") -> list[dict[str, Any]]:
    return [
        {"name": f"board{n}", "agent": "fence_ipmilan", "nodes": [f"db{n}"], "parameters": {"ip": f"{network}.1{n}"}}
        for n in (1, 2)
    ]


def build_cib(
    live: Element | None = None, interfaces: Any = TWO_INTERFACES, links: int = 1, **variables: Any
) -> Element:
    live = elements.make_empty_cib() if live is None else live
    cluster = Simulator(2)
    cluster.variables.update({"fence_devices": make_boards(), "web_servers": [WEB], **variables})
    for machine in cluster.machines:
        machine.addresses = machine.addresses[:links]
    read_state = cluster.read_state

    def read_with_interfaces(machine: Any) -> dict[str, Any]:
        state = read_state(machine)
        state["cib"]["fencing_ids"] = list_fencing_ids(live)
        return {**state, "interfaces": interfaces} if machine.name == "db1" else state

    cluster.read_state = read_with_interfaces  # type: ignore[method-assign]
    configuration = cluster.check().nodes["db1"].config["configuration"]
    desired = compose_variables(configuration, {}, {}, find_existing_objects(live).with_members(["db1", "db2"]))
    return merge_cib(live, desired, Scope.ADDITIVE).cib


def list_levels(cib: Element) -> list[tuple[str, str]]:
    return [(level.get("target", ""), level.get("devices", "")) for level in cib.iter("fencing-level")]


def test_each_level_begins_with_the_device_and_the_real_one_keeps_its_delay() -> None:
    cib = build_cib(build_cib())
    assert list_levels(cib) == [("db1", f"{LINK_FENCE_DEVICE},board1"), ("db2", f"{LINK_FENCE_DEVICE},board2")]
    devices = cib.findall(".//primitive[@class='stonith']")
    assert [elements.get_id(device) for device in devices if fencing.read_delay_ms(device, "db1")] == ["board1"]


@pytest.mark.parametrize(
    "change",
    [
        {"links": 2},
        {"interfaces": ONE_INTERFACE},
        {"fence_devices": make_boards("10.0.0")},
        {"link_monitor_enabled": False},
        {"fence_levels": [{"node": "db1", "level": 1, "devices": ["board1"]}]},
    ],
)
def test_the_link_device_is_removed_with_its_levels_where_it_does_not_help(change: dict[str, Any]) -> None:
    cib = build_cib(build_cib(), **change)
    assert LINK_FENCE_DEVICE not in elements.to_text(cib)


def test_the_link_device_does_not_count_as_the_fence_device_of_a_node() -> None:
    with pytest.raises(ValidationError, match="fences db2"):
        build_cib(fence_devices=make_boards()[:1])


@pytest.mark.parametrize(
    ("action", "devices", "flags", "expected"),
    [
        ("off", ",board2", "LOWER_UP", (0, 0)),
        ("off", ",board2", "NO-CARRIER", (0, 45)),
        ("on", ",board2", "NO-CARRIER", (0, 0)),
        ("off", "", "LOWER_UP", (1, 0)),
        ("off", None, "LOWER_UP", (1, 0)),
        ("reboot", ",board2", "LOWER_UP", (1, 0)),
    ],
)
def test_the_agent_waits_without_a_carrier_and_never_succeeds_alone(
    action: str, devices: str | None, flags: str, expected: tuple[int, int], tmp_path: Path
) -> None:
    script = read_agent("fence-link").replace("/run/", f"{tmp_path}/")
    level = "" if devices is None else f'<fencing-level target="db2" devices="{LINK_FENCE_DEVICE}{devices}"/>'
    programs = {"cibadmin": f"echo '{level}'", "ip": f"echo {flags}", "sleep": "echo slept"}
    for name, text in {**{name: f"#!/bin/sh\n{text}\n" for name, text in programs.items()}, "agent": script}.items():
        (tmp_path / name).write_text(text, encoding="utf-8")
        (tmp_path / name).chmod(0o755)
    (tmp_path / "steadfast-ocf-steadfast-link-eth0").write_text("eth0\n", encoding="utf-8")
    result = subprocess.run(
        [tmp_path / "agent"],
        input=f"nodename=db2\naction={action}\n",
        env={"PATH": f"{tmp_path}:{os.defpath}"},
        capture_output=True,
        text=True,
        check=False,
    )
    assert (result.returncode, result.stdout.count("slept")) == expected


def test_a_disabled_device_blocks_the_fencing_of_both_nodes() -> None:
    cib = build_cib()
    device = cib.find(f".//primitive[@id='{LINK_FENCE_DEVICE}']")
    assert device is not None
    elements.append_children(device, elements.make_set("meta_attributes", "off", {"target-role": "Stopped"}))
    targets = find_existing_objects(cib).fence_devices
    assert find_unfenced_nodes(["db1", "db2"], targets, cib.iter("fencing-level")) == ["db1", "db2"]


@pytest.mark.parametrize(("scope", "is_added"), [("additive", False), ("full", True)])
def test_a_device_that_is_not_declared_counts_only_if_it_stays(scope: str, is_added: bool) -> None:
    live = build_cib(links=2, fence_devices=[{"name": "by-hand", "agent": "fence_ipmilan"}])
    assert bool(list_levels(build_cib(live, scope=scope))) == is_added
