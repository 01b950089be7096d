# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The reasons for which a datagram is rejected. Each has a counter, so that nothing is dropped silently."""

from __future__ import annotations

import enum


class Reason(enum.Enum):
    """The values are stable: they are counter names and part of the status JSON."""

    # the datagram itself
    EMPTY = "empty"
    TOO_LARGE = "too-large"
    BAD_FRAME = "bad-frame"
    BAD_NETSTRING = "bad-netstring"
    BAD_FIELD = "bad-field"
    TOO_MANY_FIELDS = "too-many-fields"
    BAD_COMPRESSION = "bad-compression"

    # who signed it
    NO_AUTH = "no-auth"
    UNKNOWN_KEY = "unknown-key"
    CRC_NOT_ACTIVE = "crc-not-active"
    BAD_DIGEST = "bad-digest"
    DIGEST_UNAVAILABLE = "digest-unavailable"

    # the control fields
    MISSING_FIELD = "missing-field"
    BAD_NUMBER = "bad-number"
    UNKNOWN_NODE = "unknown-node"
    NAME_IN_USE = "name-in-use"

    # delivery
    LOOPBACK = "loopback"
    DUPLICATE = "duplicate"
    REPLAY = "replay"
    UNKNOWN_INCARNATION = "unknown-incarnation"
    UNANSWERED = "unanswered"
    STALE_STATUS = "stale-status"
    ACK_BEYOND = "ack-beyond"
    REXMIT_BEYOND = "rexmit-beyond"
    NOT_FOR_THIS_LINK = "not-for-this-link"


#: The sender has another authkeys file.
OTHER_KEY = frozenset({Reason.BAD_DIGEST, Reason.UNKNOWN_KEY, Reason.CRC_NOT_ACTIVE})


class WireError(Exception):
    """The only exception that the wire package raises for bytes or messages that are not acceptable."""

    def __init__(self, reason: Reason, text: str) -> None:
        super().__init__(text)
        self.reason = reason
        self.text = text


def describe_duplicate_name(name: str) -> str:
    """Return the message for two machines with the same node name."""
    return (
        f"another machine is called {name}, too. If it is a clone: stop heartbeat there. If it belongs to another "
        "cluster: give that cluster its own key"
    )


def describe_unanswered(peer: str, age_s: int) -> str:
    """Return the message for an old datagram of a peer that does not show that it hears this node."""
    return (
        f"{peer} does not answer this node, and its message is {age_s} s old: a recording, or its clock is "
        f"wrong and it cannot hear this node. Compare the clocks, and allow the heartbeat port on {peer}"
    )
