# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A hosts file with a block of cluster members: other lines stay, contradicting ones become comments."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from typing import Any

from .chore import DISABLED, original, split, with_block

_REST = "  # from a disabled line above"


def names_of(member: Mapping[str, Any]) -> list[str]:
    """The member's name, its first part if it has dots, and its aliases; each once. An address is no name."""
    name = str(member["name"])
    names = [] if is_address(name) else [name, name.split(".", 1)[0]]
    return list(dict.fromkeys([*names, *map(str, member.get("aliases") or ())]))


def is_address(text: str) -> bool:
    """Tell whether a text is an IP address."""
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return True


def rows(text: str, members: Sequence[Mapping[str, Any]]) -> list[str]:
    """Return one line per member and address. Raises ValueError for an invalid address.

    A member that is in the block of ``text`` and not in this run keeps its lines.
    """
    told = {name.lower() for member in members for name in names_of(member)}
    found = [
        f"{ipaddress.ip_address(str(address))} {' '.join(_full_name_first(names_of(member), text))}"
        for member in members
        for address in member["addresses"]
        if names_of(member)
    ]
    earlier = [row for row in split(text)[1] if _names(row) and is_address(row.split()[0]) and not row.endswith(_REST)]
    return sorted(found + [row for row in earlier if not _names(row) & told], key=_by_address)


def with_rows(text: str, block: Sequence[str]) -> str:
    """Return the hosts file with these lines in our block; without any, the file as it was before.

    The first match wins. So another line with the name of a member becomes a comment, and its other names move into
    the block.
    """
    ours = {name for row in block for name in _names(row)}
    lines, rests = [], []
    for line in original(text):
        lines.append(DISABLED + line if _names(line) & ours else line)
        if _names(line) & ours and _names(line) - ours:
            rests.append(" ".join(word for word in line.partition("#")[0].split() if word.lower() not in ours) + _REST)
    return with_block(lines, [*block, *rests])


def _full_name_first(names: list[str], text: str) -> list[str]:
    """``hostname -f`` prints the first name of a line, so the domain that the operator's line has must stay."""
    firsts = [line.split()[1] for line in original(text) if names[0].lower() in _names(line)]
    full = [name for name in firsts if name.lower().startswith(f"{names[0].lower()}.")]
    return list(dict.fromkeys([*full[:1], *names]))


def _names(line: str) -> set[str]:
    return set(line.partition("#")[0].lower().split()[1:])


def _by_address(row: str) -> tuple[int, int]:
    address = ipaddress.ip_address(row.split(maxsplit=1)[0])
    return address.version, int(address)
