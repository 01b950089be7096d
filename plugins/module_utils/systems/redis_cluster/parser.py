# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The syntax of redis.conf: writes a dictionary of directives, and reads a file back.

A line is split into words as in the daemon (``sdssplitargs``): blanks separate, double quotes know escapes.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import Any

from ...common.refusal import Refused

_KEY = re.compile(r"[a-z][a-z0-9_.-]*")
_CONTROL = re.compile(r"[\x00-\x1f\x7f]")
_PLAIN = re.compile(r"[A-Za-z0-9_./:@%+=,*~&^-]+")

#: the cluster bus is at the port of an instance plus this
BUS_OFFSET = 10000
#: a folder per running instance: its Unix socket, and copies of the files that it was started with
RUNTIME = "/run/steadfast-redis"


def quoted(value: Any) -> str:
    """Return a value as one word, in quotes when it needs them. Raises Refused."""
    text = str(value)
    if _CONTROL.search(text):
        raise Refused("a value can't contain line breaks or control characters")
    if _PLAIN.fullmatch(text):
        return text
    return '"' + text.replace("\\", "\\\\").replace('"', '\\"') + '"'


def line(key: str, value: Any) -> str:
    """Return one directive; a text may be several words, as in redis.conf. Raises Refused."""
    text = ("yes" if value else "no") if isinstance(value, bool) else str(value)
    if _CONTROL.search(text):
        raise Refused(f"{key}: a value can't contain line breaks or control characters")
    return f"{key} {text}" if text else f'{key} ""'


def rendered(settings: Mapping[str, Any]) -> str:
    """Return the file for directives by name: null leaves one out, a list is a line each, a bool yes or no.

    Raises Refused.
    """
    rows = []
    for key, value in settings.items():
        if not _KEY.fullmatch(str(key)):
            raise Refused(f"invalid directive name {key!r}: use small letters, digits and '-'")
        for item in value if isinstance(value, (list, tuple)) else [value]:
            if item is not None:
                rows.append(line(str(key), item))
    return "".join(row + "\n" for row in rows)


def directives(text: str) -> dict[str, list[str]]:
    """Return the values of a rendered file by directive, in their order; quotes stay."""
    found: dict[str, list[str]] = {}
    for row in text.splitlines():
        key, _blank, value = row.strip().partition(" ")
        if key and not key.startswith("#"):
            found.setdefault(key.lower(), []).append(value.strip())
    return found


def last(text: str, key: str, default: str = "") -> str:
    """Return the value of a directive that counts, without quotes."""
    value = directives(text).get(key, [default])[-1]
    return re.sub(r"\\(.)", r"\1", value[1:-1]) if value.startswith('"') else value


def renamed(text: str) -> dict[str, str]:
    """Return command -> its name by ``rename-command``. The name of a disabled command is empty."""
    rows = [row.partition(" ") for row in directives(text).get("rename-command", [])]
    return {old.strip("\"'").upper(): new.strip(" \"'") for old, _blank, new in rows}


def listening(text: str) -> list[str]:
    """Return the addresses of the directive ``bind`` of a rendered file, empty when it has none."""
    # '-' in front: it does not matter when the machine does not have it; '*' stands for every one
    every = {"*": "0.0.0.0", "::*": "::"}
    words = " ".join(directives(text).get("bind", [])).replace('"', "").split()
    return [every.get(word.lstrip("-"), word.lstrip("-")) for word in words]
