# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Errors and warnings about a configuration file, with their position. Parsers collect them and do not raise."""

from __future__ import annotations

import difflib
import enum
import functools
from collections.abc import Iterable
from dataclasses import dataclass

from ...parsing.text import TextError, check_text, show_undecoded
from .text import Word

#: file, line and column; both count from 1
Position = tuple[str, int, int]
#: names an item of a file, e.g. ``("device", "eth0")`` or ``("resource", group key, resource text)``
PositionKey = tuple[str, ...]

_MAX_WORD_LENGTH = 60


class Severity(enum.Enum):
    """An error stops the daemon from starting (exit code 6). A warning is only printed."""

    ERROR = "error"
    WARNING = "warning"


@dataclass(frozen=True)
class Diagnostic:
    """One finding. ``line`` and ``column`` count from 1, columns in characters; ``nearest`` is the valid word
    closest to the wrong ``word``, if any is close."""

    severity: Severity
    file: str
    line: int
    column: int
    message: str
    word: str | None = None
    nearest: str | None = None

    def __str__(self) -> str:
        return self.describe(f"{self.severity.value}: ")

    def describe(self, prefix: str = "") -> str:
        """Return place and message, with ``prefix`` between them."""
        suggestion = f" (did you mean '{self.nearest}'?)" if self.nearest else ""
        return f"{self.file}:{self.line}:{self.column}: {prefix}{self.message}{suggestion}"

    def as_dict(self) -> dict[str, str | int | None]:
        """Return the finding as plain JSON values."""
        return {
            "severity": self.severity.value,
            "file": self.file,
            "line": self.line,
            "column": self.column,
            "message": self.message,
            "word": self.word,
            "nearest": self.nearest,
        }


class Findings:
    """Collects the diagnostics of one file, and the positions of its items for later checks."""

    def __init__(self, file: str) -> None:
        self.file = file
        self.positions: dict[PositionKey, Position] = {}
        self._diagnostics: list[Diagnostic] = []

    def add(
        self,
        severity: Severity,
        where: Word | None,
        message: str,
        nearest: str | None = None,
        *,
        quote: bool = True,
    ) -> None:
        """Report ``message`` at ``where`` (None: about the file as a whole, shown at 1:1).
        ``quote=False`` keeps the word itself out of the finding: it may be a secret."""
        line, column = (where.line, where.column) if where is not None else (1, 1)
        word = where.text if where is not None and quote else None
        self._diagnostics.append(Diagnostic(severity, self.file, line, column, message, word, nearest))

    def error(self, where: Word | None, message: str, nearest: str | None = None, *, quote: bool = True) -> None:
        """Report an error. ``nearest`` is the word for "did you mean"."""
        self.add(Severity.ERROR, where, message, nearest, quote=quote)

    def warning(self, where: Word | None, message: str, nearest: str | None = None, *, quote: bool = True) -> None:
        """Report a warning."""
        self.add(Severity.WARNING, where, message, nearest, quote=quote)

    def check_readable(self, text: str) -> bool:
        """Return whether a text consists of lines, and is within the limits. Report an error if not."""
        try:
            check_text(text)
        except TextError as error:
            self.error(Word("", error.line, 1), str(error), quote=False)
            return False
        return True

    def record_position(self, key: PositionKey, where: Word) -> None:
        """Record the position of an item. The first position counts."""
        self.positions.setdefault(key, (self.file, where.line, where.column))

    @property
    def failed(self) -> bool:
        """Whether an error was reported."""
        return any(item.severity is Severity.ERROR for item in self._diagnostics)

    def list_sorted(self) -> tuple[Diagnostic, ...]:
        """Return all diagnostics, sorted by line and column."""
        return tuple(sorted(self._diagnostics, key=lambda item: (item.line, item.column)))


def escape_word(word: str) -> str:
    """Make a word safe for a message: escape control characters, and shorten it if it is long."""
    cut = word if len(word) <= _MAX_WORD_LENGTH else word[:_MAX_WORD_LENGTH] + "…"
    return "".join(letter if letter.isprintable() else f"\\x{ord(letter):02x}" for letter in show_undecoded(cut))


def find_nearest(word: str, candidates: Iterable[str]) -> str | None:
    """Return the candidate closest to ``word``: equal but for case, else similar; None when nothing is close."""
    return _find_nearest_cached(word, tuple(candidates))


@functools.lru_cache(maxsize=64)
def _find_nearest_cached(word: str, known: tuple[str, ...]) -> str | None:
    """Find the most similar candidate. The result is cached, because a typo is often repeated in many lines."""
    folded = word.casefold()
    for candidate in known:
        if candidate.casefold() == folded:
            return candidate
    # The comparison is quadratic in the word's length, and no valid word is long.
    close = difflib.get_close_matches(word[:_MAX_WORD_LENGTH], known, n=1, cutoff=0.6)
    return close[0] if close else None


def find_nearest_node(name: str, nodes: Iterable[str]) -> str | None:
    """Return the node name closest to ``name``; a host's short and full names count as close."""
    known = list(nodes)
    host = name.split(".", 1)[0]
    for node in known:
        if node.split(".", 1)[0] == host:
            return node
    return find_nearest(name, known)


def join_with_and(words: Iterable[str]) -> str:
    """Quote and join words: ``'a', 'b' and 'c'``."""
    return _join_quoted(words, "and")


def join_with_or(words: Iterable[str]) -> str:
    """Quote and join words: ``'a', 'b' or 'c'``."""
    return _join_quoted(words, "or")


def _join_quoted(words: Iterable[str], last: str) -> str:
    quoted = [f"'{word}'" for word in words]
    if len(quoted) < 2:
        return "".join(quoted)
    return ", ".join(quoted[:-1]) + f" {last} " + quoted[-1]
