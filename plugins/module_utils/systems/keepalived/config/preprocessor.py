# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resolves comments, includes, parameters, conditions and sequences in keepalived.conf.

Source of the rules: keepalived.conf(5), versions 2.2 and 2.3, and tests against the program.
"""

from __future__ import annotations

import glob
import os
import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from ....host.files import read_text
from ....parsing.budget import Budget, check_depth, check_pattern
from ....parsing.text import BYTE_ORDER_MARK, HAS_BYTE_ORDER_MARK, TextError, check_line_length, check_size

#: Returns path and text of each file that matches an absolute pattern, in the order of their names.
ReadFiles = Callable[[str], Sequence["tuple[str, str]"]]

#: keepalived reads bytes, so a no-break space is none of them.
_BLANKS = " \t\r\f\v\n"

_COMMENT = re.compile(r'("[^"]*")|[#!].*')
_CONDITION = re.compile(r"@(\^?)(\S*)\s*(.*)")
_DEFINITION = re.compile(r"\$([A-Za-z_]\w*)\s*=\s*(.*)")
_PARAMETER = re.compile(r"\$\{([A-Za-z_]\w*)\}|\$([A-Za-z_]\w*)(?!\S)")
_LOOP = re.compile(r"~(SEQx?|LST)\s*\(([^(){}]*)\)\s*(.*)")
_INCLUDE = re.compile(r"include[rmwba]?\s+(.*)")
_ALTERNATIVES = re.compile(r"\{([^{}]*)\}")
_UNKNOWN_PARAMETER = re.compile(r"\$\{[^}]*\}?")


class Line(NamedTuple):
    """A line as keepalived's parser gets it."""

    text: str
    path: str
    number: int


class _CutOffError(Exception):
    """Ends the reading. The text of ``line`` is the reason."""

    def __init__(self, line: Line) -> None:
        super().__init__(line.text)
        self.line = line


@dataclass
class Preprocessor:
    """Reads one configuration."""

    #: what ``@name`` is compared with: the option --config-id, or the host name up to its first dot
    config_id: str
    read_files: ReadFiles
    lines: list[Line] = field(default_factory=list)
    #: lines that are not understood; their text is the reason
    unreadable: list[Line] = field(default_factory=list)
    included_paths: list[str] = field(default_factory=list)
    #: whether the rest was not read; the last entry of ``unreadable`` says why
    is_cut_off: bool = False
    _parameters: dict[str, str] = field(default_factory=dict)
    _budget: Budget = field(default_factory=Budget)
    _files_by_pattern: dict[str, Sequence[tuple[str, str]]] = field(default_factory=dict)

    def read(self, path: str, text: str) -> None:
        """Collect the lines of the main file, and of all that it includes."""
        try:
            with self._budget.opening(path):
                self._add_file(path, text, 0)
        except _CutOffError as error:
            self.unreadable.append(error.line)
            self.is_cut_off = True

    def _add_file(self, path: str, text: str, depth: int) -> None:
        if text.startswith(BYTE_ORDER_MARK):
            self.unreadable.append(Line(HAS_BYTE_ORDER_MARK, path, 1))
        try:
            self._budget.add_text(text)
        except TextError as error:
            raise _CutOffError(Line(str(error), path, error.line)) from None
        for number, line in _join_definitions(text):
            try:
                self._add_line(Line(line, path, number), depth)
            except TextError as error:
                raise _CutOffError(Line(str(error), path, number)) from None

    def _add_line(self, line: Line, depth: int) -> None:
        text = line.text.strip(_BLANKS)
        check_depth(depth, "includes, parameters and sequences")
        check_line_length(len(text))
        if condition := _CONDITION.match(text):
            if (condition[2] == self.config_id) != bool(condition[1]):
                self._add_text(text[condition.start(3) :], line, depth)
        elif definition := _DEFINITION.match(text):
            self._parameters[definition[1]] = text[definition.start(2) :]
        elif text.startswith("~"):
            self._add_loop(text, line, depth)
        elif (replaced := self._replace_parameters(text, line.path)) != text:
            for part in replaced.split("\n"):
                self._add_text(self._budget.add_expansion(part), line, depth)
        elif include := _INCLUDE.match(text):
            self._add_included_files(include[1], line, depth)
        elif "${" in text and (unknown := _UNKNOWN_PARAMETER.search(_COMMENT.sub("", text))):
            self._mark_unreadable(line, f"the value of {unknown[0]} is not known")
        elif text:
            self.lines.append(Line(text, line.path, line.number))

    def _add_text(self, text: str, origin: Line, depth: int) -> None:
        self._add_line(Line(text, origin.path, origin.number), depth + 1)

    def _mark_unreadable(self, line: Line, reason: str) -> None:
        self.unreadable.append(Line(reason, line.path, line.number))

    def _replace_parameters(self, text: str, path: str) -> str:
        """Replace each known ``$NAME`` once. The caller repeats this if a value contains further parameters."""

        def replace(match: re.Match[str]) -> str:
            name = match[1] or match[2]
            if name in self._parameters:
                return self._budget.add_expansion(self._parameters[name])
            built_in = {"_PWD": os.path.dirname(path), "_INSTANCE": self.config_id, "_HASH": "#", "_BANG": "!"}
            return self._budget.add_expansion(built_in.get(name, match[0]))

        return _PARAMETER.sub(replace, text) if "$" in text else text

    def _add_loop(self, text: str, line: Line, depth: int) -> None:
        head, bracket, body = text.partition(")")
        loop = _LOOP.match(self._replace_parameters(head, line.path) + bracket + body)
        name, *arguments = [part.strip() for part in loop[2].split(",")] if loop else [""]
        values = _list_loop_values(loop[1], arguments) if loop else []
        if not loop or not values:
            self._mark_unreadable(line, "this form of ~SEQ or ~LST is not understood")
            return
        # All rounds are counted before the first is read, so that loops past the limit are refused at once.
        for _value in values:
            self._budget.add_expansion(loop[3])
        for value in values:
            self._parameters[name] = value
            self._add_text(loop[3], line, depth)

    def _add_included_files(self, pattern: str, line: Line, depth: int) -> None:
        for alternative in self._expand_braces(pattern.strip('"'), 0):
            absolute = os.path.join(os.path.dirname(line.path), alternative)
            if absolute not in self._files_by_pattern:
                self._files_by_pattern[absolute] = self.read_files(check_pattern(absolute))
            self._budget.add_includes(len(self._files_by_pattern[absolute]))
            for path, text in self._files_by_pattern[absolute]:
                with self._budget.opening(path):
                    self.included_paths.append(path)
                    self._add_file(path, text, depth + 1)

    def _expand_braces(self, pattern: str, depth: int) -> list[str]:
        """Return ``a.conf`` and ``b.conf`` for ``{a,b}.conf``."""
        match = _ALTERNATIVES.search(pattern)
        if match is None:
            return [pattern]
        check_depth(depth, "the braces of an include")
        patterns = []
        for part in match[1].split(","):
            alternative = pattern[: match.start()] + part + pattern[match.end() :]
            patterns += self._expand_braces(self._budget.add_expansion(alternative), depth + 1)
        return patterns


def read_matching_files(pattern: str) -> list[tuple[str, str]]:
    """Implement ``ReadFiles`` with the files of this machine. Raises OSError, and TextError past a limit."""
    paths = sorted(filter(os.path.isfile, glob.glob(pattern)))
    # The caller counts only after all are read.
    Budget().add_includes(len(paths))
    files = []
    characters = 0
    for path in paths:
        text = read_text(path)
        characters += len(text)
        check_size(characters)
        files.append((path, text))
    return files


def _join_definitions(text: str) -> Iterator[tuple[int, str]]:
    """Yield number and text of each line, without comments. A definition that goes on after ``\\`` is one entry."""
    lines = enumerate(map(_remove_comment, text.split("\n")), 1)
    for number, line in lines:
        parts = [line]
        is_continued = line.endswith("\\") and _DEFINITION.match(re.sub(r"^@\S*\s*", "", line))
        while is_continued and parts[-1].endswith("\\"):
            parts[-1:] = [parts[-1][:-1].rstrip(), next(lines, (0, ""))[1]]
        if line:
            yield number, "\n".join(parts)


def _remove_comment(line: str) -> str:
    return (_COMMENT.sub(r"\1", line) if "#" in line or "!" in line else line).strip(_BLANKS)


def _list_loop_values(kind: str, arguments: Sequence[str]) -> list[str]:
    """Return the values of ``~LST(name, a, b)`` or ``~SEQ(name, [start, [step,]] end)``; empty if they are unclear."""
    if kind == "LST":
        return list(arguments)
    if not 1 <= len(arguments) <= 3 or not all(re.fullmatch(r"-?(0|[1-9]\d{0,4})", entry) for entry in arguments):
        return []
    *first, end = map(int, arguments)
    start, step = (*first, 1, 1)[:2]
    numbers = range(start, end + (1 if step > 0 else -1), step) if step else ()
    return [f"{number:x}" if kind == "SEQx" else str(number) for number in numbers]
