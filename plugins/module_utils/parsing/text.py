# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The text of a user's file.

Most programs read bytes, and so do we: a byte that is not UTF-8 is a surrogate in the text (PEP 383), and is written
back as it was. No encoding is guessed.
"""

from __future__ import annotations

import re

from .limits import MAX_CHARACTERS, MAX_LINE_LENGTH, MAX_LINES

BYTE_ORDER_MARK = "\ufeff"
HAS_BYTE_ORDER_MARK = (
    "the file begins with a byte order mark (BOM), which the program takes for a part of the first word. Save it as "
    "UTF-8 without BOM"
)
_UNDECODED = re.compile("[\udc80-\udcff]")


class TextError(ValueError):
    """A text cannot be read. The message has the cause and the remedy, and no part of the text."""

    def __init__(self, message: str, line: int = 1) -> None:
        super().__init__(message)
        #: counts from 1
        self.line = line


def decode_text(data: bytes) -> str:
    """Return a text from which ``encode_text`` makes the same bytes."""
    return data.decode("utf-8", "surrogateescape")


def encode_text(text: str) -> bytes:
    """Return the bytes of a text."""
    return text.encode("utf-8", "surrogateescape")


def show_undecoded(text: str) -> str:
    """Return the text with ``\\xfc`` for the byte 0xFC, and so on, where these are not UTF-8."""
    return _UNDECODED.sub(lambda match: f"\\x{encode_text(match[0]).hex()}", text)


def has_undecoded(text: str) -> bool:
    """Return whether a text has a byte that is not UTF-8."""
    return _UNDECODED.search(text) is not None


def split_at_lf(text: str) -> list[str]:
    """Return the lines of a text. A CR stays. ``splitlines`` would also end a line at a form feed, or at U+2028."""
    return text.removesuffix("\n").split("\n") if text else []


def unify_line_ends(text: str) -> str:
    """Return the text with LF for each CRLF and each CR. That is for systemd, Java, YAML and XML, and for no other."""
    return text.replace("\r\n", "\n").replace("\r", "\n")


def find_line(text: str, position: int) -> int:
    """Return the number of the line with this character."""
    return text.count("\n", 0, position) + 1


def check_no_zero(text: str) -> None:
    """Raise TextError for a zero byte, which no configuration has."""
    if "\0" in text:
        raise TextError(
            "the file has zero bytes, so it is in UTF-16, or damaged. Save it as UTF-8, for example with "
            "'iconv -f UTF-16 -t UTF-8'",
            find_line(text, text.index("\0")),
        )


def check_utf8(text: str) -> None:
    """Raise TextError unless the file was in UTF-8."""
    check_no_zero(text)
    if match := _UNDECODED.search(text):
        raise TextError(
            "this line is not in UTF-8. Convert the file, for example with 'iconv -f ISO-8859-1 -t UTF-8'",
            find_line(text, match.start()),
        )


def check_size(characters: int, lines: int = 0) -> None:
    """Raise TextError if a configuration is too large."""
    for count, limit, unit in ((characters, MAX_CHARACTERS, "characters"), (lines, MAX_LINES, "lines")):
        if count > limit:
            raise TextError(f"the configuration has more than {limit} {unit}. Check that these are the right files")


def check_line_length(length: int, line: int = 1) -> None:
    """Raise TextError if a line is too long."""
    if length > MAX_LINE_LENGTH:
        raise TextError(f"this line has more than {MAX_LINE_LENGTH} characters. Shorten it", line)


def check_text(text: str) -> None:
    """Raise TextError unless a text consists of lines that end with LF or CRLF, and is within the limits."""
    check_size(len(text), text.count("\n"))
    check_no_zero(text)
    body = text.strip()
    if "\r" in body and "\n" not in body:
        raise TextError("the lines end with CR alone, so the program reads them as one. Save the file with LF")
    if len(text) > MAX_LINE_LENGTH:
        for number, line in enumerate(text.split("\n"), 1):
            check_line_length(len(line), number)
