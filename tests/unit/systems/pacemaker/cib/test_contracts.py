# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What we write and read agrees with the source of Pacemaker and of the fence agents."""

from __future__ import annotations

from typing import Any
from xml.etree.ElementTree import Element, SubElement

import pytest
from module_utils.pipeline.errors import ValidationError
from module_utils.systems.pacemaker.config.cib.existing import find_existing_objects, read_properties
from module_utils.systems.pacemaker.config.cib.export import Export
from module_utils.systems.pacemaker.config.cib.fencing import find_unfenced_nodes
from module_utils.systems.pacemaker.config.cib.setup import Setup

POWER = {"name": "power", "agent": "fence_ipmilan", "parameters": {"ip": "192.0.2.10"}}
FENCED = {"fence_devices": [POWER]}


def put(cib: Element, properties: dict[str, str]) -> Element:
    for name, value in properties.items():
        SubElement(cib.find("configuration/crm_config/*"), "nvpair", id=f"hand-{name}", name=name, value=value)
    return cib


def list_pairs(cib: Element) -> dict[str, str]:
    return {pair.attrib["name"]: pair.attrib["value"] for pair in cib.findall("configuration/crm_config/*/nvpair")}


@pytest.mark.parametrize("scope", ["additive", "full"])
def test_a_run_switches_fencing_on_under_both_names(scope: str, new_cib: Element, builder: Any) -> None:
    live = put(new_cib, {"dc-version": "3.0.2-abc", "fencing-enabled": "false", "fencing-action": "reboot"})
    variables = {**FENCED, "properties": {"stonith-action": "off"}}
    merged = builder.merge(variables, live, scope, secrets={}).cib
    assert not Setup(merged, {}).is_disabled("stonith-enabled")
    assert list_pairs(merged).get("fencing-action", "off") == "off"
    assert builder.merge(variables, merged, scope, secrets={}).changes == ()


def test_a_new_name_also_works_with_an_older_pacemaker(new_cib: Element, builder: Any) -> None:
    merged = builder.merge({**FENCED, "properties": {"fencing-watchdog-timeout": "20s"}}, new_cib, secrets={}).cib
    assert list_pairs(merged)["stonith-watchdog-timeout"] == "20s"
    with pytest.raises(ValidationError, match="are the same option"):
        builder.merge({**FENCED, "properties": {"fencing-action": "off", "stonith-action": "reboot"}}, new_cib)


@pytest.mark.parametrize(("version", "is_new"), [("2.1.5-a3f4", False), ("3.0.1-1", False), ("3.0.2-1", True)])
def test_the_version_decides_which_name_counts(version: str, is_new: bool, new_cib: Element) -> None:
    switches = {"stonith-enabled": "true", "fencing-enabled": "false"}
    timeouts = {"stonith-watchdog-timeout": "10", "fencing-watchdog-timeout": "0"}
    cib = put(new_cib, {"dc-version": version, **switches, **timeouts})
    assert Setup(cib, {}).is_disabled("stonith-enabled") == is_new
    assert find_existing_objects(cib).watchdog != is_new
    configuration = Export(cib).configuration
    assert bool(configuration.get("without_fencing")) == is_new
    assert configuration["properties"].items() <= read_properties(cib).items()
    assert len(configuration["properties"]) == 1


@pytest.mark.parametrize(
    ("device", "message"),
    [
        ({"parameters": {"ip": "192.0.2.10", "delay": "10s"}}, "seconds without a unit"),
        ({"parameters": {"ip": "192.0.2.10", "lanplus": "y"}}, "ignores 'y'"),
        ({"ports": {"node1": "web 1", "node2": "2"}}, "ends a plug at a blank"),
    ],
)
def test_a_value_that_the_fence_agent_would_not_get_is_refused(
    device: dict[str, Any], message: str, new_cib: Element, builder: Any
) -> None:
    with pytest.raises(ValidationError, match=message):
        builder.merge({"fence_devices": [{**POWER, **device}]}, new_cib, secrets={})


def test_a_level_with_a_pattern_limits_the_devices_of_a_node() -> None:
    levels = [Element("fencing-level", {"target-pattern": "^db", "devices": "first"})]
    devices = {"first": {"db1"}, "second": None}
    assert find_unfenced_nodes(["db1", "db2", "web1"], devices, levels) == ["db2"]
