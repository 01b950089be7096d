# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whether the role may set the owner of a snapshot directory. All nodes share it, so none may take it."""

from __future__ import annotations

import os
import stat
from collections.abc import Mapping
from typing import NamedTuple, Optional

from ....host.accounts import acting_as
from ....host.directories import list_foreign
from ..config.schema import to_list
from ..read.local import LocalNode
from ..types import Config


class SharedDirectory(NamedTuple):
    """A directory of ``path.repo``, as this node sees it."""

    path: str
    #: None if it does not exist
    owner: Optional[int]
    has_files: bool
    is_writable: bool


def is_kept(directory: SharedDirectory, uid: Optional[int], uids: Mapping[str, Optional[int]]) -> bool:
    """Return whether a directory keeps its owner and mode. ``uid`` is that of this node, and ``uids`` are of all."""
    is_uid_common = len(uids) == 1 or (uid is not None and set(uids.values()) == {uid})
    if not is_uid_common:
        return True
    return bool(directory.owner) and (directory.has_files or (directory.owner == uid and directory.is_writable))


def describe_refusal(directory: SharedDirectory, user: str, uids: Mapping[str, Optional[int]]) -> str:
    """Return the error for a directory that stays as it is, and that this node could not write to."""
    owner = "does not exist" if directory.owner is None else f"belongs to uid {directory.owner}"
    ids = ", ".join(
        f"{host}: {'a new one, as that of the others is taken' if uid is None else uid}" for host, uid in uids.items()
    )
    return (
        f"elasticsearch_repository_paths: {directory.path} {owner}, and the user {user} could not write there. Its "
        f"uid is, on {ids}. Give it one uid on all nodes, and the directory to that uid. Or let all of them write there"
    )


def check_shared_directories(node: LocalNode, config: Config, *, is_new: bool) -> tuple[list[str], list[str]]:
    """Return the directories that stay as they are, and errors. Only a new node or a new directory is refused."""
    uid = node.service.account.uid or config["new_uid"]
    in_use = [] if is_new else [os.path.normpath(path) for path in to_list(node.settings.get("path.repo"))]
    kept = []
    errors = []
    for path in config["repository_dirs"]:
        directory = _read_directory(node, path, uid)
        # The unit does not start without it.
        is_lost = directory.owner is None and path in in_use
        if is_lost or not is_kept(directory, uid, config["uids"]):
            continue
        kept.append(path)
        if not directory.is_writable and path not in in_use:
            errors.append(describe_refusal(directory, node.service.service_user, config["uids"]))
    return kept, errors


def _read_directory(node: LocalNode, path: str, uid: Optional[int]) -> SharedDirectory:
    if not os.path.isdir(path):
        return SharedDirectory(path, None, has_files=False, is_writable=False)
    status = os.stat(path)
    account = node.service.account
    if account.uid:
        with acting_as(account):
            is_writable = os.access(path, os.W_OK | os.X_OK, effective_ids=True)
    else:
        is_of_group = status.st_gid == account.gid != 0 and bool(status.st_mode & stat.S_IWGRP)
        is_writable = status.st_uid == uid or is_of_group or bool(status.st_mode & stat.S_IWOTH)
    return SharedDirectory(path, status.st_uid, bool(list_foreign(path, ())), is_writable)
