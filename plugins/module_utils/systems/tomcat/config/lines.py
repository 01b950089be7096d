# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lines of a configuration file with their places, so that a message can name file and line."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from ....host.files import read_text
from ....parsing.limits import MAX_LINES
from ....parsing.text import TextError, check_text
from ....pipeline.rendered_files import RenderedFile, format_location


class Line(NamedTuple):
    """One line without its line break. ``where`` is the start of a message about it."""

    where: str
    text: str


@dataclass
class Remarks:
    """What a parser has to say about lines that are no errors. Each entry has the place and the remark."""

    #: lines without an effect
    ignored: list[Line] = field(default_factory=list)
    #: lines that the parser cannot judge
    unchecked: list[Line] = field(default_factory=list)

    def format(self) -> list[str]:
        """Return each remark once, as a message."""
        messages = [f"{where}: {text}" for where, text in self.ignored]
        messages += [f"{where}: not checked: {text}" for where, text in self.unchecked]
        return list(dict.fromkeys(messages))


def split_text(text: str, prefix: str) -> list[Line]:
    """Return the lines of a text. Each place is ``prefix`` and the line number. See also ``check_lines``."""
    return [Line(f"{prefix}{number}", line) for number, line in enumerate(text.split("\n", MAX_LINES + 1), 1)]


def check_lines(lines: Sequence[Line]) -> list[str]:
    """Return an error if these are not the lines of a text within the limits. See ``check_text``."""
    try:
        check_text("\n".join(line.text for line in lines))
    except TextError as error:
        return [f"{lines[error.line - 1].where}: {error}"]
    return []


def split_rendered(file: RenderedFile) -> list[Line]:
    """Return the lines of a rendered file."""
    return [Line(format_location(file, number), line) for number, line in enumerate(file["text"].split("\n"), 1)]


def read_lines(path: str) -> list[Line]:
    """Return the lines of a file on this node. A missing file is empty."""
    return split_text(read_text(path), f"{path}:")
