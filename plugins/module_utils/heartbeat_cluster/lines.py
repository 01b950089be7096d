# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns the role's typed variables into lines of ha.cf, authkeys and haresources.

None of the three formats can quote anything: a line ends a directive and ``#`` starts a comment wherever it stands. A
value that can't be written is refused here, where its variable can still be named, instead of being cut short silently.
"""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Mapping, Sequence
from typing import Any, Optional

from ..common.refusal import Refused

#: of a key that names none
DIGEST = "sha256"
#: the directive of ha.cf that may have a password
SECRET = "stonith_host"
_CONTROL = re.compile(r"[\x00-\x08\x0a-\x1f\x7f]")
_WORD = re.compile(r"[!-\"$-~]+")  # printable ASCII without blank and '#'


def line(name: str, value: Any) -> str:
    """Return one line of ha.cf. Booleans become on and off. Raises Refused."""
    text = ("on" if value else "off") if isinstance(value, bool) else str(value)
    shown = "(hidden)" if name == SECRET else repr(text)
    if _CONTROL.search(text) or "\n" in text:
        raise Refused(f"{name}: a value can't contain line breaks or control characters: {shown}")
    if "#" in text:
        raise Refused(f"{name}: '#' starts a comment anywhere in ha.cf, so a value can't contain it: {shown}")
    if name != "env" and text != text.strip():
        raise Refused(f"{name}: blanks around a value are lost: {shown}")
    return f"{name} {text}"


def directives(pairs: Sequence[Sequence[Any]], override: Optional[Mapping[str, Any]] = None) -> str:
    """Return the lines of ha.cf for (directive, value) pairs.

    None, '' and [] leave a directive out; a list gives one line per element. A directive in ``override`` replaces the
    pairs of that name where the first of them stands; the rest of the overrides follow at the end.
    """
    overriding = dict(override or {})
    written: list[str] = []
    seen = set()
    for name, value in pairs:
        chosen = overriding.get(name, value)
        if name in overriding and name in seen:
            chosen = None
        seen.add(name)
        written += _lines(name, chosen)
    for name, value in overriding.items():
        if name not in seen:
            written += _lines(name, value)
    return "\n".join(written)


def _lines(name: str, value: Any) -> list[str]:
    if not _WORD.fullmatch(name):
        raise Refused(f"{name!r} is not the name of a directive")
    if value is None or value in ("", []):
        return []
    return [line(name, element) for element in (value if isinstance(value, (list, tuple)) else [value])]


def _word(where: str, value: Any, forbidden: str = "") -> str:
    text = str(value)
    if not _WORD.fullmatch(text) or any(character in text for character in forbidden):
        extra = f" and {' '.join(forbidden)}" if forbidden else ""
        raise Refused(f"{where}: must be one word without blanks, '#'{extra}: {text!r}")
    return text


def address(where: str, wanted: Mapping[str, Any]) -> str:
    """Return the haresources word of one VIP: ``IPaddr::10.0.0.9/24/eth0``, ``IPv6addr::2001:db8::9/64/eth0``."""
    bare, slash, length = str(wanted["ip"]).partition("/")
    if slash:
        raise Refused(f"{where}: write {wanted['ip']} as {{ip: {bare}, prefix: {length}}}")
    try:
        ip = ipaddress.ip_address(bare)
    except ValueError as error:
        raise Refused(f"{where}: {error}") from None
    parts = [str(ip)]
    prefix, device = wanted.get("prefix"), wanted.get("device")
    if prefix not in (None, ""):
        if not 0 <= int(str(prefix)) <= ip.max_prefixlen:
            raise Refused(f"{where}: prefix {prefix} is not between 0 and {ip.max_prefixlen}")
        parts.append(str(prefix))
    if device not in (None, ""):
        if len(parts) == 1:
            raise Refused(f"{where}: with a device, the prefix of {ip} must be given too")
        parts.append(_word(f"{where}, device", device, "/\\"))
    agent = "IPaddr" if ip.version == 4 else "IPv6addr"
    if wanted.get("broadcast"):
        if len(parts) < 3:
            raise Refused(f"{where}: with a broadcast address, the device of {ip} must be given too")
        parts.append(_word(f"{where}, broadcast", wanted["broadcast"], "/\\"))
    return f"{agent}::{'/'.join(parts)}"


def service(where: str, wanted: Any) -> str:
    """Return the haresources word of one service: ``nginx`` or, with arguments, ``script::one::two``."""
    if not isinstance(wanted, Mapping):
        return _word(where, wanted, "\\")
    parts = [wanted["name"], *wanted.get("arguments", ())]
    for part in parts:
        if "::" in str(part):
            raise Refused(f"{where}: '::' separates arguments in haresources, so none can contain it: {part!r}")
    return "::".join(_word(where, part, "\\") for part in parts)


def haresources(groups: Sequence[Mapping[str, Any]]) -> str:
    """Return haresources for the role's ``heartbeat_vip_groups``: one line per group, addresses before services."""
    written = []
    for number, group in enumerate(groups, 1):
        where = f"heartbeat_vip_groups entry {number}"
        words = [address(f"{where}, address", entry) for entry in group.get("addresses") or ()]
        words += [service(f"{where}, service", entry) for entry in group.get("services") or ()]
        if not words:
            raise Refused(f"{where} ({group['node']}) has no address and no service. Give it one, or remove it")
        written.append(" ".join([_word(f"{where}, node", group["node"]), *words]))
    return "\n".join(written)


def authkeys(keys: Sequence[Mapping[str, Any]], active: int) -> str:
    """Return authkeys for keys with id, method and secret, which ``key_complaints`` has found to be writable."""
    written = [f"auth {int(active)}"]
    for key in keys:
        method = key.get("method") or DIGEST
        written.append(f"{int(key['id'])} crc" if method == "crc" else f"{int(key['id'])} {method} {key['secret']}")
    return "\n".join(written)


def key_complaints(number: int, secret: str, extra_keys: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return why authkeys can't hold these keys, one sentence each, which names the variable and never the secret.

    ``secret`` is ``heartbeat_key``: empty when the role finds or makes the key.
    """
    secrets = {"heartbeat_key": secret} if secret else {}
    for place, key in enumerate(extra_keys, 1):
        if key.get("method") != "crc":
            secrets[f"heartbeat_extra_keys entry {place}"] = str(key["secret"])
    found = [f"{variable} {wrong}" for variable, text in secrets.items() if (wrong := _unwritable(text))]
    numbers = [number, *(int(key["id"]) for key in extra_keys)]
    found += [
        f"heartbeat_extra_keys has key {twice}, the number that another key has, too (heartbeat_key_id is {number}): "
        "give each key a number of its own"
        for twice in sorted({one for one in numbers if numbers.count(one) > 1})
    ]
    return found


def _unwritable(secret: str) -> str:
    """Say what keeps a secret from being one word of authkeys; empty when nothing does."""
    if not secret:
        return "is empty: write a secret there"
    if secret.startswith("#"):
        return "begins with '#', which starts a comment in authkeys: choose another secret"
    if any(character.isspace() for character in secret):
        return "contains a blank or a line break, which authkeys cannot hold: choose a secret without"
    if not secret.isascii() or not secret.isprintable():
        return "contains a character that is not ASCII, which authkeys cannot hold: choose another secret"
    return ""


def signing_key(text: str) -> Optional[tuple[int, str, str]]:
    """Return (id, method, secret) of the key that an authkeys file signs with; None when it has none with a secret."""
    active, found = None, {}
    for words in (row.split() for row in text.splitlines()):
        if not words or words[0].startswith("#"):
            continue
        if words[0].startswith("a") and len(words) > 1:
            active = words[1]
        elif len(words) > 2:
            found[words[0]] = (words[1], words[2])
    if active is None or active not in found or not active.isdigit():
        return None
    method, secret = found[active]
    return int(active), method, secret
