# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The example inventories and fence devices are valid for the recorded metadata of their agents."""

from __future__ import annotations

import copy
from collections.abc import Collection
from pathlib import Path
from typing import Any

import pytest
import yaml
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.config.cib import agents, elements
from module_utils.systems.pacemaker.config.cib.compose import DesiredCib
from module_utils.systems.pacemaker.config.cib.existing import (
    ExistingObjects,
)
from module_utils.systems.pacemaker.config.cib.types import CONFIGURATION_KEYS
from pacemaker_variables import compose_variables, make_run

ROOT = Path(__file__).resolve().parents[3]
RECORDED = ROOT / "tests" / "unit" / "systems" / "pacemaker" / "recorded" / "metadata"
#: as the agents of Debian 12 print it
METADATA = {
    name: agents.parse_metadata(name, (RECORDED / f"{name.split(':')[-1]}.xml").read_text(encoding="utf-8"))
    for name in (
        "ocf:heartbeat:Filesystem",
        "ocf:heartbeat:IPaddr2",
        "ocf:heartbeat:iSCSILogicalUnit",
        "ocf:heartbeat:iSCSITarget",
        "ocf:heartbeat:portblock",
        "stonith:fence_apc_snmp",
        "stonith:fence_idrac",
        "stonith:fence_ilo5",
        "stonith:fence_ipmilan",
        "stonith:fence_sbd",
        "stonith:fence_virsh",
        "stonith:fence_watchdog",
    )
}
INVENTORIES = sorted(path.parents[1] for path in ROOT.glob("inventories/pacemaker_*/group_vars/pacemaker.yml"))
FENCING = sorted((ROOT / "examples" / "pacemaker_fencing").glob("*.yml"))


def load_variables(path: Path) -> dict[str, Any]:
    return {key.removeprefix("pacemaker_"): value for key, value in yaml.safe_load(path.read_text()).items()}


def compose(variables: dict[str, Any], members: Collection[str]) -> DesiredCib:
    """Return the desired CIB for these members. Each of them needs a fence device."""
    configuration = {key: value for key, value in variables.items() if key in CONFIGURATION_KEYS}
    existing = ExistingObjects().with_members(members)
    return compose_variables(configuration, variables.get("secrets", {}), METADATA, existing)


def list_members(directory: Path) -> list[str]:
    groups = yaml.safe_load((directory / "hosts.yml").read_text(encoding="utf-8"))
    members: list[str] = []
    for name, group in groups.items():
        children = group.get("children") or {}
        for key, inner in ((name, group), *children.items()):
            members += list((inner or {}).get("hosts") or ()) if key == "pacemaker" else []
    return members


def list_agents(desired: DesiredCib) -> set[str]:
    names = (elements.read_agent_name(primitive) for top in desired.resources for primitive in top.iter("primitive"))
    return {name for name in names if not name.startswith("systemd:")}


@pytest.mark.parametrize("directory", INVENTORIES, ids=lambda directory: directory.name)
def test_an_example_inventory_gives_a_valid_cib(directory: Path) -> None:
    variables = load_variables(directory / "group_vars" / "pacemaker.yml")
    members = list_members(directory)
    desired = compose(variables, members)
    assert any(resource.get("class") == "stonith" for resource in desired.resources)
    assert [resource.get("id") for resource in desired.resources if resource.tag == "group"]
    # an agent without metadata would pass unchecked
    assert list_agents(desired) <= METADATA.keys()
    with pytest.raises(ValidationError, match="fences another"):
        compose(variables, [*members, "another"])


@pytest.mark.parametrize("file", [file for file in FENCING if "sbd" in file.stem], ids=lambda file: file.stem)
def test_the_role_adds_a_valid_fence_device_for_sbd(file: Path) -> None:
    variables = {name: value for name, value in load_variables(file).items() if name.startswith("sbd_")}
    configuration = make_run(3, **variables).check().nodes["node1"].config["configuration"]
    (agent,) = list_agents(compose(configuration, ["node1", "node2", "node3"]))
    assert agent in METADATA


@pytest.mark.parametrize("file", [file for file in FENCING if "sbd" not in file.stem], ids=lambda file: file.stem)
def test_every_node_is_fenced_by_devices_that_know_their_parameters(file: Path) -> None:
    variables = load_variables(file)
    assert list_agents(compose(variables, ["web1", "web2", "web3"])) <= METADATA.keys()
    fenced = [node for device in variables["fence_devices"] for node in device.get("nodes") or device["ports"]]
    assert sorted(fenced) == ["web1", "web2", "web3"]
    # a parameter that the agent does not know is refused here as on a node
    misspelt_variables = copy.deepcopy(variables)
    misspelt_variables["fence_devices"][0].setdefault("parameters", {})["adress"] = "203.0.113.1"
    with pytest.raises(ValidationError, match="adress"):
        compose(misspelt_variables, ["web1", "web2", "web3"])


def test_each_kind_of_device_has_an_example() -> None:
    assert [file.stem for file in FENCING] == [
        "ilo_drac", "ipmi", "libvirt", "power_switch", "sbd_disk", "sbd_watchdog",
    ]  # fmt: skip
    assert len(INVENTORIES) == 4
