# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the keys and the function libraries of a server."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from typing import Any

from ..config.slots import SLOTS
from .resp import Client, CommandError, Credentials, Word

BATCH = 200


def connect(address: str, credentials: Credentials) -> Client:
    """Connect to host:port. Raises Unreachable, CommandError."""
    host, _colon, port = address.rpartition(":")
    return Client(host, int(port), credentials)


def call_all(client: Client, commands: Sequence[Sequence[Word]]) -> list[Any]:
    """Send several commands at once. Raises the first CommandError, Unreachable."""
    answers = client.pipeline(commands)
    for answer in answers:
        if isinstance(answer, CommandError):
            raise answer
    return answers


def scan_keys(client: Client) -> Iterator[list[str]]:
    """Yield the names of all keys that have not expired, in batches. Raises CommandError, Unreachable."""
    cursor = ""
    while cursor != "0":
        cursor, keys = client.call("SCAN", cursor or "0", "COUNT", BATCH)
        yield keys


def count_keys_by_slot(client: Client) -> dict[int, int]:
    """Return slot -> number of keys, for the slots that have any. Raises CommandError, Unreachable."""
    counts = call_all(client, [[b"CLUSTER", b"COUNTKEYSINSLOT", slot] for slot in range(SLOTS)])
    return {slot: count for slot, count in enumerate(counts) if count}


def measure_keys(client: Client, keys: Sequence[str]) -> list[int]:
    """Return the bytes of each key, or 1 where the server does not tell. Raises Unreachable.

    They lack the tables of the server, and the values of some modules. So use them as shares of ``Usage.data``.
    """
    replies = client.pipeline([["MEMORY", "USAGE", key] for key in keys])
    return [reply if isinstance(reply, int) else 1 for reply in replies]


def read_libraries(client: Client) -> dict[str, str]:
    """Return the code of the function libraries by name. Servers before Redis 7 have none."""
    answer = client.pipeline([["FUNCTION", "LIST", "WITHCODE"]])[0]
    rows = [] if isinstance(answer, CommandError) else [dict(zip(row[::2], row[1::2])) for row in answer]
    return {row["library_name"]: row["library_code"] for row in rows}
