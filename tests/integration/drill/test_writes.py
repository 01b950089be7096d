# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Acknowledged writes with a faulty store: a file that drops some lines and duplicates others."""

from __future__ import annotations

import time
from collections.abc import Callable
from pathlib import Path

import pytest
from module_utils.drill.analysis.writes import compare_writes
from module_utils.drill.model import Outcome
from module_utils.drill.probe.run_directory import RunDirectory, RunError
from module_utils.drill.probe.samples import Recording, read_recording_file

Start = Callable[..., RunDirectory]

# Acknowledges everything but every tenth; keeps everything but every seventh; keeps every eleventh twice.
STORE = """#!/bin/sh
[ $(($1 % 7)) -eq 3 ] || echo "$2 $1" >> "$0.data"
[ $(($1 % 11)) -eq 5 ] && echo "$2 $1" >> "$0.data"
[ $(($1 % 10)) -ne 9 ]
"""


def collect_recording(run: RunDirectory) -> Recording:
    run.stop()
    run.read_back()
    return read_recording_file(run.get_samples_path())


@pytest.fixture
def store(tmp_path: Path) -> Path:
    path = tmp_path / "store"
    path.write_text(STORE)
    path.chmod(0o755)
    return path


def test_lost_and_duplicated_writes_are_found(start: Start, store: Path) -> None:
    read = ["sed", "-n", "s/^{run} //p", f"{store}.data"]
    run = start(
        [
            {
                "name": "w",
                "kind": "command",
                "command": [str(store), "{number}", "{run}"],
                "read_command": read,
                "interval_ms": 40,
            }
        ]
    )
    with pytest.raises(RunError, match="has not ended"):
        run.read_back()
    time.sleep(2.5)
    recording = collect_recording(run)
    samples = [sample for sample in recording.samples[0] if sample.outcome is not Outcome.PENDING]
    numbers = [sample.seq for sample in samples]
    assert len(numbers) >= 20
    assert {sample.seq for sample in samples if sample.outcome is Outcome.WRONG} == {n for n in numbers if n % 10 == 9}
    summary = compare_writes(recording.samples[0], recording.readbacks[0]["numbers"])
    assert set(summary.lost) == {n for n in numbers if n % 7 == 3 and n % 11 != 5 and n % 10 != 9}
    assert set(summary.duplicates) >= {n for n in numbers if n % 11 == 5 and n % 7 != 3}
    assert summary.foreign == []
    # Asking again gives the same answer, not another one.
    run.read_back()
    assert read_recording_file(run.get_samples_path()).readbacks == recording.readbacks


def test_an_unreadable_store_is_reported(start: Start, store: Path) -> None:
    run = start(
        [{"name": "w", "kind": "command", "command": [str(store), "{number}", "{run}"], "read_command": ["false"]}]
    )
    time.sleep(0.3)
    assert collect_recording(run).readbacks[0]["error"] == "false ended with 1: "


def is_running(pid: int) -> bool:
    """Return whether a process exists and is not a zombie."""
    try:
        return Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()[0] != "Z"
    except (FileNotFoundError, ProcessLookupError):
        return False


def test_a_hanging_command_is_killed_with_all_it_has_started(start: Start, tmp_path: Path) -> None:
    script = f"sleep 300 & echo $! > {tmp_path}/child.$1; wait"
    run = start(
        [
            {
                "name": "hang",
                "kind": "command",
                "command": ["/bin/sh", "-c", script, "sh", "{number}"],
                "interval_ms": 100,
                "timeout_ms": 300,
            }
        ]
    )
    time.sleep(1)
    recording = collect_recording(run)
    assert Outcome.TIMEOUT in {sample.outcome for sample in recording.samples[0]}
    assert recording.readbacks == {}
    children = [int(path.read_text()) for path in tmp_path.glob("child.*") if path.read_text()]
    assert children
    deadline = time.monotonic() + 60
    while any(map(is_running, children)):  # what was killed may need the processor once more to end
        assert time.monotonic() < deadline
        time.sleep(0.01)
