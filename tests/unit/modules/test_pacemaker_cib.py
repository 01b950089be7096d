# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The modules pacemaker_cib, pacemaker_node and pacemaker_step, on files instead of a cluster."""

from __future__ import annotations

import os
from pathlib import Path
from typing import Any

import pytest
from module_run import run_module

CIB = """<cib admin_epoch="0" epoch="9" num_updates="0" validate-with="pacemaker-3.7"><configuration><crm_config/>
<nodes><node id="1" uname="node1"/></nodes><resources/><constraints/></configuration><status/></cib>"""
pytestmark = pytest.mark.usefixtures("pacemaker_programs")


def run_check_mode(directory: Path, configuration: dict[str, Any], **options: Any) -> dict[str, Any]:
    """Return the result of pacemaker_cib in check mode."""
    (directory / "cib.xml").write_text(CIB)
    unfenced = {"without_fencing": "I accept that data may be lost", **configuration}
    arguments = {"configuration": unfenced, "_ansible_check_mode": True, **options}
    return run_module(
        "pacemaker_cib", {**arguments, "_ansible_remote_tmp": str(directory)}, CIB_file=str(directory / "cib.xml")
    )


def test_a_missing_agent_is_refused_unless_needs_agents_is_false(tmp_path: Path) -> None:
    request = {"resources": [{"name": "one", "agent": "ocf:heartbeat:NotInstalled"}]}
    failure = run_check_mode(tmp_path, request)
    assert "this node does not have the agent ocf:heartbeat:NotInstalled" in failure["msg"]
    failure = run_check_mode(tmp_path, {"resources": [{"name": "one", "agent": "systemd:not-installed"}]})
    assert "this node does not have the unit not-installed" in failure["msg"]
    result = run_check_mode(tmp_path, request, needs_agents=False)
    assert result["checked_agents"] == []
    # the rest is still checked
    request["resources"][0]["meta"] = {"priority": [1]}
    assert "must be a single value" in run_check_mode(tmp_path, request, needs_agents=False)["msg"]


@pytest.mark.skipif(os.geteuid() != 0, reason="Pacemaker wants to own the file")
def test_a_node_that_will_join_can_have_attributes(tmp_path: Path) -> None:
    request = {"node_attributes": {"node2": {"site": "b"}}}
    assert "unknown node 'node2'" in run_check_mode(tmp_path, request)["msg"]
    assert run_check_mode(tmp_path, request, nodes=["node1", "node2"])["checked_agents"] == []


def test_a_secret_that_is_not_declared_stays_and_is_named(tmp_path: Path) -> None:
    device = (
        '<primitive id="power" class="stonith" type="fence_missing"><instance_attributes id="p">'
        '<nvpair id="p1" name="password" value="correct horse"/><nvpair id="p2" name="ip" value="192.0.2.1"/>'
        "</instance_attributes></primitive>"
    )
    (tmp_path / "cib.xml").write_text(CIB.replace("<resources/>", f"<resources>{device}</resources>"))
    declared = {"name": "power", "agent": "fence_missing", "parameters": {"ip": "192.0.2.2"}}
    arguments = {
        "configuration": {"fence_devices": [{**declared, "recommended_operations": False}]},
        "needs_agents": False,
        "_ansible_check_mode": True,
        "_ansible_diff": True,
        "_ansible_remote_tmp": str(tmp_path),
    }
    result = run_module("pacemaker_cib", arguments, CIB_file=str(tmp_path / "cib.xml"))
    assert result["kept_secrets"] == {"power": ["password"]}
    assert "changes resource power: parameters.ip from 192.0.2.1 to 192.0.2.2" in result["changes"]
    summary = result["diff"][1]["prepared"]
    assert "# keeps password of power: a secret stays unless pacemaker_secrets sets it" in summary
    assert "correct horse" not in str(result)


def test_a_standby_has_a_diff(tmp_path: Path) -> None:
    (tmp_path / "cib.xml").write_text(CIB)
    arguments = {
        "action": "standby",
        "node": "node1",
        "_ansible_check_mode": True,
        "_ansible_diff": True,
        "_ansible_remote_tmp": str(tmp_path),
    }
    result = run_module("pacemaker_node", arguments, CIB_file=str(tmp_path / "cib.xml"))
    assert result["changed"]
    assert result["diff"] == {"before": "standby of node node1: off\n", "after": "standby of node node1: on\n"}
    del arguments["_ansible_diff"]
    assert "diff" not in run_module("pacemaker_node", arguments, CIB_file=str(tmp_path / "cib.xml"))


@pytest.mark.parametrize("step", ["write", "stop", "reset"])
def test_a_step_without_check_mode_is_skipped(step: str, tmp_path: Path) -> None:
    config = tmp_path / "corosync.conf"
    config.write_text("old")
    layout = {
        **dict.fromkeys(("config_dir", "cib_dir", "pcsd_dir"), str(tmp_path)),
        "services": dict.fromkeys(("corosync", "qdevice", "pacemaker", "pcsd"), "steadfast-missing.service"),
    }
    arguments = {"step": step, "content": "totem {\n}\n", "authkey": "a2V5", "layout": layout}
    assert run_module("pacemaker_step", {**arguments, "_ansible_check_mode": True}).get("skipped")
    assert list(tmp_path.iterdir()) == [config]
    assert config.read_text() == "old"
