# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads whether this node can write snapshots, and the numeric ids that decide it."""

from __future__ import annotations

import contextlib
import os
import pwd
from collections.abc import Sequence

from ..config.schema import to_list
from ..config.service import Service
from ..config.settings import get_roles
from ..config.uids import Accounts
from .api import ApiError, Client, Unreachable, format_path
from .local import LocalNode

#: It runs as a program with a time limit, because a file server that is down blocks each access.
_CAN_WRITE = 'test -x "$0" && for path; do test ! -e "$path" || test -w "$path" || exit 1; done'
_TIMEOUT_S = 20


def read_accounts(service: Service, repository_paths: Sequence[str]) -> Accounts:
    """Return the id of the node's account, or else what decides it."""
    with contextlib.suppress(KeyError):
        return {"uid": pwd.getpwnam(service.service_user).pw_uid, "used_uids": [], "repository_uids": []}
    return {
        "uid": None,
        "used_uids": sorted({entry.pw_uid for entry in pwd.getpwall()}),
        "repository_uids": [os.stat(path).st_uid for path in repository_paths if os.path.isdir(path)],
    }


def _list_writable(client: Client) -> dict[str, tuple[str, str]]:
    """Return name -> type and location, for the repositories that are meant for new snapshots."""
    return {
        name: (entry["type"], entry.get("settings", {}).get("location", ""))
        for name, entry in client.get("/_snapshot").items()
        if entry["type"] != "url" and entry.get("settings", {}).get("readonly") != "true"
    }


def find_unwritable(node: LocalNode) -> dict[str, str]:
    """Return repository -> why this node cannot write to its directory. Writes nothing."""
    roots = [os.path.join(node.home, path) for path in to_list(node.settings.get("path.repo"))]
    roles = get_roles(node.settings)
    is_writer = any(role.startswith("data") for role in roles) or ("master" in roles and "voting_only" not in roles)
    if not (roots and is_writer):
        return {}
    try:
        repositories = _list_writable(node.client)
    except (ApiError, Unreachable):
        return {}  # Verify also reads them in the part slow, and reports this there.
    reasons = {}
    for name, (kind, location) in repositories.items():
        if kind != "fs":
            continue
        path = os.path.normpath(os.path.join(roots[0], location))
        root = next((root for root in roots if f"{path}/".startswith(f"{root.rstrip('/')}/")), "/")
        command = ["timeout", "--signal=KILL", str(_TIMEOUT_S), "sh", "-c", _CAN_WRITE, root, path, f"{path}/indices"]
        code = node.run_as(node.account, command)[0]
        if code == 1:
            reasons[name] = f"its account (uid {node.account.uid}) cannot write to {path}{_describe_owner(path, root)}"
        elif code:
            reasons[name] = f"{path} does not answer within {_TIMEOUT_S} s"
    return reasons


def _describe_owner(*paths: str) -> str:
    for path in paths:
        with contextlib.suppress(OSError):
            return f", which belongs to uid {os.stat(path).st_uid}"
    return ""


def verify_repositories(client: Client) -> dict[str, str]:
    """Return repository -> error of the server's own test, in which each node writes a file and deletes it.

    That also finds a directory that is not shared. Raises Unreachable, ApiError.
    """
    return {name: error for name in _list_writable(client) if (error := verify_repository(client, name))}


def verify_repository(client: Client, name: str) -> str:
    """Return the error of the server's test for one repository, or ''."""
    try:
        client.call("POST", format_path("_snapshot", name, "_verify"), extra_timeout_s=60)
    except (ApiError, Unreachable) as error:
        return str(error)[:1000]
    return ""
