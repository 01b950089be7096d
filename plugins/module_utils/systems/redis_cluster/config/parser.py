# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads redis.conf as redis-server does.

Sources: ``loadServerConfigFromString`` in src/config.c and ``sdssplitargs`` in src/sds.c. Names of directives are not
case-sensitive. A comment needs a line of its own. Of a repeated directive the last one counts, except for those that
add up, such as ``save`` and ``rename-command``.
"""

from __future__ import annotations

import posixpath
import re
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from functools import cache, cached_property
from typing import Optional

from ....parsing.budget import Budget, check_pattern
from ....parsing.text import BYTE_ORDER_MARK, HAS_BYTE_ORDER_MARK, TextError, decode_text, encode_text

#: Returns (path, text) of each file that an ``include`` names. Raises OSError.
IncludeReader = Callable[[str], Sequence[tuple[str, str]]]

#: Another name of a directive -> the name that this package uses. Only those that its rules look at.
ALIASES = {"primaryauth": "masterauth", "primaryuser": "masteruser"}
#: The server splits a single argument of these again: ``bind "a b"`` is ``bind a b``.
_MULTI_ARGUMENT = frozenset(
    "bind save replicaof client-output-buffer-limit oom-score-adj-values latency-tracking-info-percentiles "
    "shutdown-on-sigint shutdown-on-sigterm".split()
)

_BLANKS = re.compile(rb"[ \t\r\n\v\f]*")
# A word is plain text, then at most one quoted part. A blank or the end of the line has to follow the closing quote.
_WORD = re.compile(
    rb"""(?P<plain>[^ \t\r\n"']*)
    (?: (?: "(?P<double>(?:\\.|[^"\\])*)" | '(?P<single>(?:\\'|\\(?!')|[^'\\])*)' ) (?=[ \t\r\n\v\f]|\Z)
      | (?=[ \t\r\n]|\Z) )""",
    re.VERBOSE | re.DOTALL,
)
_ESCAPE = re.compile(rb"\\(?:x([0-9A-Fa-f]{2})|(.))", re.DOTALL)
_ESCAPED = {b"n": b"\n", b"r": b"\r", b"t": b"\t", b"b": b"\b", b"a": b"\a"}
_PLAIN = re.compile(r"[A-Za-z0-9_./:@%+=,*~&^-]+")


@dataclass(frozen=True)
class FileError:
    """An error in a file. Line 0 means the whole file. The message never quotes a value that may be secret."""

    path: str
    line: int
    message: str
    #: the path that is missing or closed, or the directive that the server does not know
    target: str = ""


@dataclass(frozen=True)
class Directive:
    """One line. ``name`` is in lower case; ``arguments`` have no quotes or escapes."""

    name: str
    arguments: tuple[str, ...]
    path: str
    line: int

    @property
    def value(self) -> str:
        """The arguments, joined by blanks."""
        return " ".join(self.arguments)

    def make_error(self, message: str) -> FileError:
        """Return an error at this line."""
        return FileError(self.path, self.line, message)

    def format(self) -> str:
        """Return a line that the server reads as this directive."""
        return " ".join(quote_word(word) for word in (self.name, *self.arguments))


@dataclass(frozen=True)
class Config:
    """A parsed redis.conf. ``errors`` has the lines that could not be read."""

    path: str = ""
    directives: tuple[Directive, ...] = ()
    errors: tuple[FileError, ...] = ()

    @property
    def names(self) -> list[str]:
        """The names of all directives, each once."""
        return list(self._by_name)

    @cached_property
    def _by_name(self) -> dict[str, list[Directive]]:
        by_name: dict[str, list[Directive]] = {}
        for directive in self.directives:
            by_name.setdefault(directive.name, []).append(directive)
        return by_name

    def find_all(self, name: str) -> list[Directive]:
        """Return all lines of a directive, in the order in which the server reads them."""
        return list(self._by_name.get(name, ()))

    def find(self, name: str) -> Optional[Directive]:
        """Return the last line of a directive."""
        return next(reversed(self.find_all(name)), None)

    def get(self, name: str, default: str = "") -> str:
        """Return the value of the last line of a directive. ``yes`` and ``no`` are returned in lower case."""
        directive = self.find(name)
        if directive is None:
            return default
        return directive.value.lower() if directive.value.lower() in ("yes", "no") else directive.value

    def resolve(self, path: str) -> str:
        """Return a path as the server finds it from ``dir``; '' for ''."""
        return path and posixpath.join(self.get("dir"), path)

    def extend(self, settings: Mapping[str, str]) -> Config:
        """Return it with options of the command line, which have no path."""
        options = (Directive(name, (value,), "", 0) for name, value in settings.items())
        return Config(self.path, (*self.directives, *options), self.errors)

    def make_error(self, name: str, message: str) -> FileError:
        """Return an error at the last line of a directive, or for the whole file if it is not set."""
        directive = self.find(name)
        return directive.make_error(message) if directive else FileError(self.path, 0, message)

    @property
    def renamed_commands(self) -> dict[str, str]:
        """Command in upper case -> its name after all ``rename-command``. A disabled command has an empty name."""
        renamed: dict[str, str] = {}
        originals: dict[str, str] = {}
        for directive in self.find_all("rename-command"):
            if len(directive.arguments) == 2:
                old, new = directive.arguments
                original = originals.pop(old.upper(), old.upper())
                originals[new.upper()] = original
                renamed[original] = new
        return renamed

    @property
    def bind_addresses(self) -> list[str]:
        """The addresses that the server listens on."""
        # A leading '-' means that the server also starts if the node lacks the address.
        wildcards = {"*": "0.0.0.0", "::*": "::"}  # noqa: S104 - compared, not bound
        addresses = [word.lstrip("-") for word in self.get("bind", "* -::*").split()]
        return [wildcards.get(address, address) for address in addresses]

    @property
    def uses_tls(self) -> bool:
        """Whether the server has a TLS port."""
        return self.get("tls-port", "0") != "0"

    @property
    def tls_file_directives(self) -> list[str]:
        """The names of the directives that set a certificate, a key or a CA."""
        return [name for name in self.names if re.fullmatch("tls-.*-file", name)]

    @property
    def has_save_points(self) -> bool:
        """Whether the server writes snapshots. Without any ``save`` it has default save points."""
        return bool(self.get("save", "default"))

    @property
    def is_volatile(self) -> bool:
        """Whether the server keeps no data over a clean restart."""
        on_stop = self.get("shutdown-on-sigterm").lower().split()
        saves_on_stop = "save" in on_stop or (self.has_save_points and "nosave" not in on_stop)
        return self.get("appendonly") != "yes" and not saves_on_stop


def parse_config(text: str, path: str = "", read_include: Optional[IncludeReader] = None) -> Config:
    """Parse a redis.conf. Invalid lines are returned as errors; nothing is raised.

    With ``read_include``, the directives of included files follow their ``include`` line, which stays in the result.
    """
    parser = _Parser(read_include)
    parser.parse(text, path)
    return Config(path, tuple(parser.directives), tuple(parser.errors))


def normalize_name(directive: str) -> str:
    """Return the name that this package uses. Since Redis 5, each directive with "slave" also exists with "replica"."""
    name = directive.lower()
    return ALIASES.get(name, name.replace("slave", "replica"))


def split_words(line: str) -> list[str]:
    """Split a line into words, and resolve quotes and escapes. Raises ValueError for unbalanced quotes."""
    data = encode_text(line)
    words = []
    position = 0
    while (blanks := _BLANKS.match(data, position)) and blanks.end() < len(data):
        match = _WORD.match(data, blanks.end())
        if match is None:
            raise ValueError("the line has unbalanced quotes")
        double = _ESCAPE.sub(_resolve_escape, match["double"] or b"")
        single = (match["single"] or b"").replace(b"\\'", b"'")
        words.append(decode_text(match["plain"] + double + single))
        position = match.end()
    return words


def quote_word(word: str) -> str:
    """Return a text as one word of redis.conf, in quotes if it needs them."""
    if _PLAIN.fullmatch(word):
        return word
    data = encode_text(word)
    escaped = (chr(byte) if 32 <= byte < 127 and byte not in b'"\\' else f"\\x{byte:02x}" for byte in data)
    return f'"{"".join(escaped)}"'


def _resolve_escape(match: re.Match[bytes]) -> bytes:
    """Return the byte that a backslash escape in a quoted word stands for."""
    return bytes([int(match[1], 16)]) if match[1] else _ESCAPED.get(match[2], match[2])


class _Parser:
    """Collects the directives of a redis.conf and of its included files, and the invalid lines."""

    def __init__(self, read_include: Optional[IncludeReader]) -> None:
        self.directives: list[Directive] = []
        self.errors: list[FileError] = []
        self._read_include = read_include and cache(read_include)
        self._budget = Budget()

    def parse(self, text: str, path: str) -> None:
        with self._budget.opening(path):
            self._add_file(text, path)

    def _add_file(self, text: str, path: str) -> None:
        try:
            self._budget.add_text(text)
        except TextError as error:
            self.errors.append(FileError(path, error.line, str(error)))
            return
        if text.startswith(BYTE_ORDER_MARK):
            self.errors.append(FileError(path, 1, HAS_BYTE_ORDER_MARK))
        # Not splitlines(): the server ends a line only at a line feed.
        for number, line in enumerate(text.removeprefix(BYTE_ORDER_MARK).split("\n"), 1):
            if not line.strip(" \t\r").startswith("#"):
                self._add_line(line, path, number)

    def _add_line(self, line: str, path: str, number: int) -> None:
        try:
            words = split_words(line)
            if not words:
                return
            name = normalize_name(words[0])
            arguments = words[1:]
            if name in _MULTI_ARGUMENT and len(arguments) == 1 and arguments[0]:
                arguments = split_words(arguments[0])
        except ValueError as error:
            self.errors.append(FileError(path, number, f"{error}. Close the quote, and put a blank after it"))
            return
        directive = Directive(name, tuple(arguments), path, number)
        self.directives.append(directive)
        if name == "include" and self._read_include and not self.errors:
            self._add_included_files(directive, self._read_include)

    def _add_included_files(self, include: Directive, read_include: IncludeReader) -> None:
        if len(include.arguments) != 1 or not include.value.startswith("/"):
            self.errors.append(include.make_error("include needs one absolute path. A relative one depends on dir"))
            return
        try:
            files = read_include(check_pattern(include.value))
            self._budget.add_includes(len(files))
            for path, text in files:
                if not self.errors:
                    self.parse(text, path)
        except TextError as error:
            self.errors.append(include.make_error(str(error)))
        except OSError as error:
            message = f"cannot read {include.value}: {error.strerror or error}. Create it before this run"
            self.errors.append(include.make_error(message))
