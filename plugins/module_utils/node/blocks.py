# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Files that are ours as a whole, and our block of lines in a file of the operator."""

from __future__ import annotations

from collections.abc import Iterable, Sequence

from ..parsing.text import split_at_lf
from ..pipeline.rendered_files import format_mark

BEGIN = "# BEGIN steadfast.ha.node"
END = "# END steadfast.ha.node"
#: A block from the first versions has other words after these, until one of its lines changes.
_BEGIN_PREFIX = "# BEGIN steadfast.ha"
_END_PREFIX = "# END steadfast.ha"
#: In front of those lines of the operator that our block replaces.
DISABLED = "#steadfast# "


def format_own_file(lines: Sequence[str]) -> str:
    """Return the text of a file that is ours as a whole; '' without lines."""
    return "\n".join([f"# {format_mark('node')}", *lines, ""]) if lines else ""


def split_block(text: str) -> tuple[list[str], list[str]]:
    """Return the lines outside and inside of our block. A block that has lost a marker counts as the operator's."""
    lines = split_at_lf(text)
    begin = None
    for number, line in enumerate(lines):
        if line.startswith(_BEGIN_PREFIX):
            begin = number
        elif line.startswith(_END_PREFIX) and begin is not None:
            return lines[:begin] + lines[number + 1 :], [row.removesuffix("\r") for row in lines[begin + 1 : number]]
    return lines, []


def is_equivalent(text: str, other: str) -> bool:
    """Tell whether two texts differ only in empty lines and in the place of our block. Others append to files, too."""
    first, second = ([list(filter(str.strip, part)) for part in split_block(content)] for content in (text, other))
    return first == second


def remove_block(text: str) -> list[str]:
    """Return the lines of a file as they were before ``append_block``."""
    return [line.removeprefix(DISABLED) for line in split_block(text)[0]]


def append_block(lines: Iterable[str], block: Sequence[str]) -> str:
    """Return the text of the operator's lines, with our block at the end."""
    return "".join(f"{line}\n" for line in [*lines, *([BEGIN, *block, END] if block else [])])
