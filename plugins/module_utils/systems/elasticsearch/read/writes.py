# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a document through a node, as a client would. It touches no index of a user."""

from __future__ import annotations

import os
import secrets
from pathlib import Path

from ....pipeline.errors import ValidationError
from ..config.selection import VERIFY_PREFIX
from ..config.settings import ALLOCATION
from .api import ApiError, Client, Unreachable
from .local import LocalNode
from .view import read_settings

#: In a watch, a write that hangs is tried again. In seconds, beside the ten that each request has.
_WATCH_TIMEOUT_S = 0


def check_write(client: Client, timeout_s: float = 30) -> None:
    """Write a document into an index of its own, read it from every copy, and delete the index.

    Raises Unreachable and ApiError, and ValidationError if no index can be created.
    """
    index = f"{VERIFY_PREFIX}{secrets.token_hex(4)}"
    try:
        create_index(client, index, timeout_s)
        write_document(client, index, timeout_s)
        client.call("GET", f"/_cluster/health/{index}", None, {"wait_for_no_initializing_shards": "true"}, timeout_s)
        # reads go to the copies in turn, unless they name one
        for copy in client.call("GET", f"/{index}/_search_shards")["shards"][0]:
            client.call("GET", f"/{index}/_doc/1", query={"preference": f"_prefer_nodes:{copy['node']}"})
    finally:
        client.call("DELETE", f"/{index}", query={"ignore_unavailable": "true"}, extra_timeout_s=30)


def create_index(client: Client, index: str, timeout_s: float, hidden_alias: str = "") -> None:
    """With ``hidden_alias``, no wildcard matches it. Raises Unreachable, ApiError and ValidationError."""
    if read_settings(client).get(ALLOCATION, "").lower() == "none":
        raise ValidationError(f"writes to new indices fail. Remove the cluster setting {ALLOCATION}: none")
    settings = {"number_of_shards": 1, "auto_expand_replicas": "0-1"}
    body: dict[str, object] = {"settings": settings}
    if hidden_alias:
        body = {"settings": {**settings, "hidden": True}, "aliases": {hidden_alias: {"is_hidden": True}}}
    client.call("PUT", f"/{index}", body, _limit_wait(timeout_s), timeout_s)


def write_document(client: Client, target: str, timeout_s: float, *, is_alias: bool = False) -> None:
    """With ``is_alias``, the server creates no index if the target is gone. Raises Unreachable and ApiError."""
    query = {**_limit_wait(timeout_s), **({"require_alias": "true"} if is_alias else {})}
    client.call("PUT", f"/{target}/_doc/1", {"number": 1}, query, timeout_s)


def _limit_wait(timeout_s: float) -> dict[str, str]:
    """The server gives up before the client does. So its answer says what it has waited for."""
    return {"timeout": f"{timeout_s + 8:.0f}s"}


def note_writes(node: LocalNode) -> None:
    """Before a change: note if a write fails already. Then no watch takes that for a harm. Raises OSError."""
    if _try_write(node, 30):
        Path(node.service.write_mark).touch()
    else:
        Path(node.service.write_mark).unlink(missing_ok=True)


def find_new_write_error(node: LocalNode) -> str:
    """Return why a write fails that did not fail before the change, or ''."""
    return "" if os.path.exists(node.service.write_mark) else _try_write(node, _WATCH_TIMEOUT_S)


def _try_write(node: LocalNode, timeout_s: float) -> str:
    try:
        check_write(node.client, timeout_s)
    except (Unreachable, ApiError, ValidationError) as error:
        return str(error)
    return ""
