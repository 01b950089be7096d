# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds what would end the next start of an instance. The server has no test of its files, and none is started."""

from __future__ import annotations

import contextlib
import glob
import os
import re
from collections.abc import Collection, Iterator, Mapping

from ....host.files import read_text
from ..config.parser import Config, FileError

#: The server accepts these, but CONFIG GET may not know them.
_UNLISTED = re.compile(
    r"include|rename-command|user|loadmodule|list-max-ziplist-(entries|value)|lua-replicate-commands"
    r"|io-threads-do-reads|dynamic-hz|events-per-io-thread|sanitize-dump-payload|.*\..*"
)
_NUMBER = re.compile(r"(?i)-?[\d.]*([kmg]?b?|%)")
_TEXT = re.compile(r".*(auth|pass|user|name|file|ident|cpulist|template)")


def find_bad_lines(config: Config, changed: Collection[str], running: Mapping[str, str]) -> Iterator[FileError]:
    """Judge the files that have changed since the start. No word is quoted: a stray line may be a password."""
    if changed:
        yield from _find_conflicts(config)
    for line in config.directives:
        if line.path not in changed or _UNLISTED.fullmatch(line.name):
            continue
        if line.name not in running:
            yield line.make_error("the server does not know the directive of this line")
        elif re.fullmatch(r"yes|no|\d+", running[line.name]) and len(line.arguments) != 1:
            if line.name != "latency-tracking-info-percentiles":
                yield line.make_error(f"{line.name} takes one value, and no comment")
        elif running[line.name].isdecimal() and not _TEXT.fullmatch(line.name) and not _NUMBER.fullmatch(line.value):
            yield line.make_error(f"{line.name} needs a number")


def _find_conflicts(config: Config) -> Iterator[FileError]:
    """CONFIG REWRITE repeats the users of an included file, which the server then refuses."""
    seen: dict[tuple[str, str], str] = {}
    for line in config.directives:
        if line.name in ("user", "rename-command") and line.arguments:
            key = (line.name, line.arguments[0] if line.name == "user" else line.arguments[0].upper())
            if key in seen:
                yield line.make_error(f"this {line.name} is also in {seen[key]}, and the server accepts it only once")
            seen[key] = f"{line.path}:{line.line}"
    if config.get("aclfile") and config.find("user"):
        yield config.make_error("user", "the server accepts no user beside an aclfile")


def find_bad_paths(config: Config, pid: int) -> Iterator[FileError]:
    """Yield the files and directories that a start needs, and that are gone or closed to the user of the process."""
    for path in dict.fromkeys(line.path for line in config.directives if line.path):
        if problem := _describe_access(pid, path, os.R_OK):
            yield FileError(path, 0, problem, path)
    names = ["logfile", "unixsocket", "aclfile"]
    if config.uses_tls:
        names += config.tls_file_directives
    lines = (*filter(None, map(config.find, names)), *config.find_all("loadmodule"), *config.find_all("dir")[:-1][-1:])
    for line in lines:
        if not (line.value.startswith("/") and not line.value.startswith("/dev/")):
            continue
        path = line.arguments[0]
        if line.name == "unixsocket" or (line.name == "logfile" and not os.path.exists(path)):
            path = os.path.dirname(path)
        if problem := _describe_access(pid, path, os.W_OK if line.name in ("dir", *names[:2]) else os.R_OK):
            yield FileError(line.path, line.line, f"{line.name}: {problem}", path)


def find_bad_state(nodes_path: str, data_path: str, pid: int) -> Iterator[FileError]:
    """Yield what is wrong with the files that the server has written itself. See ``FoundInstance`` for the paths."""
    if not os.path.exists(nodes_path) and _describe_access(pid, nodes_path, os.W_OK):
        yield FileError(nodes_path, 0, "it is gone, so a start gives another id. Send CLUSTER SAVECONFIG")
    for path in (nodes_path, data_path, *glob.glob(f"{glob.escape(data_path)}.*.*.*"), f"{data_path}.manifest"):
        mode = os.W_OK if path == nodes_path or path.endswith(".incr.aof") else os.R_OK
        with contextlib.suppress(FileNotFoundError):  # A rewrite has just replaced it.
            if (problem := _describe_access(pid, path, mode)) and os.path.exists(path):
                yield FileError(path, 0, problem, path)


def _describe_access(pid: int, path: str, mode: int) -> str:
    if not os.path.exists(path):
        # Its unit may give it mounts of its own.
        return "" if os.path.exists(f"/proc/{pid}/root{path}") else f"{path} does not exist"
    with contextlib.suppress(OSError):
        if "system.posix_acl_access" in os.listxattr(path):
            return ""
    status = read_text(f"/proc/{pid}/status")
    file = os.stat(path)
    users, groups = (" ".join(re.findall(rf"(?m)^(?:{name}):(.*)", status)).split() for name in ("Uid", "Gid|Groups"))
    shift = 6 if str(file.st_uid) in users else 3 if str(file.st_gid) in groups else 0
    if not users or "0" in users or file.st_mode >> shift & mode:
        return ""
    return f"its user may not {'write to' if mode == os.W_OK else 'read'} {path}"
