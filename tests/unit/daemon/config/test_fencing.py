# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fence devices in ha.cf and in files of their own. No finding, text or digest may hold a parameter."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path
from typing import Any

import pytest
from module_utils.daemon.config.fingerprint import hash_configuration
from module_utils.daemon.config.live import check_live
from module_utils.daemon.config.load import LoadResult, load_directory
from module_utils.daemon.config.model import FenceDevice

Write = Callable[..., str]
BASE = "node node1 node2 node3\nbcast eth0\nauto_failback on\n"


def load(directory: Write, lines: str, node: str = "node1") -> LoadResult:
    return load_directory(directory(BASE + lines), node)


def list_messages(result: LoadResult) -> list[str]:
    return [item.message for item in result.diagnostics]


def test_both_forms_and_both_kinds(directory: Write, tmp_path: Path) -> None:
    bmc = tmp_path / "bmc"
    glue = tmp_path / "glue"
    bmc.write_text("# the board of node2\nip=10.0.0.5\n\npassword=a b\nhostlist=node2\n")
    glue.write_text("# hostlist\nnode3 secret\nnothing\n")
    for path in (bmc, glue):
        path.chmod(0o600)
    result = load(
        directory,
        f"stonith fence_ipmilan {bmc}\nstonith apcmaster {glue}\nstonith_host * fence_x plug=1 a=b\n"
        "stonith_host Node2 baytech 10.0.0.3  mylogin pass\n",
    )
    assert result.diagnostics == ()
    assert result.configuration is not None
    assert result.configuration.settings.fences == (
        FenceDevice("fence_ipmilan", "*", str(bmc), ("ip=10.0.0.5", "password=a b", "hostlist=node2")),
        FenceDevice("apcmaster", "*", str(glue), ("node3 secret",)),
        FenceDevice("fence_x", "*", "", ("plug=1", "a=b")),
        FenceDevice("baytech", "node2", "", ("10.0.0.3  mylogin pass",)),
    )
    assert len(result.configuration.settings.list_usable_fences("node1")) == 3
    assert "mylogin" not in repr(result.configuration)


def test_parameters_are_in_no_text_that_scripts_get_and_in_no_digest(directory: Write) -> None:
    first, second = (
        load(directory, f"stonith_host * null {word}\n").configuration for word in ("one-secret", "another")
    )
    assert first is not None
    assert second is not None
    assert first != second  # so that a reload takes it
    assert hash_configuration(first) == hash_configuration(second)
    assert "one-secret" not in str(first.settings.parameters)


@pytest.mark.parametrize(
    ("line", "expected"),
    [
        ("stonith baytech", "needs a type and the path"),
        ("stonith baytech conf", "needs a type and the path"),
        ("stonith_host *", "needs a node (or *), a type"),
        ("stonith_host * fence_x s3cret", "name=value"),
        ("stonith fence_x /no/such/file", "/no/such/file cannot be read"),
        ("stonith_host node2 null", "node1 has no device that fences 'node2' and 'node3'"),
        ("stonith_host * fence_x hostlist=node2 a=s3cret", "node1 has no device that fences 'node3'"),
    ],
)
def test_errors(directory: Write, line: str, expected: str) -> None:
    result = load(directory, line + "\n")
    assert result.configuration is None
    assert expected in result.errors()[0].message
    assert result.errors()[0].line == 4
    assert "s3cret" not in str([item.as_dict() for item in result.diagnostics])


def test_a_file_that_others_can_read_is_reported(directory: Write, tmp_path: Path) -> None:
    path = tmp_path / "device"
    path.write_text("node2 node3\n")
    path.chmod(0o644)
    assert "chmod 600" in list_messages(load(directory, f"stonith null {path}\n"))[0]
    written = directory(BASE + "stonith_host * null node2 node3\n")
    (tmp_path / "ha.cf").chmod(0o644)
    assert "stonith null FILE" in list_messages(load_directory(written, "node1"))[0]


def test_what_is_not_installed(directory: Write, machine: Any) -> None:
    result = load(directory, "stonith_host * fence_x a=b\nstonith_host * null node2\n")
    errors = [item.message for item in check_live(result, machine, "/etc/ha.d").errors()]
    assert errors == [
        "/usr/sbin/fence_x is not installed. It comes with the package fence-agents",
        "/usr/sbin/stonith is not installed. It comes with the package cluster-glue",
    ]
    machine.executables = ("/usr/sbin/fence_x", "/usr/sbin/stonith")
    assert check_live(result, machine, "/etc/ha.d").errors() == ()


@pytest.mark.parametrize("device", ["fence_ipmilan ip=192.0.2.5", "external/ipmi node2 192.0.2.5 admin secret lan"])
def test_a_board_needs_ipmitool(directory: Write, machine: Any, device: str) -> None:
    result = load(directory, f"stonith_host * {device}\n")
    machine.executables = ("/usr/sbin/fence_ipmilan", "/usr/sbin/stonith")
    assert "Install the package ipmitool" in " ".join(list_messages(check_live(result, machine, "/etc/ha.d")))
    machine.executables += ("/usr/bin/ipmitool",)
    assert "ipmitool" not in " ".join(list_messages(check_live(result, machine, "/etc/ha.d")))
