# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The results of cells. They are committed, one file for each system, so that a run can be continued."""

from __future__ import annotations

import hashlib
import json
from pathlib import Path
from typing import TypedDict

from steadfast_examples import ROOT, read_example

from .cells import SYSTEMS, Cell
from .limits import find_limit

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


def compute_checksum(cell: Cell, collection: Path) -> str:
    """Return a checksum of all code but that of other systems, of the example, of the fault and of the remedy."""
    limit = find_limit(cell) if cell.remedy else None
    digest = hashlib.sha256(repr((read_example(cell.system.name), cell.fault, limit and limit.variables)).encode())
    foreign = {folder for system in SYSTEMS.values() for folder in system.sources}.difference(cell.system.sources)
    prefixes = tuple(f"{collection / folder}/" for folder in foreign)
    for folder in ("playbooks", "plugins", "roles"):
        for path in sorted((collection / folder).rglob("*")):
            if path.is_file() and path.suffix not in (".pyc", ".md") and not str(path).startswith(prefixes):
                digest.update(str(path.relative_to(collection)).encode() + path.read_bytes())
    return digest.hexdigest()[:16]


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
