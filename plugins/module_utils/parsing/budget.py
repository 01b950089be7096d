# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Counts what includes and variables add to one configuration."""

from __future__ import annotations

import contextlib
import posixpath
from collections.abc import Iterator

from .limits import MAX_DEPTH, MAX_EXPANDED_CHARACTERS, MAX_EXPANSIONS, MAX_INCLUDES, MAX_KEY_LENGTH, MAX_PATTERN_LENGTH
from .text import TextError, check_size, check_text


def describe_depth(subject: str) -> str:
    """Return the message for something that is nested too deeply. ``subject`` is a noun in the plural."""
    return f"{subject} are nested more than {MAX_DEPTH} deep. Look for one that does not end"


def check_depth(depth: int, subject: str, line: int = 1) -> None:
    """Raise TextError past the limit. See ``describe_depth``."""
    if depth > MAX_DEPTH:
        raise TextError(describe_depth(subject), line)


def check_key_length(length: int, line: int) -> None:
    """Raise TextError if the name of a block is too long, with those of the blocks around it."""
    if length > MAX_KEY_LENGTH:
        raise TextError(f"the full name of this block has more than {MAX_KEY_LENGTH} characters. Shorten it", line)


def check_pattern(pattern: str) -> str:
    """Return the path or pattern of an include. Raises TextError if it is too long."""
    if len(pattern) > MAX_PATTERN_LENGTH:
        raise TextError(f"the path of this include has more than {MAX_PATTERN_LENGTH} characters. Shorten it")
    return pattern


class Budget:
    """All methods raise TextError past a limit. The parser then gives up, so that it is quick for any input."""

    def __init__(self) -> None:
        self._open_paths: list[str] = []
        self._characters = 0
        self._lines = 0
        self._includes = 0
        self._expansions = 0
        self._expanded_characters = 0

    def add_text(self, text: str) -> None:
        """Count the text of a file, each time that it is read. See also ``check_text``."""
        self._characters += len(text)
        self._lines += text.count("\n")
        check_size(self._characters, self._lines)
        check_text(text)

    def add_includes(self, count: int) -> None:
        """Count the files that one pattern matches. A pattern without a match counts as one."""
        self._includes += max(count, 1)
        if self._includes > MAX_INCLUDES:
            raise TextError(f"the configuration has more than {MAX_INCLUDES} includes. Include fewer files")

    def add_expansion(self, text: str) -> str:
        """Count a text that takes the place of a name, and return it."""
        self._expansions += 1
        self._expanded_characters += len(text)
        if self._expansions > MAX_EXPANSIONS or self._expanded_characters > MAX_EXPANDED_CHARACTERS:
            raise TextError(
                f"names are replaced more than {MAX_EXPANSIONS} times, or with more than {MAX_EXPANDED_CHARACTERS} "
                "characters. Look for a definition that repeats itself"
            )
        return text

    @contextlib.contextmanager
    def opening(self, path: str) -> Iterator[None]:
        """Enter a file. One that is open already is refused."""
        path = posixpath.normpath(path)
        if path in self._open_paths:
            raise TextError(f"the files include each other: {path} is open already. Remove this include")
        check_depth(len(self._open_paths), "includes")
        self._open_paths.append(path)
        try:
            yield
        finally:
            self._open_paths.pop()
