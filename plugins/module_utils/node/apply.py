# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries out one change on this node, and keeps the record. See change.py."""

from __future__ import annotations

import errno
import os
import shutil
import stat
import tempfile
from pathlib import Path

from ..host.process import Run, run_commands
from ..parsing.text import decode_text, encode_text
from .layout import RECORD
from .state_types import PlannedChange, RecordEntry
from .stored import format_record, parse_record

#: Bytes that are not UTF-8 travel as private characters, so that the operator's comments come back as they were.
_TO_PRIVATE = {0xDC00 + byte: 0x10FE00 + byte for byte in range(128, 256)}
_FROM_PRIVATE = {private: escaped for escaped, private in _TO_PRIVATE.items()}


def read_file(path: str) -> str:
    """Return the text of a file, which ``write_file`` turns into the same bytes; '' if it does not exist."""
    if not os.path.isfile(path):
        return ""
    return decode_text(Path(path).read_bytes()).translate(_TO_PRIVATE)


def encode_file(text: str) -> bytes:
    """Return the bytes that ``write_file`` writes."""
    return encode_text(text.translate(_FROM_PRIVATE))


def choose_mode(path: str) -> int:
    """Return the permissions that a file has, or that a new one gets."""
    if os.path.exists(path):
        return stat.S_IMODE(os.stat(path).st_mode)
    return 0o600 if path.endswith((".nmconnection", "authorized_keys")) else 0o644


def write_file(path: str, text: str) -> None:
    """Replace a file of the operator, and keep its permissions and its SELinux label. An empty text removes it."""
    target = Path(path).resolve()
    content = encode_file(text)
    if not text:
        target.unlink(missing_ok=True)
        return
    target.parent.mkdir(parents=True, exist_ok=True)
    with tempfile.TemporaryDirectory(dir=target.parent, prefix=".steadfast-") as directory:
        temporary = Path(directory, target.name)
        if target.exists():
            shutil.copy2(target, temporary)
        with temporary.open("wb", buffering=0) as file:
            file.write(content)
            os.fsync(file)
        temporary.chmod(choose_mode(path))
        try:
            temporary.replace(target)
        except OSError as error:
            if error.errno != errno.EBUSY:
                raise
            target.write_bytes(content)  # It is a mount point, as /etc/hosts is in containers.


def read_record() -> dict[str, RecordEntry]:
    """Return the record by prerequisite. Raises HostError and OSError."""
    return parse_record(read_file(RECORD))


def _write_entry(prerequisite: str, entry: RecordEntry) -> None:
    record = {name: value for name, value in {**read_record(), prerequisite: entry}.items() if value}
    write_file(RECORD, format_record(record))


def record_begin(change: PlannedChange) -> None:
    """Record what an undo has to restore."""
    if change["wanted"] is not None:
        entry = read_record().get(change["prerequisite"], {})
        before = {**change["before"], **entry.get("before", {})}
        _write_entry(change["prerequisite"], {**entry, "before": before, "is_open": True})


def record_finish(change: PlannedChange) -> None:
    """Record that a change is done. After an undo, the prerequisite has no entry."""
    if change["wanted"] is not None:
        entry: RecordEntry = {"before": change["before"], "wanted": change["wanted"]} if change["wanted"] else {}
        _write_entry(change["prerequisite"], entry)


def apply_change(run: Run, change: PlannedChange) -> None:
    """Make a change. Raises HostError and OSError."""
    record_begin(change)
    run_commands(run, change["first"])
    for path, text in change["files"].items():
        write_file(path, text)
    run_commands(run, change["commands"])
    record_finish(change)
