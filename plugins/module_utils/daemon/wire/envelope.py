# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The control fields of a message: who sends it, to whom, which number it has.

Type-specific fields come first in their creator's order; control fields follow in the fixed order
``destuuid src srcuuid seq hg ts ld ttl``. ``src`` keeps its place where the creator already wrote one.
Source: Linux-HA heartbeat 3.0.6 wire format, as measured (header fields).
"""

from __future__ import annotations

import re
from dataclasses import dataclass
from typing import NamedTuple

from ..protocol.message import BINARY, STRING, Field, Message
from .errors import Reason, WireError
from .limits import MAX_HEX_DIGITS, MAX_NODE_NAME, MAX_STATUS

_HEX = re.compile(f"[0-9a-fA-F]{{1,{MAX_HEX_DIGITS}}}")
_DECIMAL = re.compile("[0-9]{1,19}")
_UUID_LENGTH = 16
_NO_UUID = bytes(_UUID_LENGTH)


@dataclass(frozen=True)
class Identity:
    """This node: its name (lower case), the 16 bytes of ``hb_uuid``, and the generation of this start."""

    name: str
    uuid: bytes
    generation: int


@dataclass(frozen=True)
class Envelope:
    """The control fields of a received message. ``seq`` is None for ``NS_*`` messages; absent uuids are None."""

    kind: str
    src: str
    srcuuid: bytes | None
    dest: str | None
    destuuid: bytes | None
    seq: int | None
    generation: int
    ts: int

    def is_for_node(self, identity: Identity) -> bool:
        """Return whether the message is for this node or for all. If it has a uuid, that decides."""
        if self.destuuid is not None:
            return self.destuuid == identity.uuid
        return self.dest is None or self.dest == identity.name


def parse_envelope(message: Message) -> Envelope:
    """Return the control fields of a decoded message; raises WireError (MISSING_FIELD, BAD_NUMBER, BAD_FIELD)."""
    kind = _read_required_field(message, "t")
    src = _read_required_field(message, "src").lower()
    if len(src) >= MAX_NODE_NAME or len(message.get("st")) >= MAX_STATUS:
        raise WireError(Reason.BAD_FIELD, f"node name or status of {kind[:20]!r} is too long")
    ts = read_hex_field(message, "ts")
    if ts == 0:
        raise WireError(Reason.BAD_NUMBER, "the time stamp of the message is zero")
    dest = message.get("dest").lower()
    return Envelope(
        kind=kind,
        src=src,
        srcuuid=_read_uuid(message, "srcuuid"),
        dest=dest or None,
        destuuid=_read_uuid(message, "destuuid"),
        seq=None if kind.startswith("NS_") else read_hex_field(message, "seq"),
        generation=read_hex_field(message, "hg") if message.has("hg") else 0,
        ts=ts,
    )


class HeaderFields(NamedTuple):
    """The header fields that the sender adds. ``seq`` is None for ``NS_*`` messages."""

    destuuid: bytes | None
    seq: int | None
    wall_s: int
    load: str
    ttl: int


def add_header(message: Message, identity: Identity, header: HeaderFields) -> Message:
    """Return the message with its control fields."""
    src = _make_string_field("src", identity.name)
    fields = [src if item.name == "src" else item for item in message]
    if header.destuuid is not None:
        fields.append(Field("destuuid", header.destuuid, BINARY))
    if src not in fields:
        fields.append(src)
    fields.append(Field("srcuuid", identity.uuid, BINARY))
    if header.seq is not None:
        fields.append(_make_string_field("seq", f"{header.seq:x}"))
    fields += [_make_string_field("hg", f"{identity.generation:x}"), _make_string_field("ts", f"{header.wall_s:x}")]
    if header.seq is not None:
        fields.append(_make_string_field("ld", header.load or "n/a"))
    fields.append(_make_string_field("ttl", str(header.ttl)))
    return Message(tuple(fields))


def build_ping_message(name: str, kind: str, wall_s: int) -> Message:
    """Build the message for an ICMP echo request to a ping node or group. It comes back unchanged."""
    pairs: list[Field] = [
        _make_string_field("t", "NS_st"),
        _make_string_field("st", "ping"),
        _make_string_field("info", kind),
    ]
    return Message((*pairs, _make_string_field("src", name), _make_string_field("ts", f"{wall_s:x}")))


def read_hex_field(message: Message, name: str) -> int:
    """Return a mandatory hexadecimal field; raises WireError."""
    return _read_number(message, name, 16)


def read_decimal_field(message: Message, name: str) -> int:
    """Return a mandatory decimal field; raises WireError."""
    return _read_number(message, name, 10)


def _read_number(message: Message, name: str, base: int) -> int:
    digits = _read_required_field(message, name)
    if (_HEX if base == 16 else _DECIMAL).fullmatch(digits) is None:
        raise WireError(Reason.BAD_NUMBER, f"field {name!r} is not a number: {digits[:24]!r}")
    return int(digits, base)


def _read_required_field(message: Message, name: str) -> str:
    value = message.get(name)
    if not value:
        raise WireError(Reason.MISSING_FIELD, f"no field {name!r}")
    return value


def _read_uuid(message: Message, name: str) -> bytes | None:
    item = message.field(name)
    if item is None or item.value == _NO_UUID:
        return None
    if len(item.value) != _UUID_LENGTH:
        raise WireError(Reason.BAD_FIELD, f"field {name!r} is not a uuid")
    return item.value


def _make_string_field(name: str, value: str) -> Field:
    return Field(name, value.encode("utf-8", "surrogateescape"), STRING)
