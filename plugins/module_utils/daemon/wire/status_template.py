# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Encodes a status that says the same as the last one. The bytes are those that :func:`.codec.encode` would give."""

from __future__ import annotations

from binascii import hexlify

from ..config.model import Key, MessageFormat, Settings
from ..protocol.message import Message
from . import frame, text
from .digest import prepare_hmac
from .envelope import HeaderFields, Identity, add_header
from .tokens import PREFIX, add_token, compute_token


class StatusTemplate:
    """The encoded parts of a native status, before and after its number. Not for crc, and without compression."""

    def __init__(self, status: Message, identity: Identity, key: Key, settings: Settings) -> None:
        self.status = status
        self._identity = identity
        self._key = key
        self._ttl = settings.ttl()
        self._has_inner_signature = settings.msgfmt is MessageFormat.CLASSIC
        self._hmac = prepare_hmac(key.secret, key.method.value)
        fields = add_header(status, identity, HeaderFields(None, 0, 0, "", self._ttl)).fields
        body = Message(fields[: [field.name for field in fields].index("seq")])
        self._body = frame.encode_frame(body)[len(frame.START) : -len(frame.END)]
        self._body_lines = text.encode_signed_lines(body)
        self._time_and_load = (-1, "")
        self._tail = self._tail_lines = b""

    def encode(self, seq: int, wall_s: int, load: str) -> bytes:
        """Return the signed datagram."""
        if (wall_s, load) != self._time_and_load:
            self._encode_tail(wall_s, load)
        token = compute_token(self._key, self._identity.name, self._identity.generation, seq)
        number = b"seq=%x" % seq
        inner = b""
        if self._has_inner_signature:
            lines = b"sx=%b\n%b%b\n%b" % (token, self._body_lines, number, self._tail_lines)
            inner = _encode_field(b"auth=" + self._sign(lines))
        framed = b"".join((PREFIX, token, b",", self._body, _encode_field(number), self._tail, inner, frame.END))
        signature = self._sign(framed)
        return b"%b%d:%b," % (framed, len(signature), signature)

    def build_message(self, seq: int, wall_s: int, load: str) -> Message:
        """Return what :meth:`encode` has sent, for a retransmission."""
        message = add_token(self.status, self._key, self._identity.name, self._identity.generation, seq)
        return add_header(message, self._identity, HeaderFields(None, seq, wall_s, load, self._ttl))

    def _encode_tail(self, wall_s: int, load: str) -> None:
        self._time_and_load = wall_s, load
        self._tail_lines = (
            f"hg={self._identity.generation:x}\nts={wall_s:x}\nld={load or 'n/a'}\nttl={self._ttl}\n".encode()
        )
        self._tail = b"".join(map(_encode_field, self._tail_lines.splitlines()))

    def _sign(self, data: bytes) -> bytes:
        return b"%d %b" % (self._key.id, hexlify(self._hmac.compute(data)))


def _encode_field(assignment: bytes) -> bytes:
    return b"%d:(0)%b," % (len(assignment) + 3, assignment)
