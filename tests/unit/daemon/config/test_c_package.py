# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the check says about resources and clients of the C package."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from module_utils.daemon.config.live import check_directory
from module_utils.daemon.config.this_machine import ThisMachine
from module_utils.daemon.host.process.loading import load_node_config

Write = Callable[..., str]


def test_a_resource_needs_its_agent_and_its_arguments(directory: Write, machine: Any) -> None:
    path = directory(haresources="node1 Filesystem::/dev/drbd0\n")
    (error,) = check_directory(path, "node1", live=True, machine=machine).errors()
    assert "install the package resource-agents" in error.message
    machine.executables = ("/usr/lib/ocf/resource.d/heartbeat/Filesystem",)
    (error,) = check_directory(path, "node1", live=True, machine=machine).errors()
    assert "write Filesystem::DEVICE::DIRECTORY[::FSTYPE][::OPTIONS]" in error.message
    machine.executables += (f"{path}/resource.d/Filesystem",)  # the operator's own script goes first
    assert check_directory(path, "node1", live=True, machine=machine).errors() == ()


@pytest.mark.parametrize("live", [True, False])
@pytest.mark.parametrize(("name", "advice"), [("dopd", "add a fence device"), ("own", "hbctl status --json")])
def test_a_client_is_refused_but_the_daemon_starts(
    directory: Write, tmp_path: Path, name: str, advice: str, live: bool
) -> None:
    (tmp_path / "own").write_bytes(b"\x7fELF\0libhbclient.so.1\0")  # and dopd went with its package
    path = directory(f"node node1 node2\nbcast lo\nauto_failback on\nrespawn root {tmp_path}/{name}\n", haresources="")
    (error,) = check_directory(path, "node1", live=live, machine=ThisMachine(path)).errors()
    assert (error.line, advice in error.message) == (4, True)
    started = load_node_config(path, "node1").result
    assert started.configuration is not None
    assert error.message in [warning.message for warning in started.warnings()]


@pytest.mark.parametrize("line", ["crm on", "crm respawn", "pacemaker true"])
def test_crm_on_is_refused_where_pacemaker_has_the_resources(directory: Write, machine: Any, line: str) -> None:
    def check_errors(ha_cf: str, haresources: str = "node1 IPaddr::192.0.2.9/24/eth0\n") -> str:
        path = directory(f"node node1 node2\nbcast eth0\n{ha_cf}\n", haresources=haresources)
        result = check_directory(path, "node1", live=True, machine=machine)
        assert any("does not start Pacemaker" in diagnostic.message for diagnostic in result.warnings()) is (
            ha_cf == line
        )
        return " ".join(diagnostic.message for diagnostic in result.errors())

    assert check_errors(line) == ""
    assert "haresources has no group" in check_errors(line, "")
    machine.exists = lambda path: path.endswith("/cib.xml")
    assert "cib.xml exists" in check_errors(line)
    assert check_errors("crm off") == ""
