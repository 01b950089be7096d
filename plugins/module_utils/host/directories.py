# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells our entries of a directory from foreign ones. A directory with foreign entries keeps its owner and mode."""

from __future__ import annotations

import fnmatch
import os
import stat
from collections.abc import Iterable, Sequence
from typing import Literal, TypedDict, Union

from ..trust.files import find_unsafe_part
from .accounts import Account, acting_as, find_account
from .deletion import check_mount_points
from .ownership import look_up_ids
from .paths import open_directory, walk_path

#: what file systems and file servers put into their top directory
_OF_FILE_SYSTEM = ("lost+found", ".snapshot", ".zfs")
_NAMES_SHOWN = 3
#: stands in for a user that the run has not created yet
_ANY_USER = Account(65534, 65534)


class _Location(TypedDict):
    #: the variable that the operator can change
    variable: str
    path: str
    #: trusted: only root can change it. readable, writable: by ``owner``. shared: writable, on a file server.
    #: exact: it has ``owner``, ``group`` and ``mode``, as far as they are given. temporary: the role deletes it.
    kind: Literal["trusted", "readable", "writable", "shared", "exact", "temporary"]


class DirectoryNeed(_Location, total=False):
    """What a system needs of a directory. If it has no foreign entries, the role sets its owner and mode."""

    #: Patterns for the names that the system writes there. Without the key: all, once the role has used it.
    entries: Sequence[str]
    #: If it has this file, it is that of a cluster that is being adopted, and nothing in it is foreign.
    adopted_with: str
    owner: str
    group: str
    mode: str


def require_trusted(**paths: str) -> list[DirectoryNeed]:
    """Return the needs for directories in which root works by path. Each keyword is the name of a variable."""
    return [DirectoryNeed(variable=variable, path=path, kind="trusted") for variable, path in paths.items()]


def is_named(name: str, patterns: Iterable[str]) -> bool:
    """Return whether a name matches one of the shell patterns."""
    return any(fnmatch.fnmatchcase(name, pattern) for pattern in patterns)


def list_foreign(directory: Union[str, int], entries: Sequence[str]) -> list[str]:
    """Return the names in a directory, given by path or descriptor, that are not ``entries``. Raises OSError."""
    try:
        names = os.listdir(directory)
    except (FileNotFoundError, NotADirectoryError):
        return []
    except PermissionError:  # NFS with root_squash
        with acting_as(find_account(os.stat(directory).st_uid)):
            names = os.listdir(directory)
    return sorted(name for name in names if not is_named(name, [*entries, *_OF_FILE_SYSTEM]))


def name_children(directory: str, paths: Iterable[str]) -> list[str]:
    """Return the names in a directory that lead to one of these paths."""
    prefix = f"{directory.rstrip('/')}/"
    return sorted({path.removeprefix(prefix).partition("/")[0] for path in paths if path.startswith(prefix)})


def format_names(names: Sequence[str]) -> str:
    """Return the first names for a message. Another user may have chosen them."""
    return ", ".join(map(ascii, names[:_NAMES_SHOWN])) + (" and more" if len(names) > _NAMES_SHOWN else "")


def check_directory(need: DirectoryNeed) -> list[str]:
    """Return why the role cannot use a directory. Changes nothing."""
    try:
        errors = _find_errors(need)
    except OSError as error:
        errors = [str(error)]
    return [f"{need['variable']}: {error}" for error in errors]


def _find_errors(need: DirectoryNeed) -> list[str]:
    path = need["path"]
    if need["kind"] == "trusted":
        if part := find_unsafe_part(path):
            return [
                f"root relies on the files in {path}, but another user can change {part}. "
                "Choose a directory that only root can change, with all its parents"
            ]
        return []
    if not os.path.lexists(path):
        return []
    try:
        with open_directory(path) as directory:
            foreign = list_foreign(directory, need.get("entries", ()))
    except PermissionError:
        foreign = list_foreign(path, need.get("entries", ()))
    problem = f"{path} has entries that the role has not written ({format_names(foreign)})"
    if need["kind"] == "temporary":
        if foreign:
            return [f"{problem}, and the role would delete it. Choose another directory, or move them away"]
        return check_mount_points([path])
    is_adopted = "adopted_with" in need and os.path.isfile(f"{path}/{need['adopted_with']}")
    if not foreign or is_adopted or _is_met(need):
        return []
    return [
        f"{problem}, so the role changes neither its owner nor its mode. Choose a directory of its own. "
        f"Or, if it is meant for this service, {_describe_remedy(need)}"
    ]


def _is_met(need: DirectoryNeed) -> bool:
    status = os.stat(need["path"])
    if need["kind"] == "exact":
        try:
            user_id, group_id = look_up_ids(need["owner"], need.get("group"))
        except LookupError:
            return False
        has_mode = "mode" not in need or stat.S_IMODE(status.st_mode) == int(need["mode"], 8)
        return has_mode and user_id == status.st_uid and group_id in (-1, status.st_gid)
    try:
        account = find_account(need["owner"])
    except KeyError:
        if need["kind"] == "shared" and (status.st_uid or status.st_gid):
            return True  # It may belong to the same user of the other nodes.
        account = _ANY_USER
    rights = os.X_OK if need["kind"] == "readable" else os.X_OK | os.W_OK
    # By descriptor, because only the owner and mode of this directory are in question, and not those of its parents.
    with walk_path(need["path"], []) as directory, acting_as(account):
        return os.access(".", rights, dir_fd=directory, effective_ids=True)


def _describe_remedy(need: DirectoryNeed) -> str:
    if need["kind"] == "exact":
        return "set " + ", ".join(f"{key} {need.get(key)}" for key in ("owner", "group", "mode") if key in need)
    return f"let the user {need['owner']} {'read' if need['kind'] == 'readable' else 'write'} there"
