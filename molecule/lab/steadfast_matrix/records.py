# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The results of cells. They are committed, one file for each system, so that a run can be continued."""

from __future__ import annotations

import functools
import hashlib
import json
from pathlib import Path
from typing import TypedDict

from records import compute_checksum as compute_stage_checksum
from steadfast_examples import ROOT, read_example

from .cells import Cell

RECORDS = ROOT / "tests" / "matrix"


class Step(TypedDict):
    """The fault, or its end, as the drill has judged it."""

    verdict: str
    #: of the probe with the longest outage
    outage_ms: int
    budget_ms: int | None
    #: whether clients were served again while the fault lasted
    has_recovered: bool
    #: why the verdict is not ``pass``
    reasons: list[str]
    #: acknowledged writes, also those that the system does not promise to keep
    lost_writes: int


class Verification(TypedDict):
    """A run of the playbook ``<system>_verify``."""

    is_green: bool
    message: str


class Record(TypedDict):
    """What was seen in one cell."""

    checksum: str
    date: str
    machine: str
    #: the host that was broken
    target: str
    #: the fault, and its end if that was measured
    steps: list[Step]
    #: why the drill ended early, or ''
    error: str
    #: an address or a unit -> the longest time for which two nodes had it, in milliseconds
    twice_ms: dict[str, int]
    #: only if the outage has lasted
    verify_during: Verification | None
    verify_after: Verification


@functools.cache
def compute_checksum(system: str) -> str:
    """Return a checksum of a system's example, and of the files that its stage uses, as they were at the first call."""
    text = repr((read_example(system), compute_stage_checksum(f"matrix@system={system}")))
    return hashlib.sha256(text.encode()).hexdigest()[:16]


def load_records(directory: Path, system: str) -> dict[str, Record]:
    """Return the records by the names of their cells."""
    path = directory / f"{system}.json"
    return dict(json.loads(path.read_text(encoding="utf-8"))) if path.exists() else {}


def save_record(directory: Path, cell: Cell, record: Record) -> None:
    """Add or replace a record. Each is one line."""
    records = {**load_records(directory, cell.system.name), cell.name: record}
    lines = [f"{json.dumps(name)}: {json.dumps(records[name])}" for name in sorted(records)]
    directory.mkdir(parents=True, exist_ok=True)
    fresh = directory / f".{cell.system.name}.json"
    fresh.write_text("{\n" + ",\n".join(lines) + "\n}\n", encoding="utf-8")
    fresh.replace(directory / f"{cell.system.name}.json")
