# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads keepalived.conf into a tree of statements, in every layout that keepalived accepts."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Optional

from .preprocessor import Line, Preprocessor, ReadFiles

_TOKEN = re.compile(r'"[^"]*"|[{}]|[^\s{}"]+')


@dataclass
class Statement:
    """A keyword with its arguments, and its block if it has one. Two are equal if they mean the same."""

    #: without their quotation marks
    words: list[str]
    #: for messages: file and line
    location: str = field(compare=False)
    block: list[Statement] = field(default_factory=list)

    @property
    def keyword(self) -> str:
        """The first word."""
        return self.words[0]

    @property
    def value(self) -> str:
        """The second word, or ''."""
        return self.words[1] if len(self.words) > 1 else ""


@dataclass(frozen=True)
class Document:
    """A configuration with its included files."""

    statements: Sequence[Statement]
    #: a message with file and line for each part that is not understood
    unreadable: Sequence[str]
    included_paths: Sequence[str]


def parse_config(
    text: str, path: str, config_id: str = "", read_files: ReadFiles = lambda _pattern: (), template: str = ""
) -> Document:
    """Return the configuration that keepalived reads from ``text`` in the file ``path``.

    ``config_id`` and ``read_files``: see ``Preprocessor``. ``template`` is named in the locations of the main file.
    """
    preprocessor = Preprocessor(config_id, read_files)
    preprocessor.add_file(path, text)

    def locate(line: Line) -> str:
        if line.path != path:
            return f"{line.path}:{line.number}"
        return f"{os.path.basename(path)}:{line.number}" + (f" (rendered from {template})" if template else "")

    unreadable = [f"{locate(line)}: {line.text}" for line in preprocessor.unreadable]
    root = Statement([""], "")
    stack = [root]
    for line in preprocessor.lines:
        current: Optional[Statement] = None
        for token in _TOKEN.findall(line.text):
            # The opening brace may be on the line after its keyword.
            if token == "{" and stack[-1].block:  # noqa: S105 - a word of the file
                stack.append(stack[-1].block[-1])
                current = None
            elif token == "}" and len(stack) > 1:  # noqa: S105 - a word of the file
                stack.pop()
                current = None
            elif token in ("{", "}"):
                unreadable.append(f"{locate(line)}: this '{token}' belongs to no block")
            elif current is None:
                current = Statement([token.strip('"')], locate(line))
                stack[-1].block.append(current)
            else:
                current.words.append(token.strip('"'))
    unreadable += [f"{statement.location}: the block {statement.keyword} is not closed" for statement in stack[1:]]
    return Document(root.block, unreadable, preprocessor.included_paths)


def find_all(statements: Iterable[Statement], *keywords: str) -> list[Statement]:
    """Return the statements with one of these keywords."""
    return [statement for statement in statements if statement.keyword in keywords]


def find_last(statements: Iterable[Statement], keyword: str) -> Optional[Statement]:
    """Return the statement that counts if a keyword is repeated."""
    return next(reversed(find_all(statements, keyword)), None)


def get_value(statements: Iterable[Statement], keyword: str, default: str = "") -> str:
    """Return the word after a keyword."""
    statement = find_last(statements, keyword)
    return statement.value if statement else default


def merge_blocks(statements: Iterable[Statement], *keywords: str) -> list[Statement]:
    """Return the content of all blocks with one of these keywords. Repeated blocks add up."""
    return [entry for statement in find_all(statements, *keywords) for entry in statement.block]


def walk_statements(statements: Iterable[Statement]) -> Iterator[Statement]:
    """Yield the statements at every depth."""
    for statement in statements:
        yield statement
        yield from walk_statements(statement.block)
