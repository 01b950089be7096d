# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and writes files of a node, and compares them with those that a role is to write."""

from __future__ import annotations

import base64
import difflib
import hashlib
import os
import re
import shutil
import stat
import tempfile
from collections.abc import Iterable, Sequence
from typing import Literal, Optional, TypedDict

from .secret_lines import mask_marked_line


class _Paths(TypedDict):
    path: list[str]


class FileEntry(_Paths, total=False):
    """Files or directories, as the module node_files takes them. The default is a file of root with mode 0644."""

    state: Literal["file", "directory", "absent"]
    content: str
    is_base64: bool
    mode: str
    owner: str
    group: str


def read_text(path: str) -> str:
    """Return the text of a file, or '' if it does not exist."""
    try:
        with open(path, encoding="utf-8", errors="replace") as file:
            return file.read()
    except (FileNotFoundError, NotADirectoryError, IsADirectoryError):
        return ""


def hash_file(path: str) -> str:
    """Return the SHA-256 of a file in lower-case hex, or '' if it does not exist."""
    digest = hashlib.sha256()
    try:
        with open(path, "rb") as file:
            while block := file.read(1 << 20):
                digest.update(block)
    except FileNotFoundError:
        return ""
    return digest.hexdigest()


def write_atomically(
    path: str, content: bytes, mode: int = 0o644, owner: Optional[str] = None, group: Optional[str] = None
) -> None:
    """Replace a file, so that a reader or a power loss finds either the old or the new content. Raises OSError."""
    descriptor, temporary = tempfile.mkstemp(dir=os.path.dirname(path), prefix=f".{os.path.basename(path)}.")
    try:
        with open(descriptor, "wb") as file:
            file.write(content)
            file.flush()
            os.fsync(descriptor)
        if owner:
            shutil.chown(temporary, user=owner)
        if group:
            shutil.chown(temporary, group=group)
        os.chmod(temporary, mode)
        os.replace(temporary, path)
    except BaseException:
        os.unlink(temporary)
        raise


def decode_content(entry: FileEntry) -> bytes:
    """Return the bytes that are written for an entry."""
    return base64.b64decode(entry["content"]) if entry.get("is_base64") else entry["content"].encode()


def find_differing(entries: Iterable[FileEntry]) -> list[str]:
    """Return the paths that the module node_files would change. The entries have to belong to root."""
    return [path for entry in entries for path in entry["path"] if _is_different(path, entry)]


def _is_different(path: str, entry: FileEntry) -> bool:
    if entry.get("state") == "absent":
        return os.path.lexists(path)
    is_directory = entry.get("state") == "directory"
    if not (os.path.isdir(path) if is_directory else os.path.isfile(path)):
        return True
    status = os.stat(path)
    mode = entry.get("mode") or ("0755" if is_directory else "0644")
    if status.st_uid != 0 or stat.S_IMODE(status.st_mode) != int(mode, 8):
        return True
    return not is_directory and hash_file(path) != hashlib.sha256(decode_content(entry)).hexdigest()


def diff_entries(entries: Iterable[FileEntry], secret_keywords: Sequence[str] = ()) -> list[str]:
    """Return a unified diff for each file that differs from its entry. See ``diff_texts``."""
    diffs = [
        diff_texts(path, read_text(path), decode_content(entry).decode(errors="replace"), secret_keywords)
        for entry in entries
        if "content" in entry
        for path in entry["path"]
    ]
    return [diff for diff in diffs if diff]


def diff_texts(path: str, before: str, after: str, secret_keywords: Sequence[str] = ()) -> str:
    """Return a unified diff, or '' for equal texts.

    ``secret_keywords`` are regular expressions. After such a word, the rest of the line is replaced with ***.
    So are the secrets that ``before`` has a mark for.
    """
    lines = list(difflib.unified_diff(before.splitlines(True), after.splitlines(True), path, path, n=2))
    # Otherwise a secret in the last line of a file without a final line break would run into the next line.
    lines = [line if line.endswith("\n") else f"{line}\n" for line in lines]
    lines[2:] = [f"-{mask_marked_line(line[1:], before)}" if line[0] == "-" else line for line in lines[2:]]
    diff = "".join(lines)
    for keyword in secret_keywords:
        diff = re.sub(rf"(?im)(^[-+ ]|\b)({keyword})([\"']?[ \t]*[ \t=:]).*", r"\1\2\3***", diff)
    return diff
