# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The last measurement of each cell, for the page. The verdicts of all runs are in the log of results."""

from __future__ import annotations

import json
from pathlib import Path
from typing import TypedDict

from steadfast_examples import ROOT

from .cells import Cell
from .clients.load import Result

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


class _Optional(TypedDict, total=False):
    #: what the client of a cell under load has seen, from before the fault until the cluster had settled
    load: Result
    #: What a fault has moved, restarted or evicted, although it must not. Such a record has no steps.
    moves: list[str]


class Record(_Optional):
    """What was seen in one cell."""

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
