# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The record of the drills of one system on this node."""

from __future__ import annotations

import os
from typing import Optional, TypedDict

from ..host.files import read_text, write_atomically
from ..programs.stored import format_stored, parse_stored
from . import layout

_FORMAT = 1


class Drills(TypedDict):
    """The times are seconds since 1970, by the clock of the node. 0 means never."""

    #: when the record began
    since: int
    last_at: int
    last_passed_at: int


def get_drills_path(system: str) -> str:
    """Return the file of the record."""
    return f"{layout.DRILLS_DIR}/{system}.json"


def read_drills(system: str) -> Optional[Drills]:
    """Return None if the record is missing or damaged. Raises NewerFormatError and OSError."""
    path = get_drills_path(system)
    try:
        content = parse_stored(read_text(path), path, _FORMAT)
        return Drills(
            since=int(content["since"]), last_at=int(content["last_at"]), last_passed_at=int(content["last_passed_at"])
        )
    except (ValueError, TypeError, KeyError):
        return None


def begin_drills(system: str, now: int) -> Drills:
    """Return the record. Write an empty one, if there is none. Raises OSError."""
    return read_drills(system) or _write_drills(system, Drills(since=now, last_at=0, last_passed_at=0))


def add_drill(system: str, now: int, *, has_passed: bool) -> None:
    """Note the end of a series. Raises OSError."""
    drills = begin_drills(system, now)
    _write_drills(system, {**drills, "last_at": now, "last_passed_at": now if has_passed else drills["last_passed_at"]})


def _write_drills(system: str, drills: Drills) -> Drills:
    os.makedirs(layout.DRILLS_DIR, mode=0o755, exist_ok=True)
    write_atomically(get_drills_path(system), format_stored(drills, _FORMAT).encode())
    return drills
