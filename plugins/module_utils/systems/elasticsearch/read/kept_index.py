# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The test write of steadfast-health: verify's document, in a hidden index that the elected master renews each day.

An index for each write, as in verify, would fill the master's log, and turn the cluster yellow for a moment each time.
The name of the index has the time of its creation. So one in a snapshot rarely has the name of the present one.
"""

from __future__ import annotations

import contextlib
import re

from ....pipeline.errors import ValidationError
from ..config.selection import VERIFY_PREFIX
from ..config.view import View
from .api import ApiError, Client, Unreachable
from .writes import create_index, write_document

_PREFIX = f"{VERIFY_PREFIX}health-"
#: A new index shows that indices can be created, and is never too old for an upgrade.
_LIFETIME_S = 86400
#: Before that, a write to an index that was just deleted would create one that is not hidden.
_OLDEST_VERSION = (7, 10)
_NOT_FOUND = "index_not_found_exception"


def find_write_error(client: Client, view: View, version: str, now: int) -> str:
    """Write through this node, and return why that fails, or ''. ``now``: seconds since 1970."""
    if tuple(map(int, re.findall(r"\d+", version))) < _OLDEST_VERSION:
        return ""
    indices = sorted(name for name in view["index_versions"] if re.fullmatch(rf"{_PREFIX}\d+", name))
    try:
        if view["master"] == view["name"]:
            _write_as_master(client, indices, now)
        elif indices:
            write_document(client, _name_alias(indices[-1]), 0, is_alias=True)
    except (Unreachable, ApiError, ValidationError) as error:
        is_just_deleted = isinstance(error, ApiError) and error.kind == _NOT_FOUND
        return "" if is_just_deleted else str(error)
    return ""


def _write_as_master(client: Client, indices: list[str], now: int) -> None:
    """Raises Unreachable, ApiError and ValidationError."""
    fresh = [name for name in indices if abs(now - int(name.removeprefix(_PREFIX))) < _LIFETIME_S]
    index = fresh[-1] if fresh else f"{_PREFIX}{now}"
    try:
        if not fresh:
            create_index(client, index, 0, _name_alias(index))
        write_document(client, _name_alias(index), 0, is_alias=True)
    except ApiError as error:
        # An index without a copy would keep the cluster red, and one without its alias is of no use.
        # The next run creates another one.
        if error.status == 503 or error.kind in (_NOT_FOUND, "index_closed_exception"):
            _delete_index(client, index)
        raise
    # The other nodes write to the last one. So the former index stays until the run after this one.
    for name in indices if fresh else ():
        if name != index:
            _delete_index(client, name)


def _name_alias(index: str) -> str:
    return f"{index}-alias"


def _delete_index(client: Client, index: str) -> None:
    """That fails during a snapshot. The next run tries again."""
    with contextlib.suppress(ApiError):
        client.call("DELETE", f"/{index}")
