# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares files of a node with those that a role is to write."""

from __future__ import annotations

import base64
import difflib
import hashlib
import os
import re
import stat
from collections.abc import Iterable, Mapping, Sequence
from typing import Any


def text_of(path: str) -> str:
    """Return a file's text, '' when it is not there."""
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return file.read()
    except (FileNotFoundError, NotADirectoryError, IsADirectoryError):
        return ""


def sum_of(path: str) -> str:
    """Return a file's SHA-256 in lower-case hex, '' when it is not there."""
    try:
        with open(path, "rb") as file:
            return hashlib.sha256(file.read()).hexdigest()
    except FileNotFoundError:
        return ""


def contents(entries: Iterable[Mapping[str, Any]]) -> list[tuple[str, str, str]]:
    """Return path, present and wanted text of the files among entries as the module node_files takes them."""
    return [
        (path, text_of(path), bytes_of(entry).decode(errors="replace"))
        for entry in entries
        if entry.get("content") is not None
        for path in entry["path"]
    ]


def differing(entries: Iterable[Mapping[str, Any]]) -> list[str]:
    """Return the paths that the module node_files would change for these entries, which belong to root."""
    return [path for entry in entries for path in entry["path"] if _differs(path, entry)]


def _differs(path: str, entry: Mapping[str, Any]) -> bool:
    if entry.get("state") == "absent":
        return os.path.lexists(path)
    is_folder = entry.get("state") == "directory"
    if not (os.path.isdir if is_folder else os.path.isfile)(path):
        return True
    status, mode = os.stat(path), entry.get("mode") or ("0755" if is_folder else "0644")
    if status.st_uid != 0 or stat.S_IMODE(status.st_mode) != int(mode, 8):
        return True
    return not is_folder and sum_of(path) != hashlib.sha256(bytes_of(entry)).hexdigest()


def bytes_of(entry: Mapping[str, Any]) -> bytes:
    """Return what is written for an entry as the module node_files takes it."""
    text = str(entry["content"])
    return base64.b64decode(text) if entry.get("is_base64") else text.encode()


def diffs(compared: Iterable[tuple[str, str, str]], secret: Sequence[str] = ()) -> list[dict[str, str]]:
    """Return the differences for ``--diff``, given path, present and wanted text of each file.

    ``secret``: keywords after which the rest of a line is hidden.
    """
    found = []
    for path, before, after in compared:
        text = "".join(difflib.unified_diff(before.splitlines(True), after.splitlines(True), path, path, n=2))
        for keyword in secret:
            text = re.sub(rf"(?i)\b({keyword})[ \t].*", r"\1 ***", text)
        found += [{"prepared": text}] if text else []
    return found
