# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A token at the beginning of each status that only nodes with the key can foretell.

A digest tells a forged datagram from an authentic one, but only after it was read, and a flood can bring more than can
be read. So the receiver works out the tokens of a peer's next statuses, and the kernel keeps a queue for what has one
of them. Whatever else comes in the name of that peer waits elsewhere. A copied token is of no use: its status has come.

The token is the first field, so that it is always at the same place. The C daemon ignores it.
"""

from __future__ import annotations

import binascii
import hmac
from collections.abc import Iterable

from ..config.model import Key
from ..protocol.message import STRING, Field, Message
from ..protocol.token import LENGTH, PLACE

FIELD = "sx"
_BEFORE = b"###\n10:(0)sx="


def token(key: Key, name: str, generation: int, seq: int) -> bytes:
    """The token of one status."""
    text = f"{name} {generation:x} {seq:x}".encode("utf-8", "surrogateescape")
    return binascii.b2a_base64(hmac.digest(key.secret, text, "sha256")[:3])[:LENGTH]


def with_token(message: Message, key: Key, name: str, generation: int, seq: int) -> Message:
    """The message with its token in front."""
    return Message((Field(FIELD, token(key, name, generation, seq), STRING), *message))


def read(datagram: bytes) -> bytes:
    """The token of a datagram; empty if it has none at that place, for example because it is compressed."""
    return datagram[PLACE : PLACE + LENGTH] if datagram.startswith(_BEFORE) else b""


def key_of(keys: Iterable[Key], seen: bytes, name: str, generation: int, seq: int) -> Key | None:
    """The key that a token was made with: while a key is changed, nodes use different ones."""
    return next((key for key in keys if seen and token(key, name, generation, seq) == seen), None)
