# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and formats node.json and openings.json."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Optional, Union

from ..host.process import HostError
from ..programs.stored import format_stored, parse_stored
from .layout import OPENINGS, RECORD
from .state_types import OpeningsFile, RecordEntry

_RECORD_FORMAT = 1
#: The program steadfast-firewall reads this file, too. A run always writes both together.
_OPENINGS_FORMAT = 1


def parse_record(text: Union[str, bytes]) -> dict[str, RecordEntry]:
    """Return the entries of node.json by prerequisite. Raises HostError and NewerFormatError."""
    try:
        record = dict(parse_stored(text or "{}", RECORD, _RECORD_FORMAT))
        # 2.0.0 and 3.0.0 wrote this key, which was always true.
        (record.get("ssh", {}).get("wanted") or {}).pop("is_by_cluster", None)
    except (ValueError, TypeError, AttributeError) as error:
        raise HostError(f"{RECORD} is damaged ({error}). Restore it, or remove it") from None
    return record


def format_record(record: Mapping[str, RecordEntry]) -> str:
    """Return the text of node.json, or '' if it has no entry."""
    return format_stored(record, _RECORD_FORMAT, indent=1, sort_keys=True) if record else ""


def parse_openings(text: Optional[str]) -> OpeningsFile:
    """Return the content of openings.json, which is empty without that file. Raises HostError and NewerFormatError."""
    try:
        content: OpeningsFile = parse_stored(text or "{}", OPENINGS, _OPENINGS_FORMAT)
    except ValueError as error:
        raise HostError(f"{OPENINGS} is damaged ({error}). Restore it, or remove it") from None
    return content


def format_openings(content: OpeningsFile) -> str:
    """Return the text of openings.json."""
    return format_stored(content, _OPENINGS_FORMAT, indent=4, sort_keys=True)
