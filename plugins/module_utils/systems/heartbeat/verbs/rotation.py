# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The authkeys files that lead from one key to another, by way of a temporary key.

All nodes finish a stage before the next one begins. The files of two stages in a row understand each other. So the
nodes hear each other wherever a run stops, even if a daemon restarts then. The next run begins at the first stage.
"""

from __future__ import annotations

import hmac
import re
from collections.abc import Mapping

from ....daemon.config.authkeys import HIGHEST_ID, parse_authkeys
from ....daemon.config.model import Key, KeyRing, Method
from ....pipeline.errors import ValidationError
from ..types import MARK

_NOTE = "# To finish the rotation, run steadfast.ha.heartbeat_rotate. Its temporary key has the number"


def list_stages(present: Mapping[str, str], wanted: Mapping[str, str]) -> dict[str, dict[str, str]]:
    """Return title -> host -> authkeys, from the present and the wanted file of each host. Raises ValidationError."""
    old = {host: _parse_keyring(host, text) for host, text in present.items()}
    new = {host: _parse_keyring(host, text) for host, text in wanted.items()}
    temporary = _find_temporary_key(present, old) or _make_temporary_key([*new.values(), *old.values()])
    if any(ring.key(temporary.id) for ring in new.values()):
        raise ValidationError(f"An unfinished rotation uses the key number {temporary.id}. Give your key another one")

    def format_files(rings: Mapping[str, KeyRing], *, signs: bool) -> dict[str, str]:
        return {host: _format_file(ring, temporary, signs=signs) for host, ring in rings.items()}

    return {
        "accept a temporary key": format_files(old, signs=False),
        "sign with the temporary key": format_files(old, signs=True),
        "replace the former key": format_files(new, signs=True),
        "sign with the new key": format_files(new, signs=False),
        "remove the temporary key": dict(wanted),
    }


def _parse_keyring(host: str, text: str) -> KeyRing:
    ring = parse_authkeys(text).keyring
    if ring is None:
        raise ValidationError(f"{host}: authkeys is missing or damaged. Run steadfast.ha.heartbeat first")
    if ring.signing_key().method is Method.CRC:
        raise ValidationError(
            "heartbeat_key_method: crc has no key. To change from or to crc, run steadfast.ha.heartbeat with "
            "-e ha_accept=split-during-change"
        )
    return ring


def _find_temporary_key(texts: Mapping[str, str], rings: Mapping[str, KeyRing]) -> Key | None:
    """Return the key of an interrupted rotation. Some nodes may sign with it."""
    notes = {host: re.search(rf"{re.escape(_NOTE)} (\d+)", text) for host, text in texts.items()}
    return next((rings[host].key(int(note[1])) for host, note in notes.items() if note), None)


def _make_temporary_key(rings: list[KeyRing]) -> Key:
    """Return a key with a number that no ring has. It is derived from the signing key of the first ring."""
    free = [number for number in range(HIGHEST_ID + 1) if not any(ring.key(number) for ring in rings)]
    if not free:
        raise ValidationError("heartbeat_extra_keys: a rotation needs one free key number. Remove a key first")
    key = rings[0].signing_key()
    return Key(free[-1], key.method, hmac.digest(key.secret, b"temporary", "sha256").hex().encode())


def _format_file(ring: KeyRing, temporary: Key, *, signs: bool) -> str:
    keys = [*(key for key in ring.keys if key.id != temporary.id), temporary]
    lines = [f"# {MARK}", f"{_NOTE} {temporary.id}", f"auth {temporary.id if signs else ring.active}"]
    return "\n".join([*lines, *(f"{key.id} {key.method.value} {key.secret.decode()}" for key in keys), ""])
