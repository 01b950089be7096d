# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells an unfinished change from what is left of a finished one."""

from __future__ import annotations

from collections.abc import Iterable, Mapping

from ..checkpoint.types import Summary


def find_unfinished(summaries: Mapping[str, Summary], hosts: Iterable[str]) -> str:
    """Return a host that an unfinished change has reached, or ''. ``hosts`` are all that were read.

    A run saves the state of all its hosts before it changes one, and removes no checkpoint before it has ended.
    So a change is over, or has not begun, if one of its hosts lacks the checkpoint.
    """
    ids = {host: summaries[host]["id"] if host in summaries else "" for host in hosts}
    for host, summary in summaries.items():
        is_everywhere = all(ids[other] == summary["id"] for other in summary["hosts"] if other in ids)
        if summary["has_changes"] and is_everywhere and not summary["is_kept"]:
            return host
    return ""
