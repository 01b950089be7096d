# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Pacemaker's own programs check our CIBs and patches, on files and without a cluster."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any
from xml.etree.ElementTree import Element, fromstring

import pytest
from module_utils.systems.pacemaker.config.cib import describe, elements
from module_utils.systems.pacemaker.read.cli import Cli

pytestmark = pytest.mark.usefixtures("pacemaker_programs")


@pytest.fixture
def cib_file(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> Path:
    """Let Pacemaker's programs work on a file as if it were the cluster's CIB."""
    path = tmp_path / "cib.xml"
    monkeypatch.setenv("CIB_file", str(path))
    return path


def test_the_full_configuration_fits_the_schema(
    full_configuration: dict[str, Any], new_cib: Element, builder: Any, programs: Cli
) -> None:
    assert programs.verify_cib(builder.merge(full_configuration, new_cib).cib) == []


def test_a_schema_error_names_the_element(new_cib: Element, programs: Cli) -> None:
    resources = new_cib.find("configuration/resources")
    assert resources is not None
    resources.append(fromstring('<primitive id="x" class="ocf" provider="heartbeat"/>'))
    errors = programs.verify_cib(new_cib)
    assert errors[0] == "CIB did not pass schema validation"
    assert any("primitive" in line for line in errors)


@pytest.mark.skipif(os.geteuid() != 0, reason="Pacemaker wants to own the file")
def test_a_changed_default_gives_a_valid_patch(
    full_configuration: dict[str, Any], new_cib: Element, builder: Any, programs: Cli, cib_file: Path
) -> None:
    cib_file.write_text(elements.to_text(new_cib), encoding="utf-8")
    for delay in ("217ms", "412ms"):
        full_configuration["default_properties"] = {"transition-delay": delay}
        root = builder.merge(full_configuration, programs.query_cib()).cib
        assert programs.verify_cib(root) == []
        assert programs.apply_patch(programs.make_patch(programs.query_cib(), root))
        pairs = programs.query_cib().findall("configuration/crm_config//nvpair[@name='transition-delay']")
        assert [pair.get("value") for pair in pairs] == [delay]


@pytest.mark.skipif(os.geteuid() != 0, reason="Pacemaker wants to own the file")
def test_a_patch_gives_the_desired_cib_and_applies_only_once(
    full_configuration: dict[str, Any], new_cib: Element, builder: Any, programs: Cli, cib_file: Path
) -> None:
    cib_file.write_text(elements.to_text(new_cib), encoding="utf-8")
    merged = builder.merge(full_configuration, programs.query_cib())
    patch = programs.make_patch(programs.query_cib(), merged.cib)
    assert programs.apply_patch(patch)
    live = programs.query_cib()
    assert describe.describe_objects(live) == describe.describe_objects(merged.cib)
    assert builder.merge(full_configuration, live, "refuse_on_drift").changes == ()
    # the CIB has a newer version now
    assert not programs.apply_patch(patch)
    assert describe.describe_objects(programs.query_cib()) == describe.describe_objects(live)


@pytest.mark.skipif(os.geteuid() != 0, reason="Pacemaker wants to own the file")
def test_a_small_change_is_a_small_patch(
    full_configuration: dict[str, Any], new_cib: Element, builder: Any, programs: Cli, cib_file: Path
) -> None:
    live = builder.merge(full_configuration, new_cib).cib
    cib_file.write_text(elements.to_text(live), encoding="utf-8")
    full_configuration["web_servers"][0]["address"] = "192.0.2.101/24"
    patch = fromstring(programs.make_patch(live, builder.merge(full_configuration, live).cib))
    paths = [str(change.get("path")) for change in patch.findall("change")]
    assert len(paths) == 2  # the version, and the address
    assert paths[1].endswith("nvpair[@id='web-vip-instance_attributes-ip']")


def test_a_simulation_predicts_the_moves(programs: Cli) -> None:
    running_cib = fromstring((Path(__file__).parents[1] / "recorded" / "running.xml").read_text(encoding="utf-8"))
    assert programs.simulate(running_cib) == []
    standby = fromstring(
        '<instance_attributes id="n1"><nvpair id="n1-s" name="standby" value="on"/></instance_attributes>'
    )
    node = running_cib.find("configuration/nodes/node[@uname='node1']")
    assert node is not None
    node.append(standby)
    messages = [move["message"] for move in programs.simulate(running_cib)]
    assert "vip would move from node1 to node2" in messages


def test_running_instances_of_a_removed_clone_are_no_error(
    full_configuration: dict[str, Any], new_cib: Element, builder: Any, programs: Cli
) -> None:
    root = builder.merge(full_configuration, new_cib).cib
    status = root.find("status")
    assert status is not None
    for number, node in enumerate(("node1", "node2", "node3"), 1):
        status.append(
            fromstring(
                f'<node_state id="{number}" uname="{node}" in_ccm="true" crmd="online" join="member" expected="member">'
                f'<lrm id="{number}"><lrm_resources>'
                '<lrm_resource id="left" type="Dummy" class="ocf" provider="pacemaker">'
                '<lrm_rsc_op id="left_last_0" operation="start" operation_key="left_start_0" rc-code="0" op-status="0"'
                ' call-id="9" interval="0" crm-debug-origin="x" crm_feature_set="3.16.2" transition-key="1:1:0:abc"'
                f' transition-magic="0:0;1:1:0:abc" on_node="{node}"/>'
                "</lrm_resource></lrm_resources></lrm></node_state>"
            )
        )
    assert programs.verify_cib(root) == []
