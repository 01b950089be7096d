# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``decode``: prints recorded datagrams as JSON, one object per file and line.

Unlike the daemon, it also parses a datagram without a valid signature. ``ok`` and ``auth.valid`` show that.
"""

from __future__ import annotations

import argparse
import json
import sys
from pathlib import Path
from typing import Any, TextIO

from ...parsing.text import decode_text
from ..config.authkeys import parse_authkeys
from ..config.model import KeyRing
from ..protocol.message import STRING, Message
from ..wire import codec
from ..wire.compression import PAYLOAD, decompress
from ..wire.digest import verify
from ..wire.errors import WireError
from ..wire.limits import MAX_DATAGRAM

#: exit codes
OK = 0
BAD_DATAGRAM = 1
BAD_KEYS = 6


def add_parser(subparsers: Any) -> None:
    """Register the command."""
    parser = subparsers.add_parser(
        "decode",
        help="show recorded datagrams as JSON",
        description="Print one JSON object per datagram and line. Exit code 1 if any is not authentic and well-formed.",
    )
    parser.add_argument("--authkeys", required=True, metavar="FILE", help="the cluster's authkeys file")
    parser.add_argument("datagrams", nargs="+", metavar="DATAGRAM", help="file with the bytes of one datagram")
    parser.set_defaults(func=run)


def run(args: argparse.Namespace) -> int:
    """Print the datagrams. Return 0 if all are valid, 1 if one is not, and 6 if authkeys is invalid."""
    keyring = _load_keyring(args.authkeys, sys.stderr)
    if keyring is None:
        return BAD_KEYS
    all_valid = True
    for name in args.datagrams:
        line = _describe_file(name, keyring)
        sys.stdout.write(json.dumps(line) + "\n")
        all_valid = all_valid and bool(line["ok"])
    return OK if all_valid else BAD_DATAGRAM


def describe_datagram(datagram: bytes, keyring: KeyRing) -> dict[str, Any]:
    """Decode and verify a datagram. Return ``ok``, ``error``, ``auth``, ``compressed`` and ``fields``.

    Binary values are lower-case hex. Of fields with the same name the first one is shown, as receivers see it.
    """
    auth: dict[str, Any] = {"id": None, "method": None, "valid": False}
    line: dict[str, Any] = {"ok": False, "error": None, "auth": auth, "compressed": None, "fields": {}}
    try:
        parts = codec.split(datagram)
        key = keyring.key(parts.signature.id)
        auth.update(id=parts.signature.id, method=None if key is None else key.method.value)
        try:
            verify(keyring, parts.signature, parts.signed)
            auth["valid"] = True
        except WireError as error:
            line["error"] = error.text
        message = codec.parse(datagram, parts)
        if message.has(PAYLOAD):
            line["compressed"], decompressed = decompress(message)
            message = codec.parse_decompressed(decompressed)
        line["fields"] = _format_fields(message)
    except WireError as error:
        line["error"] = line["error"] or error.text
    line["ok"] = line["error"] is None
    return line


def _format_fields(message: Message) -> dict[str, str]:
    fields: dict[str, str] = {}
    for item in message:
        text = item.value.decode("utf-8", "backslashreplace") if item.type == STRING else item.value.hex()
        fields.setdefault(item.name, text)
    return fields


def _describe_file(name: str, keyring: KeyRing) -> dict[str, Any]:
    try:
        with Path(name).open("rb") as file:
            datagram = file.read(MAX_DATAGRAM + 1)
    except OSError as error:
        no_auth = {"id": None, "method": None, "valid": False}
        reason = error.strerror or str(error)
        return {"file": name, "ok": False, "error": reason, "auth": no_auth, "compressed": None, "fields": {}}
    return {"file": name, **describe_datagram(datagram, keyring)}


def _load_keyring(name: str, stderr: TextIO) -> KeyRing | None:
    try:
        text = decode_text(Path(name).read_bytes())
    except OSError as error:
        stderr.write(f"{name}:1:1: error: {error.strerror or error}\n")
        return None
    authkeys = parse_authkeys(text, file=name)
    if authkeys.keyring is None:
        for diagnostic in authkeys.diagnostics:
            stderr.write(f"{diagnostic}\n")
    return authkeys.keyring
