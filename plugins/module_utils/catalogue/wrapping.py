# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Fits what we print into 120 columns. Commands to paste, paths and diffs stay whole, and may be longer."""

from __future__ import annotations

import itertools
import re
import textwrap
from collections.abc import Sequence

WIDTH = 120
#: A table does not wrap a column to less than this.
_NARROWEST_COLUMN = 20
_KEPT_WHOLE = re.compile(
    r"""
    (?:Run:|ansible-playbook)\ .*?(?=\ \[\w+:\ |$)                      # the command of a finding, or of a next step
    | (?<!\w)'[^']{1,100}'(?!\w) | (?<!\w)"[^"]{1,100}"(?!\w)           # a quoted command or value
    | \b(?:systemctl|journalctl|hbctl|nft|cp)\ .*?(?=[.,;]\ |\)|\ \[\w+:\ |$)
    | (?:steadfast\.ha\.\w+)?(?:\ -e\ (?:'[^']*'|\S+))+                 # a playbook and its options
    | ha_accept:\ \[.*\]
    | \[(?:high|medium|advice):\ \S+
    """,
    re.VERBOSE,
)
_DIFF_START = re.compile(r"--- |@@ |new: .*, except:$")
_LIST_MARK = re.compile(r" *(?:[-*] |\d+\. )?")


def wrap_text(text: str, width: int = WIDTH) -> str:
    """Return the text with its long lines wrapped. A line keeps its indent, and an item of a list hangs."""
    lines = []
    is_diff = False
    for line in text.split("\n"):
        is_diff = bool(_DIFF_START.match(line)) or (is_diff and line.startswith(("+", "-", " ", "\\")))
        lines += [line] if is_diff or len(line) <= width else _wrap_line(line, width)
    return "\n".join(lines)


def wrap_rows(rows: Sequence[Sequence[str]]) -> list[Sequence[str]]:
    """Return the rows of a table with two spaces between its columns, so that it fits. A row may become several."""
    columns = [[line for cell in column for line in cell.split("\n")] for column in zip(*rows)]
    widths = [max(map(len, column)) for column in columns]
    words = [[word for line in column for word in _wrap_line(line, 1)] for column in columns]
    least_widths = [max([_NARROWEST_COLUMN, *map(len, column)]) for column in words]
    for _excess in range(sum(widths) + 2 * (len(widths) - 1) - WIDTH):
        if shrinkable := [index for index, width in enumerate(widths) if width > least_widths[index]]:
            widths[max(shrinkable, key=lambda index: widths[index])] -= 1
    wrapped: list[Sequence[str]] = []
    for row in rows:
        cells = [wrap_text(cell, width).split("\n") for cell, width in zip(row, widths)]
        wrapped += itertools.zip_longest(*cells, fillvalue="")
    return wrapped


def _wrap_line(line: str, width: int) -> list[str]:
    mark = _LIST_MARK.findall(line)[0]
    # textwrap does not break at NUL.
    joined = _KEPT_WHOLE.sub(lambda match: re.sub(r"(?<=.) ", "\0", match[0]), line.removeprefix(mark))
    wrapper = textwrap.TextWrapper(width, mark, " " * len(mark), break_long_words=False, break_on_hyphens=False)
    return [part.replace("\0", " ") for part in wrapper.wrap(joined)]
