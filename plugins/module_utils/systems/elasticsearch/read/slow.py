# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part slow of the facts: what a node answers about disks, backups, certificates and the next version."""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Callable
from typing import TypeVar
from urllib.parse import quote

from ....host.certificates import WARNING_DAYS
from ....host.files import read_text
from ..config.schema import to_list
from ..config.view import Backup, Slow
from .api import ApiError, Client, Unreachable
from .local import LocalNode
from .repositories import choose_snapshot
from .storage import verify_repositories

_T = TypeVar("_T")


def read_slow(node: LocalNode, *, may_write: bool) -> Slow:
    """Return the answers of a node that has a master. One that fails does not hide the others.

    ``may_write``: whether it lets the server test its repositories.
    """
    client = node.client
    unread: dict[str, str] = {}

    def ask(key: str, read: Callable[[], _T], default: _T) -> _T:
        try:
            return read()
        except (ApiError, Unreachable) as error:
            unread[key] = str(error)
        except (LookupError, TypeError, AttributeError):
            unread[key] = f"the answer about {key} is not understood"
        return default

    return {
        "roles": ask("roles", lambda: _read_roles(client), {}),
        "disks": ask("disks", lambda: list(client.get("/_cat/allocation?format=json&bytes=b")), []),
        "backups": ask("backups", lambda: _read_backups(node), []),
        "expiring": ask("expiring", lambda: _read_expiring(node), []),
        "deprecations": ask("deprecations", lambda: _read_deprecations(client), []),
        "can_swap": ask("can_swap", lambda: _can_swap(client), False),
        "failed_repositories": ask("failed_repositories", lambda: verify_repositories(client), {}) if may_write else {},
        "unread": unread,
    }


def _read_roles(client: Client) -> dict[str, list[str]]:
    return {entry["name"]: entry["roles"] for entry in client.get("/_nodes/os")["nodes"].values()}


def _can_swap(client: Client) -> bool:
    has_swap = read_text("/proc/swaps").splitlines()[1:] and int(read_text("/proc/sys/vm/swappiness") or 60) > 1
    if not has_swap:
        return False
    return not all(entry["process"]["mlockall"] for entry in client.get("/_nodes/_local/process")["nodes"].values())


def _read_backups(node: LocalNode) -> list[Backup]:
    backups = []
    roots = to_list(node.settings.get("path.repo"))
    for name, repository in node.client.get("/_snapshot").items():
        backup = Backup(name=name, age_days=-1, beside_data="", error="")
        try:
            if newest := choose_snapshot(node.client.get(f"/_snapshot/{quote(name)}/_all").get("snapshots", ()), ""):
                backup["age_days"] = max(0.0, time.time() - newest["start_time_in_millis"] / 1000) / 86400
        except ApiError as error:
            backup["error"] = error.kind or str(error.status)
        if repository["type"] == "fs":
            path = os.path.join(*roots[:1], repository["settings"].get("location", ""))
            with contextlib.suppress(OSError):
                backup["beside_data"] = path if os.stat(path).st_dev == os.stat(node.data_dirs[0]).st_dev else ""
        backups.append(backup)
    return backups


def _read_expiring(node: LocalNode) -> list[str]:
    """Return the certificates in PKCS#12 files that expire soon. A common rule judges PEM files."""
    if not any(name.endswith(".ssl.keystore.path") for name in node.settings):
        return []
    limit = time.strftime("%Y-%m-%d", time.gmtime(time.time() + WARNING_DAYS * 86400))
    rows = node.client.call("GET", "/_ssl/certificates")
    return [
        f"{row['subject_dn']} in {row['path']} ends on {row['expiry'][:10]}"
        for row in rows
        if row["format"] != "PEM" and row["expiry"] < limit
    ]


def _read_deprecations(client: Client) -> list[str]:
    parts = client.call("GET", "/_migration/deprecations").values()
    lists = [rows for part in parts for rows in (part.values() if isinstance(part, dict) else [part])]
    return sorted({row["message"] for rows in lists for row in rows if row["level"] == "critical"})
