# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
from __future__ import annotations

import os
from typing import TYPE_CHECKING

import pytest
from module_utils.daemon.host.state import (
    MEMORY,
    advance_generation,
    load_memory,
    load_or_create_uuid,
    save_memory,
)
from module_utils.daemon.protocol.persistent_state import PersistentState

if TYPE_CHECKING:
    from pathlib import Path

FRESH = bytes(range(16))


def test_the_uuid_is_made_once_and_kept(tmp_path: Path) -> None:
    assert load_or_create_uuid(str(tmp_path), "file", "n1", FRESH) == (FRESH, None)
    assert load_or_create_uuid(str(tmp_path), "file", "n1", bytes(16)) == (FRESH, None)
    assert (tmp_path / "hb_uuid").read_bytes() == FRESH


def test_a_uuid_from_the_name_needs_no_file(tmp_path: Path) -> None:
    first, problem = load_or_create_uuid(str(tmp_path), "nodename", "n1", FRESH)
    assert problem is None
    assert len(first) == 16
    assert first != load_or_create_uuid(str(tmp_path), "nodename", "n2", FRESH)[0]
    assert os.listdir(tmp_path) == []


def test_the_generation_counts_on_and_never_falls_behind_the_clock(tmp_path: Path) -> None:
    directory = str(tmp_path)
    assert advance_generation(directory, "file", 1000) == (1000, None)
    assert advance_generation(directory, "file", 1000) == (1001, None)
    assert advance_generation(directory, "file", 500) == (1002, None)  # a clock that was set back
    assert advance_generation(directory, "file", 9000) == (9000, None)
    assert (tmp_path / "hb_generation").read_bytes() == b"           9000\n"
    assert advance_generation(directory, "time", 77) == (77, None)


def test_a_file_of_the_c_daemon_is_continued(tmp_path: Path) -> None:
    (tmp_path / "hb_generation").write_bytes(b"     1795180663\n")
    assert advance_generation(str(tmp_path), "file", 1000) == (1795180664, None)


@pytest.mark.parametrize("content", [b"", b"rubbish\n", b"\0" * 16, b"9" * 40, b"-7", b"\xff\xfe\0"])
def test_a_damaged_file_falls_back_to_the_clock(tmp_path: Path, content: bytes) -> None:
    (tmp_path / "hb_generation").write_bytes(content)
    assert advance_generation(str(tmp_path), "file", 1000) == (1000, None)


def test_a_state_file_error_is_reported_and_does_not_stop_the_start(tmp_path: Path) -> None:
    missing = str(tmp_path / "nowhere")
    generation, problem = advance_generation(missing, "file", 1000)
    assert generation == 1000
    assert problem is not None
    assert "hb_generation" in problem
    (tmp_path / "hb_generation").write_text("5000")
    (tmp_path / "hb_generation.new").mkdir()  # root may write anywhere else
    starts = [advance_generation(str(tmp_path), "file", 1000, leap)[0] for leap in (7, 3)]
    assert starts == [5007, 5003]  # never the same twice
    uuid, problem = load_or_create_uuid(missing, "file", "n1", FRESH)
    assert problem is not None
    assert uuid == load_or_create_uuid(missing, "file", "n1", bytes(16))[0]  # the same at every start


def test_the_memory_is_saved_and_a_damaged_file_does_not_prevent_a_start(tmp_path: Path) -> None:
    macs = {"n2": frozenset({"02:00:00:00:00:02", "02:00:00:00:00:03"}), "n3": frozenset[str]()}
    memory = PersistentState(
        macs, {"n2": frozenset({"192.0.2.2"})}, frozenset({"n2"}), frozenset({"n3"}), pause_count=3
    )
    assert load_memory(str(tmp_path), 60_000) == PersistentState()
    save_memory(str(tmp_path), memory)
    assert load_memory(str(tmp_path), 60_000) == memory
    os.utime(tmp_path / MEMORY, (0, 0))
    assert load_memory(str(tmp_path), 60_000).doubted == {"n3"}
    for damaged in ("", "[]", "{", '{"macs": 5}', '{"macs": {}}', "\x00"):
        (tmp_path / MEMORY).write_text(damaged)
        memory = PersistentState(
            macs, {"n2": frozenset({"192.0.2.2"})}, frozenset({"n2"}), frozenset({"n3"}), pause_count=3
        )
    assert load_memory(str(tmp_path), 60_000) == PersistentState()
    save_memory(str(tmp_path / "nowhere"), memory)
