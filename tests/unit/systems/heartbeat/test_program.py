# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Verify notices that a running daemon could not start again."""

from __future__ import annotations

from collections.abc import Callable
from pathlib import Path

import pytest
from module_utils.systems.heartbeat.config.zipapp import build_zipapp, find_sources
from module_utils.systems.heartbeat.read.program import find_damaged_program

DAMAGES: dict[str, Callable[[Path], object]] = {
    "removed": Path.unlink,
    "emptied": lambda path: path.write_bytes(b""),
    "cut": lambda path: path.write_bytes(path.read_bytes()[:100_000]),
    "edited": lambda path: path.write_bytes(path.read_bytes().replace(b"import os", b"import 0s")),
}


@pytest.mark.parametrize("damage", DAMAGES)
def test_a_damaged_program_is_named(tmp_path: Path, damage: str) -> None:
    path = tmp_path / "heartbeat.pyz"
    path.write_bytes(build_zipapp(find_sources()).content)
    command = ["/usr/bin/python3", str(path), "run", "--config-dir", "/etc/ha.d"]
    assert find_damaged_program(command) == []
    DAMAGES[damage](path)
    assert find_damaged_program(command) == [str(path)]


@pytest.mark.parametrize(
    "command", [[], ["/usr/lib/heartbeat/heartbeat", "-f"], ["/usr/bin/nice", "/usr/local/sbin/hbctl", "run"]]
)
def test_another_way_to_start_is_no_damage(command: list[str]) -> None:
    assert find_damaged_program(command) == []
