# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the recent lines of log files that Apache, mod_jk, Redis and Elasticsearch write."""

from __future__ import annotations

import glob
import os
import re
import time
from collections.abc import Iterator, Sequence
from typing import Optional

from .paths import open_regular_file

MAX_FILES = 10
#: of each file: how much of its end is read, and how much of that is returned
MAX_READ_BYTES = 16 << 20
MAX_RESULT_CHARACTERS = 1 << 20
_MAX_LINE_CHARACTERS = 2000
_MONTHS = "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec".split()
_CLOCK = r"(?P<hour>\d\d):(?P<minute>\d\d):(?P<second>\d\d)(?:[.,](?P<fraction>\d{1,9}))?"
_MONTH = f"(?P<month>{'|'.join(_MONTHS)})"
#: Only lines of these forms are returned. Debug lines of mod_jk have cookies and the AJP secret.
_LINES = (
    re.compile(
        rf"\[\w{{3}} {_MONTH} (?P<day>[ \d]\d) {_CLOCK} (?P<year>\d{{4}})\] (?:\[[^\]]*\] ){{0,2}}"
        r"\[(?:\w*:)?(?:emerg|alert|crit|error|warn|notice|info)\]"
    ),
    re.compile(rf"\d+:[MSCX] (?P<day>\d\d) {_MONTH} (?P<year>\d{{4}}) {_CLOCK} [*#] "),
    re.compile(rf"\[(?P<year>\d{{4}})-(?P<month>\d\d)-(?P<day>\d\d)T{_CLOCK}\]\[(?:FATAL|ERROR|WARN|INFO)"),
)


def read_log_files(patterns: Sequence[str], since: float) -> tuple[str, list[str]]:
    """Return the lines since a time, each after its seconds since 1970; and what could not be read.

    The patterns must not come from a file that another account can change.
    """
    paths = sorted({path for pattern in patterns for path in glob.glob(pattern) if _has_changed(path, since)})
    gaps = [f"only {MAX_FILES} of {len(paths)} log files were read"] if len(paths) > MAX_FILES else []
    lines: list[str] = []
    for path in paths[:MAX_FILES]:
        try:
            lines.extend(_read_recent_lines(path, since, gaps))
        except OSError as error:
            gaps.append(f"a log was not read: {error}")
    return "\n".join(lines), gaps


def _has_changed(path: str, since: float) -> bool:
    try:
        return os.stat(path).st_mtime >= since
    except OSError:
        return False


def _read_recent_lines(path: str, since: float, gaps: list[str]) -> Iterator[str]:
    with open_regular_file(path) as file:
        start = file.seek(max(0, os.fstat(file.fileno()).st_size - MAX_READ_BYTES))
        text = file.read(MAX_READ_BYTES).decode(errors="replace")
    has_beginning = start == 0
    size = 0
    for line in text.split("\n"):
        at = _parse_time(line)
        if at is None:
            continue
        if at < since:
            has_beginning = True
            continue
        kept = line[:_MAX_LINE_CHARACTERS]
        size += len(kept)
        if size > MAX_RESULT_CHARACTERS:
            break
        yield f"{at:.6f} {kept}"
    if size > MAX_RESULT_CHARACTERS or (size and not has_beginning):
        gaps.append(f"{path} has more lines than the report takes")


def _parse_time(line: str) -> Optional[float]:
    """Return the seconds since 1970. The programs write the local time of the node."""
    match = next(filter(None, (pattern.match(line) for pattern in _LINES)), None)
    if match is None:
        return None
    month = int(match["month"]) if match["month"].isdecimal() else _MONTHS.index(match["month"]) + 1
    year, day, hour, minute, second = map(int, match.group("year", "day", "hour", "minute", "second"))
    try:
        seconds = time.mktime((year, month, day, hour, minute, second, 0, 0, -1))
    except (OverflowError, ValueError):
        return None
    return seconds + float(f"0.{match['fraction'] or 0}")
