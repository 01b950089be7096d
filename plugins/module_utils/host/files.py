# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads and writes files of a node, and compares them with those that a role is to write."""

from __future__ import annotations

import base64
import contextlib
import difflib
import hashlib
import os
import re
import stat
import time
from collections.abc import Iterable, Iterator, Sequence
from typing import BinaryIO, Literal, TypedDict

from ..parsing.limits import MAX_ARCHIVE_BYTES, MAX_TEXT_BYTES
from ..parsing.text import decode_text
from .directories import list_foreign
from .ownership import Id, look_up_ids
from .paths import UnsafePathError, open_parent, open_regular_file
from .secret_lines import mask_marked_line

_BLOCK_BYTES = 1 << 16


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
    #: of a directory: patterns for the names that are not foreign
    entries: list[str]


def read_blocks(path: str, max_bytes: int) -> Iterator[bytes]:
    """Yield the content of a file. Raises as ``open_regular_file``, also if it has more than ``max_bytes``."""
    with open_regular_file(path) as file:
        size = os.fstat(file.fileno()).st_size
        count = 0
        # A file can grow, and those in /proc do not tell their size.
        while max(size, count) <= max_bytes:
            if not (block := file.read(_BLOCK_BYTES)):
                return
            count += len(block)
            yield block
    raise UnsafePathError(f"{path} has more than {max_bytes} bytes, so it is not read. Check that it is the right file")


def read_bytes(path: str, max_bytes: int = MAX_TEXT_BYTES) -> bytes:
    """Return the content of a file. Raises as ``read_blocks``."""
    return b"".join(read_blocks(path, max_bytes))


def read_text(path: str) -> str:
    """Return the text of a file for a parser, with LF for each CRLF. See ``read_exact_text``."""
    return read_exact_text(path).replace("\r\n", "\n")


def read_exact_text(path: str) -> str:
    """Return a text that ``encode_text`` turns into the same file; '' if there is none. Raises as ``read_blocks``."""
    return decode_text(read_optional_bytes(path))


def read_optional_bytes(path: str) -> bytes:
    """Return the content of a file, or b'' if it does not exist. Raises as ``read_blocks``."""
    try:
        return read_bytes(path)
    except (FileNotFoundError, NotADirectoryError, IsADirectoryError):
        return b""


def is_written_since(path: str, moment: float) -> bool:
    """Return whether a file is newer than a time in seconds since 1970. One from the future had a wrong clock."""
    return os.path.exists(path) and moment < os.path.getmtime(path) <= time.time()


def hash_file(path: str) -> str:
    """Return the SHA-256 of a file in lower-case hex, or '' if it does not exist. Raises as ``read_blocks``."""
    digest = hashlib.sha256()
    try:
        for block in read_blocks(path, MAX_ARCHIVE_BYTES):
            digest.update(block)
    except FileNotFoundError:
        return ""
    return digest.hexdigest()


@contextlib.contextmanager
def replacing_file(path: str, mode: int = 0o644, owner: Id = None, group: Id = None) -> Iterator[BinaryIO]:
    """Yield a new file, which replaces ``path`` at the end of the block. Raises LookupError, and as ``open_directory``.

    A reader or a power loss finds either the old or the new content. A link at ``path`` is replaced, not followed.
    """
    ids = look_up_ids(owner, group)
    with open_parent(path) as (directory, name):
        temporary = f".{name}.{os.urandom(4).hex()}"
        try:
            descriptor = os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600, dir_fd=directory)
        except OSError as error:
            raise OSError(error.errno, error.strerror, path) from None
        try:
            with open(descriptor, "wb") as file:
                yield file
                file.flush()
                os.fchown(descriptor, *ids)
                os.fchmod(descriptor, mode)
                os.fsync(descriptor)
            os.replace(temporary, name, src_dir_fd=directory, dst_dir_fd=directory)
        except BaseException:
            os.unlink(temporary, dir_fd=directory)
            raise


def write_atomically(path: str, content: bytes, mode: int = 0o644, owner: Id = None, group: Id = None) -> None:
    """Replace a file. See ``replacing_file``."""
    with replacing_file(path, mode, owner, group) as file:
        file.write(content)


def decode_content(entry: FileEntry) -> bytes:
    """Return the bytes that are written for an entry."""
    return base64.b64decode(entry["content"]) if entry.get("is_base64") else entry["content"].encode()


def find_differing(entries: Iterable[FileEntry]) -> list[str]:
    """Return the paths that the module node_files would change. The entries have to belong to root."""
    return [path for entry in entries for path in entry["path"] if _is_different(path, entry)]


def is_left_alone(directory: str, entry: FileEntry) -> bool:
    """Return whether a directory that exists keeps its owner and mode."""
    return not entry.get("mode") or bool(list_foreign(directory, entry.get("entries", ())))


def _is_different(path: str, entry: FileEntry) -> bool:
    if entry.get("state") == "absent":
        return os.path.lexists(path)
    is_directory = entry.get("state") == "directory"
    if not (os.path.isdir(path) if is_directory else os.path.isfile(path)):
        return True
    if is_directory and is_left_alone(path, entry):
        return False
    status = os.stat(path)
    mode = entry.get("mode") or ("0755" if is_directory else "0644")
    if status.st_uid != 0 or stat.S_IMODE(status.st_mode) != int(mode, 8):
        return True
    return not is_directory and hash_file(path) != hashlib.sha256(decode_content(entry)).hexdigest()


def diff_entries(entries: Iterable[FileEntry], secret_keywords: Sequence[str] = ()) -> list[str]:
    """Return a unified diff for each text file that differs from its entry. See ``diff_texts``."""
    diffs = [
        diff_texts(path, read_text(path), decode_text(decode_content(entry)), secret_keywords)
        for entry in entries
        if "content" in entry and not entry["path"][0].endswith(".pyz")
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
