# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Our block of cluster members in /etc/hosts. Other lines stay, and those that contradict it become comments."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping, Sequence
from typing import TypedDict

from ..blocks import DISABLED, append_block, remove_block, split_block

_MOVED_COMMENT = "  # from a disabled line above"


class HostsEntry(TypedDict):
    """What the file needs of a member's params."""

    name: str
    addresses: list[str]
    aliases: list[str]


def list_names(member: HostsEntry) -> list[str]:
    """Return the member's name, its first part if it has dots, and its aliases. An address is not a name."""
    name = member["name"]
    names = [] if is_address(name) else [name, name.split(".", 1)[0]]
    return list(dict.fromkeys([*names, *member["aliases"]]))


def is_address(text: str) -> bool:
    """Return whether a text is an IP address."""
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return True


def list_needed_names(needs: Mapping[str, Mapping[str, Sequence[object]]]) -> list[str]:
    """Return the host names in the ``__SYSTEM_needs`` of a host."""
    entries = {str(entry) for declared in needs.values() for entry in declared.get("names", ()) if entry}
    return sorted(entry for entry in entries if not is_address(entry))


def build_rows(text: str, members: Sequence[HostsEntry]) -> list[str]:
    """Return one line for each member and address. Raises ValueError for an invalid address.

    A member that is in the block of ``text`` and not in this run keeps its lines.
    """
    names = {name.lower() for member in members for name in list_names(member)}
    rows = [
        f"{ipaddress.ip_address(address)} {' '.join(_put_full_name_first(list_names(member), text))}"
        for member in members
        for address in member["addresses"]
        if list_names(member)
    ]
    earlier = [row for row in split_block(text)[1] if _parse_names(row) and is_address(row.split()[0])]
    rows += [row for row in earlier if not row.endswith(_MOVED_COMMENT) and not _parse_names(row) & names]
    return sorted(rows, key=_get_sort_key)


def set_rows(text: str, rows: Sequence[str]) -> str:
    """Return the file with these lines in our block. Without any, return the file as it was before.

    The first match wins. So another line with the name of a member becomes a comment, and its other names move into
    the block.
    """
    own_names = {name for row in rows for name in _parse_names(row)}
    lines = []
    moved = []
    for line in remove_block(text):
        names = _parse_names(line)
        lines.append(DISABLED + line if names & own_names else line)
        if names & own_names and names - own_names:
            words = [word for word in line.partition("#")[0].split() if word.lower() not in own_names]
            moved.append(" ".join(words) + _MOVED_COMMENT)
    return append_block(lines, [*rows, *moved])


def _put_full_name_first(names: list[str], text: str) -> list[str]:
    """Put the full name from the operator's line first, because ``hostname -f`` prints the first name of a line."""
    first_names = [line.split()[1] for line in remove_block(text) if names[0].lower() in _parse_names(line)]
    full_names = [name for name in first_names if name.lower().startswith(f"{names[0].lower()}.")]
    return list(dict.fromkeys([*full_names[:1], *names]))


def _parse_names(line: str) -> set[str]:
    return set(line.partition("#")[0].lower().split()[1:])


def _get_sort_key(row: str) -> tuple[int, int]:
    address = ipaddress.ip_address(row.split(maxsplit=1)[0])
    return address.version, int(address)
