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

from ....host.files import read_text

#: Returns path and text of each file that matches an absolute pattern, in the order of their names.
ReadFiles = Callable[[str], Sequence["tuple[str, str]"]]

#: Includes, parameters and sequences can refer to themselves.
_MAX_DEPTH = 20
_MAX_LINES = 200_000
_MAX_LINE_LENGTH = 100_000

_COMMENT = re.compile(r'("[^"]*")|[#!].*')
_CONDITION = re.compile(r"@(\^?)(\S*)\s*(.*)")
_DEFINITION = re.compile(r"\$([A-Za-z_]\w*)\s*=\s*(.*)")
_PARAMETER = re.compile(r"\$\{([A-Za-z_]\w*)\}|\$([A-Za-z_]\w*)(?!\S)")
_LOOP = re.compile(r"~(SEQx?|LST)\s*\(([^(){}]*)\)\s*(.*)")
_INCLUDE = re.compile(r"include[rmwba]?\s+(.*)")
_ALTERNATIVES = re.compile(r"\{([^{}]*)\}")
_UNKNOWN_PARAMETER = re.compile(r"\$\{[^}]*\}?")


@dataclass(frozen=True)
class Line:
    """A line as keepalived's parser gets it."""

    text: str
    path: str
    number: int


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
    _parameters: dict[str, str] = field(default_factory=dict)
    _count: int = 0

    def add_file(self, path: str, text: str, depth: int = 0) -> None:
        """Append the lines of a file."""
        for number, line in _join_definitions(text):
            self._add_line(Line(line, path, number), depth)

    def _add_line(self, line: Line, depth: int) -> None:
        text = line.text.strip()
        self._count += 1
        if depth > _MAX_DEPTH or self._count > _MAX_LINES or len(text) > _MAX_LINE_LENGTH:
            if not any("without end" in entry.text for entry in self.unreadable):
                self._mark_unreadable(line, "an include, a parameter or a sequence repeats without end")
        elif condition := _CONDITION.match(text):
            if (condition[2] == self.config_id) != bool(condition[1]):
                self._add_text(text[condition.start(3) :], line, depth)
        elif definition := _DEFINITION.match(text):
            self._parameters[definition[1]] = text[definition.start(2) :]
        elif text.startswith("~"):
            self._add_loop(text, line, depth)
        elif (replaced := self._replace_parameters(text, line.path)) != text:
            for part in replaced.split("\n"):
                self._add_text(part, line, depth)
        elif include := _INCLUDE.match(text):
            self._add_included_files(include[1], line, depth)
        elif unknown := _UNKNOWN_PARAMETER.search(_COMMENT.sub("", text)):
            self._mark_unreadable(line, f"the value of {unknown[0]} is not known")
        elif text:
            self.lines.append(Line(text, line.path, line.number))

    def _add_text(self, text: str, origin: Line, depth: int) -> None:
        self._add_line(Line(text, origin.path, origin.number), depth + 1)

    def _mark_unreadable(self, line: Line, reason: str) -> None:
        self.unreadable.append(Line(reason, line.path, line.number))

    def _replace_parameters(self, text: str, path: str) -> str:
        """Replace each known ``$NAME`` once. The caller repeats this if a value contains further parameters."""
        built_in = {"_PWD": os.path.dirname(path), "_INSTANCE": self.config_id, "_HASH": "#", "_BANG": "!"}
        values = {**built_in, **self._parameters}
        return _PARAMETER.sub(lambda match: values.get(match[1] or match[2], match[0]), text)

    def _add_loop(self, text: str, line: Line, depth: int) -> None:
        head, bracket, body = text.partition(")")
        loop = _LOOP.match(self._replace_parameters(head, line.path) + bracket + body)
        name, *arguments = [part.strip() for part in loop[2].split(",")] if loop else [""]
        values = _list_loop_values(loop[1], arguments) if loop else []
        if not loop or not values:
            self._mark_unreadable(line, "this form of ~SEQ or ~LST is not understood")
            return
        for value in values:
            self._parameters[name] = value
            self._add_text(loop[3], line, depth)

    def _add_included_files(self, pattern: str, line: Line, depth: int) -> None:
        for alternative in _expand_braces(pattern.strip('"')):
            for path, text in self.read_files(os.path.join(os.path.dirname(line.path), alternative)):
                self.included_paths.append(path)
                self.add_file(path, text, depth + 1)


def read_matching_files(pattern: str) -> list[tuple[str, str]]:
    """Implement ``ReadFiles`` with the files of this machine."""
    return [(path, read_text(path)) for path in sorted(glob.glob(pattern)) if os.path.isfile(path)]


def _join_definitions(text: str) -> Iterator[tuple[int, str]]:
    """Yield number and text of each line, without comments. A definition that goes on after ``\\`` is one entry."""
    lines = enumerate((_COMMENT.sub(r"\1", line).strip() for line in text.splitlines()), 1)
    for number, line in lines:
        joined = line
        is_definition = _DEFINITION.match(re.sub(r"^@\S*\s*", "", line))
        while is_definition and joined.endswith("\\"):
            joined = f"{joined[:-1].rstrip()}\n{next(lines, (0, ''))[1]}"
        yield number, joined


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


def _expand_braces(pattern: str) -> list[str]:
    """Return ``a.conf`` and ``b.conf`` for ``{a,b}.conf``."""
    match = _ALTERNATIVES.search(pattern)
    if match is None:
        return [pattern]
    before = pattern[: match.start()]
    after = pattern[match.end() :]
    return [result for part in match[1].split(",") for result in _expand_braces(before + part + after)]
