# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Counts datagrams by peer, link and result, for metrics.

Reasons of rejection are grouped, and unknown senders have no name. That keeps the number of series small.
"""

from __future__ import annotations

from .errors import Reason

OK = "ok"
LOST = "lost"

#: reason of refusal -> result. ``own``: our own multicast or broadcast coming back; ``foreign``: authentic, but from a
#: node that is not configured, or not meant for this link.
RESULTS: dict[Reason, str] = {
    Reason.EMPTY: "malformed",
    Reason.TOO_LARGE: "malformed",
    Reason.BAD_FRAME: "malformed",
    Reason.BAD_NETSTRING: "malformed",
    Reason.BAD_FIELD: "malformed",
    Reason.TOO_MANY_FIELDS: "malformed",
    Reason.BAD_COMPRESSION: "malformed",
    Reason.MISSING_FIELD: "malformed",
    Reason.BAD_NUMBER: "malformed",
    Reason.ACK_BEYOND: "malformed",
    Reason.REXMIT_BEYOND: "malformed",
    Reason.NO_AUTH: "badauth",
    Reason.BAD_DIGEST: "badauth",
    Reason.CRC_NOT_ACTIVE: "badauth",
    Reason.DIGEST_UNAVAILABLE: "badauth",
    Reason.UNKNOWN_KEY: "badkey",
    Reason.UNKNOWN_NODE: "foreign",
    Reason.NAME_IN_USE: "foreign",
    Reason.NOT_FOR_THIS_LINK: "foreign",
    Reason.LOOPBACK: "own",
    Reason.DUPLICATE: "dup",
    Reason.STALE_STATUS: "old",
    Reason.REPLAY: "replay",
    Reason.UNKNOWN_INCARNATION: "replay",
    Reason.UNANSWERED: "replay",
}


class Traffic:
    """Counts datagrams by (peer, link, result)."""

    def __init__(self) -> None:
        self._counts: dict[tuple[str, str, str], int] = {}

    def count(self, peer: str, link: str, result: str, number: int = 1) -> None:
        """Add to a counter. ``peer`` and ``link`` are empty if they are unknown."""
        key = (peer, link, result)
        self._counts[key] = self._counts.get(key, 0) + number

    def as_list(self) -> list[dict[str, str | int]]:
        """Return the counters as sorted JSON objects."""
        return [
            {"peer": peer, "link": link, "result": result, "count": count}
            for (peer, link, result), count in sorted(self._counts.items())
        ]
