# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads keepalived.conf into a tree of statements, in every layout that keepalived accepts."""

from __future__ import annotations

import os
import re
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, field
from typing import Optional

from ....parsing.budget import describe_depth
from ....parsing.limits import MAX_DEPTH
from .preprocessor import Line, Preprocessor, ReadFiles

_TOKEN = re.compile(r'"[^"]*"|[{}]|[^\s{}"]+', re.ASCII)
#: keepalived reads these lines by rules of their own: see alloc_strvec_quoted in its lib/parser.c.
_SCRIPT_LINE = re.compile(r"(notify\w*|misc_path|quorum_up|quorum_down|(\w+_fifo_|startup_|shutdown_)?script)\s")
#: those of them that have a command. ``notify_fifo`` has a path
SCRIPT_KEYWORD = (
    r"(?:notify(?:_(?:master|backup|fault|stop|deleted|master_rx_lower_pri|up|down))?|misc_path|quorum_up|quorum_down"
    r"|(?:\w+_fifo_|startup_|shutdown_)?script)"
)
#: see launcher.py
LAUNCHER = "steadfast-exec"
_LAUNCHED = re.compile(rf"(\S+/{LAUNCHER}) secure=\w+ (.*)")
_QUOTED = re.compile(r"""\\.|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'""")
_SCRIPT_TOKEN = re.compile(rf"""(?:{_QUOTED.pattern}|[^\s"'\\])+""", re.ASCII)
_ESCAPE = re.compile(r"\\(?:x([0-9A-Fa-f]{1,2})|([0-7]{1,3})|(.))")
_CONTROLS = dict(zip("abEfnrtv", "\a\b\x1b\f\n\r\t\v"))


@dataclass
class Statement:
    """A keyword with its arguments, and its block if it has one. Two are equal if they mean the same."""

    #: without their quotation marks
    words: list[str]
    #: for messages: file and line
    location: str = field(compare=False)
    block: list[Statement] = field(default_factory=list)
    #: the path of the launcher that stands before the command of this line in the file, or ''
    launcher: str = ""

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
    #: whether a limit or a loop has ended the reading, so that the files may have more
    is_cut_off: bool = False


def parse_config(
    text: str, path: str, config_id: str = "", read_files: ReadFiles = lambda _pattern: (), template: str = ""
) -> Document:
    """Return the configuration that keepalived reads from ``text`` in the file ``path``.

    ``config_id`` and ``read_files``: see ``Preprocessor``. ``template`` is named in the locations of the main file.
    """
    preprocessor = Preprocessor(config_id, read_files)
    preprocessor.read(path, text)

    def locate(line: Line) -> str:
        if line.path != path:
            return f"{line.path}:{line.number}"
        return f"{os.path.basename(path)}:{line.number}" + (f" (rendered from {template})" if template else "")

    unreadable = [f"{locate(line)}: {line.text}" for line in preprocessor.unreadable]
    root = Statement([""], "")
    stack = [root]
    for line in preprocessor.lines:
        current: Optional[Statement] = None
        is_script = _SCRIPT_LINE.match(line.text)
        for token in (_SCRIPT_TOKEN if is_script else _TOKEN).findall(line.text):
            if len(stack) - 1 > MAX_DEPTH:
                unreadable.append(f"{locate(line)}: {describe_depth('blocks')}")
                return Document(root.block, unreadable, preprocessor.included_paths, preprocessor.is_cut_off)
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
            elif is_script and (launched := _LAUNCHED.fullmatch(_remove_quotes(token))):
                current.launcher = launched[1]
                current.words.append(launched[2])
            else:
                current.words.append(_remove_quotes(token) if is_script else token.strip('"'))
    if not preprocessor.is_cut_off:
        unreadable += [f"{statement.location}: the block {statement.keyword} is not closed" for statement in stack[1:]]
    return Document(root.block, unreadable, preprocessor.included_paths, preprocessor.is_cut_off)


def split_command(text: str) -> list[str]:
    """Return the program and the arguments that keepalived makes of the value of a check or notify script."""
    return [_ESCAPE.sub(_decode_escape, _remove_quotes(token)) for token in _SCRIPT_TOKEN.findall(text)]


def _remove_quotes(token: str) -> str:
    return _QUOTED.sub(lambda match: match[0] if match[0].startswith("\\") else match[0][1:-1], token)


def _decode_escape(match: re.Match[str]) -> str:
    hexadecimal, octal, letter = match.groups()
    if letter:
        return str(_CONTROLS.get(letter, letter))
    code = int(hexadecimal, 16) if hexadecimal else int(octal, 8) % 256
    return os.fsdecode(bytes([code])).replace("\0", "")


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
