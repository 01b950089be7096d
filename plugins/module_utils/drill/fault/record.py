# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Stores each fault in a file, so that the drill, an operator or the auto-heal timer can heal it."""

from __future__ import annotations

import contextlib
import fcntl
import json
import os
from collections.abc import Iterator
from typing import Optional, TypedDict

from .heal_timer import HealTimer
from .model import FaultStep
from .state_directory import StateDirectory
from .types import Healing, Instant


class Record(TypedDict, total=False):
    """The file of one fault."""

    id: str
    kind: str
    target: str
    words: str
    #: of its options, only the one by which a later fault finds this one
    unit: str
    state: str
    instant: bool
    #: whether the file stays when the fault is over
    is_kept: bool
    max_seconds: float
    armed_ns: int
    deadline_ns: int
    start: list[FaultStep]
    heal: list[FaultStep]
    #: follows ``heal`` if the caller is gone
    recovery: list[FaultStep]
    check: list[FaultStep]
    ends: list[tuple[str, dict[str, str]]]
    switch: HealTimer
    t0: Instant
    done: Instant
    uncertainty_ns: int
    delayed: bool
    healing: Healing


IN_FORCE = ("armed", "started")
"""``armed``: the timer is set and the fault about to start, or starting. ``started``: in force. The others are
``healed``, and ``over`` for a fault that has nothing to heal."""
SUFFIX = ".json"
KEPT = 50


def _get_record_path(state_dir: StateDirectory, fault_id: str) -> str:
    return os.path.join(state_dir.path, f"{fault_id}{SUFFIX}")


@contextlib.contextmanager
def lock(state_dir: StateDirectory, fault_id: str) -> Iterator[None]:
    """Hold the lock of a fault, so that only one process heals it.

    Do not hold it while the start steps run: that would block the auto-heal timer.
    """
    state_dir.create()
    descriptor = os.open(os.path.join(state_dir.path, f"{fault_id}.lock"), os.O_RDWR | os.O_CREAT | os.O_CLOEXEC, 0o600)
    try:
        fcntl.flock(descriptor, fcntl.LOCK_EX)
        yield
    finally:
        os.close(descriptor)


def load(state_dir: StateDirectory, fault_id: str) -> Optional[Record]:
    """Return the record of a fault, or None if it is missing or damaged."""
    try:
        with open(_get_record_path(state_dir, fault_id), encoding="utf-8") as stream:
            record: Record = json.load(stream)
            return record
    except (FileNotFoundError, ValueError):
        return None


def load_all(state_dir: StateDirectory) -> list[Record]:
    """Return all fault records, the oldest first."""
    try:
        names = sorted(os.listdir(state_dir.path))
    except FileNotFoundError:
        return []
    records = [load(state_dir, name[: -len(SUFFIX)]) for name in names if name.endswith(SUFFIX)]
    return sorted((record for record in records if record), key=lambda record: int(record["armed_ns"]))


def save(state_dir: StateDirectory, record: Record) -> None:
    """Write the record of a fault atomically."""
    path = _get_record_path(state_dir, record["id"])
    descriptor = os.open(f"{path}.new", os.O_WRONLY | os.O_CREAT | os.O_TRUNC | os.O_CLOEXEC, 0o600)
    with open(descriptor, "w", encoding="utf-8") as stream:
        json.dump(record, stream)
    os.replace(f"{path}.new", path)


def prune(state_dir: StateDirectory) -> None:
    """Remove the records of finished faults, except for the newest ones."""
    finished = [record for record in load_all(state_dir) if record["state"] not in IN_FORCE]
    for record in finished[:-KEPT]:
        remove(state_dir, record["id"])


def remove(state_dir: StateDirectory, fault_id: str) -> None:
    """Remove all files of a fault, and the directory if that is empty then."""
    for suffix in (SUFFIX, ".lock", ".pyz", ".inject"):
        with contextlib.suppress(FileNotFoundError):
            os.unlink(os.path.join(state_dir.path, f"{fault_id}{suffix}"))
    with contextlib.suppress(OSError):
        os.rmdir(state_dir.path)
