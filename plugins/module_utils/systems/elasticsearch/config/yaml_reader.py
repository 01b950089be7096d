# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the YAML of elasticsearch.yml as flat settings. Nodes have no YAML library.

As in the server, the names of nested keys are joined with dots, every scalar is a string, a list has scalars only, and
there is one document.
"""

from __future__ import annotations

import bisect
import re
from collections import Counter
from collections.abc import Callable
from typing import NamedTuple, Optional, Union

from ....parsing.budget import check_depth, check_key_length
from ....parsing.text import BYTE_ORDER_MARK, TextError, check_text, unify_line_ends

_INVALID = "this is not valid YAML. Check indentation, quotes and brackets"
_END = r"(?=\s|\Z)"
_DOCUMENT_MARK = rf"(?<![^\n])(?:---|\.\.\.){_END}"
_GAP = r"(?:[ \n]+|\t[ \t]*(?=[\n#]|\Z)|#.*)*"
_PROPERTIES = r"(?:(?:&[\w-]+|![^\s,\[\]{}]*)(?:[ \t]+|(?=\n)))+"
_QUOTED = r""""(?:[^"\\]|\\[\s\S])*"|'(?:[^']|'')*'(?!')"""
_FIRST = r"(?![,\[\]{}#&*!|>'\"%@`]|[-?:]" + _END + ")"
#: the part of a scalar without quotes that is on one line, outside of brackets and inside
_BLOCK_WORDS = r"(?:[^\s:]|:(?=\S))(?:[^\s:]|:(?=\S)|[ \t]+(?=[^\s#:]|:\S))*"
#: Version 8 replaces ${NAME} before it parses the text, so these braces are no brackets.
_FLOW_CHARACTER = r"(?:\$\{[^{}\s]*\}|[^\s:,\[\]{}]|:(?=[^\s,\[\]{}]))"
_FLOW_WORDS = rf"{_FLOW_CHARACTER}(?:{_FLOW_CHARACTER}|[ \t]+(?!#)(?={_FLOW_CHARACTER}))*"
_KEY = rf"\?{_END}|(?:{_PROPERTIES})?(?:{_QUOTED}|{_FIRST}{_BLOCK_WORDS})[ \t]*:{_END}"
_ESCAPES = dict(zip('0abt\tnvfre "/\\N_LP', '\0\a\b\t\t\n\v\f\r\x1b "/\\\x85\xa0\u2028\u2029'))
_ESCAPE_OR_BREAK = r"\\(x[0-9a-fA-F]{2}|u[0-9a-fA-F]{4}|U000[0-9a-fA-F]{5}|\n[ \t]*|.)|[ \t]*\n[ \t\n]*"
_NULLS = ("null", "Null", "NULL", "~")
#: without quotes and outside of a list, the server reads these words as "true" and "false"
_BOOLEANS = {
    form: value
    for value, words in {"true": ("true", "yes", "on"), "false": ("false", "no", "off")}.items()
    for word in words
    for form in (word, word.title(), word.upper())
}


class Entry(NamedTuple):
    """One setting. ``line`` counts from 1. ``value`` is None for a key without a value."""

    name: str
    line: int
    value: Union[str, list[str], None]


class YamlError(TextError):
    """One line is not valid. The others may be."""


def normalize_text(text: str) -> str:
    """Return the same YAML without a byte order mark, and with LF for each line break."""
    return unify_line_ends(text.removeprefix(BYTE_ORDER_MARK))


def read_entries(text: str) -> list[Entry]:
    """Return the settings in the order of the text, with duplicates. Raises YamlError, and TextError past a limit."""
    text = normalize_text(text)
    check_text(text)
    return _YamlReader(text).read_document()


def _fold_line_breaks(blanks: str) -> str:
    """Return the text that line breaks in a YAML scalar stand for.

    One line break in a scalar is a blank. Each empty line is a line break.
    """
    return "\n" * (blanks.count("\n") - 1) or " "


class _YamlReader:
    def __init__(self, text: str) -> None:
        self.text = text
        self.position = 0
        self.entries: list[Entry] = []
        self._line_starts = [0, *(match.end() for match in re.finditer("\n", text))]
        self._counts = Counter[str]()
        self._depth = 0

    @property
    def line(self) -> int:
        return bisect.bisect_right(self._line_starts, self.position)

    @property
    def column(self) -> int:
        """The column, from 0; -1 at the end of the document."""
        return -1 if self.peek(rf"\Z|{_DOCUMENT_MARK}") else self.position - self._line_starts[self.line - 1]

    def peek(self, pattern: str) -> Optional[re.Match[str]]:
        return re.compile(pattern).match(self.text, self.position)

    def consume(self, pattern: str) -> str:
        """Return the text that matches at the current position and move behind it; '' without a match."""
        match = self.peek(pattern)
        self.position = match.end() if match else self.position
        return match.group() if match else ""

    def follows(self, word: str) -> bool:
        """Return whether only blanks are between a word and the current position."""
        end = self.position
        while end and self.text[end - 1].isspace():
            end -= 1
        return self.text.endswith(word, 0, end)

    def require(self, condition: object, message: str = _INVALID) -> None:
        if not condition:
            raise YamlError(message, self.line)

    def add_entry(self, entry: Entry) -> None:
        self.entries.append(entry)
        self._counts[entry.name] += 1

    def read_nested(self, read_mapping: Callable[[str], None], name: str) -> None:
        self._depth += 1
        check_depth(self._depth, "blocks", self.line)
        check_key_length(len(name), self.line)
        read_mapping(f"{name}.")
        self._depth -= 1

    def skip_to_next_line(self) -> None:
        """Skip blanks and comments. Nothing else may follow on the line."""
        self.consume(_GAP)
        self.require(self.column < 0 or not self.text[self.position - self.column : self.position].strip())

    def read_document(self) -> list[Entry]:
        self.consume(rf"{_GAP}(?:%.*\n{_GAP})*(?:---{_END}{_GAP})?")
        if self.column >= 0:
            self.require(self.peek(rf"\{{|{_KEY}"), "expected lines of the form 'setting: value'")
            if self.peek(r"\{"):
                self.read_flow_mapping("")
            else:
                self.read_block_mapping("")
            self.consume(rf"{_GAP}(?:(?={_DOCUMENT_MARK})\.\.\.{_GAP})?")
            self.require(self.position == len(self.text))
        return self.entries

    def read_block_mapping(self, prefix: str) -> None:
        indent = self.column
        keys = set[str]()
        while self.column == indent:
            self.require(self.peek(_KEY))
            line = self.line
            if self.consume(rf"\?{_END}"):
                key = self.read_scalar(indent, has_booleans=False)
                self.skip_to_next_line()
            else:
                self.consume(_PROPERTIES)
                key = self.read_quoted() if self.peek(_QUOTED) else self.consume(_BLOCK_WORDS)
            self.require(self.consume(r"[ \t]*:"))
            self.read_block_value(f"{prefix}{key}", line, indent)
            self.check_repeated_key(keys, f"{prefix}{key}", line)
            self.skip_to_next_line()
        self.require(self.column < indent)

    def check_repeated_key(self, keys: set[str], name: str, line: int) -> None:
        """Raise YamlError for a second YAML block of the same name. Repeated settings are left to the caller."""
        if name in keys and self._counts[name] < 2:
            raise YamlError(f"the block {name} is there twice. Put its settings below one of them", line)
        keys.add(name)

    def read_block_value(self, name: str, line: int, indent: int) -> None:
        """Read what follows the colon of a YAML key: a list, a nested mapping, a scalar, or nothing."""
        colon_line = self.line
        self.consume(rf"{_GAP}(?:(?!{_KEY}){_PROPERTIES}{_GAP})?")
        is_below = self.line > colon_line
        if is_below and self.column >= indent and self.peek(f"-{_END}"):
            self.add_entry(Entry(name, line, self.read_block_list(name)))
        elif self.column <= indent:
            self.add_entry(Entry(name, line, None))
        elif is_below and self.peek(_KEY):
            self.read_nested(self.read_block_mapping, name)
        else:
            self.read_value(name, line, indent)

    def read_block_list(self, name: str) -> list[str]:
        indent = self.column
        items = []
        while self.column == indent and self.consume(f"-{_END}{_GAP}"):
            is_scalar = self.column > indent and not self.peek(rf"[\[{{]|-{_END}|{_KEY}")
            self.require(is_scalar, f"a list of {name} can only contain single values")
            items.append(self.read_item(name, indent))
            self.skip_to_next_line()
        return items

    def read_item(self, name: str, indent: Optional[int]) -> str:
        """Read one item of a YAML list. It has to be a scalar."""
        item = self.read_scalar(indent, has_booleans=False)
        self.require(item is not None, f"a list of {name} can only contain single values")
        return str(item)

    def read_value(self, name: str, line: int, indent: Optional[int]) -> None:
        """Read brackets or a scalar. ``indent`` is that of the key, or None inside of brackets."""
        if self.peek(r"\{"):
            self.read_nested(self.read_flow_mapping, name)
        else:
            value = self.read_flow_list(name) if self.peek(r"\[") else self.read_scalar(indent)
            self.add_entry(Entry(name, line, value))

    def read_flow_mapping(self, prefix: str) -> None:
        keys = set[str]()
        self.consume(rf"\{{{_GAP}")
        while not self.consume(r"\}"):
            line = self.line
            self.consume(rf"\?{_END}")
            name = f"{prefix}{self.read_scalar(None, has_booleans=False)}"
            self.consume(rf"{_GAP}(?::{_GAP}(?:{_PROPERTIES}{_GAP})?)?")
            if self.peek("[,}]"):
                self.add_entry(Entry(name, line, None))
            else:
                self.read_value(name, line, None)
            self.check_repeated_key(keys, name, line)
            self.consume(_GAP)
            self.require(self.consume(f",{_GAP}") or self.peek(r"\}"))

    def read_flow_list(self, name: str) -> list[str]:
        items = []
        self.consume(rf"\[{_GAP}")
        while not self.consume(r"\]"):
            self.require(not self.peek(r"[\[{]"), f"a list of {name} can only contain single values")
            items.append(self.read_item(name, None))
            self.consume(_GAP)
            self.require(self.consume(f",{_GAP}") or self.peek(r"\]"))
        return items

    def read_scalar(self, indent: Optional[int], has_booleans: bool = True) -> Optional[str]:
        """Read a quoted, block or plain YAML scalar. Return None for null."""
        self.consume(rf"{_GAP}(?:{_PROPERTIES}{_GAP})?")
        is_string = self.follows("!!str")
        self.require(
            not self.peek(r"\*"), "the server reads an alias as its name, not as its value. Write the value itself"
        )
        if self.peek(_QUOTED):
            return self.read_quoted()
        if indent is not None and self.peek("[|>]"):
            return self.read_block_scalar(indent)
        words = _FLOW_WORDS if indent is None else _BLOCK_WORDS
        value = self.consume(_FIRST + words)
        self.require(value and not (indent is None and value.startswith((":", "?"))))
        deeper = 0 if indent is None else indent + 1
        while blanks := self.consume(rf"[ \t]*(?:\n *)*\n {{{deeper},}}(?!#|{_DOCUMENT_MARK})(?={words})"):
            value += _fold_line_breaks(blanks) + self.consume(words)
        if is_string:
            return value
        if value in _NULLS:
            return None
        return _BOOLEANS.get(value, value) if has_booleans else value

    def read_quoted(self) -> str:
        """Read a string in single or double quotes, and resolve its escapes."""

        def replace(match: re.Match[str]) -> str:
            code = match.group(1)
            if code is None:
                return _fold_line_breaks(match.group())
            if code.startswith("\n"):
                return ""
            self.require(len(code) > 1 or code in _ESCAPES)
            return _ESCAPES.get(code) or chr(int(code[1:], 16))

        text = self.consume(_QUOTED)
        if text.startswith("'"):
            return re.sub(r"[ \t]*\n[ \t\n]*", lambda match: _fold_line_breaks(match.group()), text[1:-1]).replace(
                "''", "'"
            )
        # JSON writes a character above U+FFFF as two escapes.
        return (
            re.sub(_ESCAPE_OR_BREAK, replace, text[1:-1]).encode("utf-16", "surrogatepass").decode("utf-16", "replace")
        )

    def read_block_scalar(self, indent: int) -> str:
        """Read a multi-line string that starts with ``|`` or ``>``."""
        header = self.consume(r"[|>](?:[1-9][+-]?|[+-][1-9]?)?")
        self.require(self.consume(r"(?:[ \t]+(?:#.*)?)?\n") or self.column < 0)
        digit = header.strip("|>+-")
        first = self.peek(r"(?: *\n)*( *)")
        depth = indent + int(digit) if digit else max(indent + 1, len(first.group(1)) if first else 0)
        text = re.sub(rf"(?m)^ {{0,{depth}}}", "", self.consume(rf"(?: {{{depth}}}.*\n?| *\n)*"))
        body = text.rstrip("\n")
        ending = text[len(body) :] if "+" in header else "" if "-" in header or not body else text[len(body) :][:1]
        if header.startswith(">"):
            body = re.sub(r"(?m)^(\S.*)(\n+)(?=\S)", lambda match: match[1] + _fold_line_breaks(match[2]), body)
        return body + ending
