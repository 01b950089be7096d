# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes keys of a running instance to a snapshot file on this host. The module redis_restore reads such a file.

Source: src/rdb.h, and the documentation of DUMP. Its reply is the type, the value as in a snapshot, two bytes with the
version of the format, and a checksum of eight bytes.
"""

from __future__ import annotations

import os
import time
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from .....host.files import replacing_file
from .....host.paths import make_directories
from ...read.keys import scan_keys
from ...read.resp import Client, CommandError, Word
from ..transfer import READS_WHEN_DOWN

_EXPIRES_AT_MS = b"\xfc"
_LENGTH_32_BITS = b"\x80"
#: A checksum of zero is not checked.
_END = b"\xff" + bytes(8)
_FIRST_VALKEY_FORMAT = 80


class UnreadableKeyError(Exception):
    """The instance holds a key that it does not serve."""


@dataclass(frozen=True)
class DumpedKey:
    """A key with the reply to DUMP. ``expires_at`` is Unix time in milliseconds, or 0."""

    name: bytes
    payload: bytes
    expires_at: int


@dataclass(frozen=True)
class Snapshot:
    """A file with keys."""

    path: str
    key_count: int

    def __str__(self) -> str:
        return f"{self.key_count} keys in {self.path}"


def dump_keys(
    client: Client, keys: Sequence[str], before: Sequence[Sequence[Word]] = (), *, needs_all: bool = False
) -> list[DumpedKey]:
    """Return those of ``keys`` that the instance serves. ``before`` is sent ahead of each read.

    Raises Unreachable, and with ``needs_all`` UnreadableKeyError.
    """
    replies = client.pipeline(
        [command for key in keys for word in ("PTTL", "DUMP") for command in (*before, [word, key])]
    )
    replies = replies[len(before) :: len(before) + 1]
    now = int(time.time() * 1000)
    # ASK means that the key has expired or moved since the scan.
    errors = [reply for reply in replies if isinstance(reply, CommandError) and reply.code != "ASK"]
    if needs_all and errors:
        raise UnreadableKeyError(errors[0].text)
    return [
        DumpedKey(_encode(key), payload, now + ttl if ttl > 0 else 0)
        for key, ttl, payload in zip(keys, replies[::2], replies[1::2])
        if isinstance(payload, bytes) and isinstance(ttl, int)
    ]


def dump_instance(client: Client, *, needs_all: bool) -> Iterator[DumpedKey]:
    """Yield the keys of a master or a replica, also while its cluster is down.

    Raises CommandError, Unreachable, and with ``needs_all`` UnreadableKeyError.
    """
    _reply, setting = client.pipeline([["READONLY"], ["CONFIG", "GET", READS_WHEN_DOWN]])
    is_off = setting == [READS_WHEN_DOWN, "no"]
    try:
        if is_off:
            client.pipeline([["CONFIG", "SET", READS_WHEN_DOWN, "yes"]])
        for keys in scan_keys(client):
            # ASKING opens the slots that it imports.
            yield from dump_keys(client, keys, [["ASKING"]], needs_all=needs_all)
    finally:
        if is_off:
            client.pipeline([["CONFIG", "SET", READS_WHEN_DOWN, "no"]])


def write_snapshot(directory: str, name: str, keys: Iterable[DumpedKey]) -> Snapshot:
    """Write Redis keys to a new RDB file that only its owner can read. Raises OSError."""
    make_directories(directory, 0o700)
    prefix = f"{name.replace(':', '-').replace('/', '-')}-{time.strftime('%Y%m%dT%H%M%S')}-"
    path = os.path.join(directory, f"{prefix}{os.urandom(4).hex()}.rdb")
    count = 0
    version = 9
    with replacing_file(path, 0o600) as file:
        file.seek(len(_format_header(version)))
        for key in keys:
            count = count + 1
            version = int.from_bytes(key.payload[-10:-8], "little")
            if key.expires_at:
                file.write(_EXPIRES_AT_MS + key.expires_at.to_bytes(8, "little"))
            file.write(key.payload[:1] + _LENGTH_32_BITS + len(key.name).to_bytes(4, "big") + key.name)
            file.write(key.payload[1:-10])
        file.write(_END)
        file.seek(0)
        file.write(_format_header(version))
    return Snapshot(path, count)


def _format_header(version: int) -> bytes:
    """Return the first bytes of an RDB file of this format version."""
    return b"VALKEY%03d" % version if version >= _FIRST_VALKEY_FORMAT else b"REDIS%04d" % version


def _encode(text: str) -> bytes:
    return text.encode("utf-8", "surrogateescape")
