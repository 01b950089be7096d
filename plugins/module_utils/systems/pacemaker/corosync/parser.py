# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The syntax of corosync.conf(5): reads a text into a tree of sections, and writes one.

A section is a list of pairs: a key with a text, or the name of a section within it with that section. Order is kept,
because nodes and links are told apart by it.
"""

from __future__ import annotations

import re
from collections.abc import Mapping
from typing import NamedTuple, Union

from ..common.refusal import Refused

HEADER = "# Ansible managed: role steadfast.ha.pacemaker\n"

Section = list[tuple[str, Union[str, "Section"]]]

_CONTROL = re.compile(r"[\x00-\x1f\x7f]")


class Node(NamedTuple):
    """A node of the nodelist. ``addresses``: link -> address."""

    name: str
    addresses: Mapping[int, str]
    votes: int = 1


def parse(text: str) -> Section:
    """Return the tree of a file. Raises Refused with the number of the line."""
    root: Section = []
    stack = [root]
    for number, line in enumerate(map(str.strip, text.splitlines()), start=1):
        if not line or line.startswith("#"):
            continue
        if line == "}":
            if len(stack) == 1:
                raise Refused(f"corosync.conf line {number}: a brace is closed that was not opened")
            stack.pop()
        elif line.endswith("{"):
            inner: Section = []
            stack[-1].append((line[:-1].strip(), inner))
            stack.append(inner)
        elif ":" in line:
            key, value = line.split(":", 1)
            stack[-1].append((key.strip(), value.strip()))
        else:
            raise Refused(f"corosync.conf line {number}: neither a section nor 'key: value': {line!r}")
    if len(stack) != 1:
        raise Refused("corosync.conf: a section is not closed")
    return root


def render(section: Section, depth: int = 0) -> str:
    """Return the text of a tree. Raises Refused for a value that a line can't hold."""
    indent = "    " * depth
    lines = []
    for key, value in section:
        if not isinstance(value, str):
            lines.append(f"{indent}{key} {{\n{render(value, depth + 1)}{indent}}}\n")
        elif _CONTROL.search(value) or value != value.strip() or not value:
            raise Refused(f"{key}: has to be one line without blanks around it, not {value!r}")
        else:
            lines.append(f"{indent}{key}: {value}\n")
    return "".join(lines)


def values(section: Section) -> dict[str, str]:
    """Return what a section itself says, without its inner sections."""
    return {key: value for key, value in section if isinstance(value, str)}


def flat(root: Section) -> dict[str, str]:
    """Return a file as corosync's own map of keys names it.

    Such as ``nodelist.node.0.ring0_addr`` or ``totem.interface.1.knet_link_priority``.
    """
    found: dict[str, str] = {}

    def walk(section: Section, prefix: str) -> None:
        count = 0
        for key, value in section:
            if isinstance(value, str):
                found[f"{prefix}{key}"] = value
            elif key == "node":
                walk(value, f"{prefix}node.{count}.")
                count += 1
            elif key == "interface":
                number = values(value).get("linknumber", "0")
                walk([pair for pair in value if pair[0] != "linknumber"], f"{prefix}interface.{number}.")
            else:
                walk(value, f"{prefix}{key}.")

    walk(root, "")
    return found


def keys_of(text: str) -> dict[str, str]:
    """Return the map of keys of a file; empty for a damaged one."""
    try:
        return flat(parse(text))
    except Refused:
        return {}


def nodes_in(keys: Mapping[str, str]) -> dict[int, Node]:
    """Return number -> node of a map of keys."""
    found = {}
    for key, number in keys.items():
        if key.startswith("nodelist.node.") and key.endswith(".nodeid") and number.isdigit():
            at = key.removesuffix("nodeid")
            addresses = {link: keys[f"{at}ring{link}_addr"] for link in range(8) if f"{at}ring{link}_addr" in keys}
            found[int(number)] = Node(
                keys.get(f"{at}name", addresses.get(0, "")), addresses, int(keys.get(f"{at}quorum_votes", "1"))
            )
    return found
