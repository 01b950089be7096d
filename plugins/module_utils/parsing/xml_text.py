# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""XML within limits. A file goes to the parser as bytes, because only its own declaration says how to read them."""

from __future__ import annotations

import re
from typing import Optional, Union
from xml.parsers import expat

from .budget import check_depth
from .limits import MAX_EXPANDED_CHARACTERS, MAX_XML_ELEMENTS
from .text import BYTE_ORDER_MARK, TextError, check_size, check_utf8

_OTHER_ENCODING = re.compile(r"""\A(<\?xml\s[^>]*?\bencoding\s*=\s*["'])(?!(?i:utf-8)["'])[\w.-]+""")
_REFERENCE = re.compile(r"&([^#&;][^&;]*);")
_PREDEFINED = ("amp", "apos", "gt", "lt", "quot")


class MalformedError(TextError):
    """No program can read this XML."""


class _Guard:
    """Counts while the parser reads."""

    def __init__(self, source: Union[str, bytes]) -> None:
        self.parser = expat.ParserCreate()
        self.parser.StartElementHandler = self._start_element
        self.parser.EndElementHandler = self._end_element
        self.parser.EntityDeclHandler = self._declare_entity
        self.parser.AttlistDeclHandler = self._declare_attribute
        self._references = source.count("&") if isinstance(source, str) else source.count(b"&")
        self._tags = source.count("<") if isinstance(source, str) else source.count(b"<")
        self._entity_lengths = dict.fromkeys(_PREDEFINED, 1)
        self._default_length = 0
        self._depth = 0
        self._elements = 0

    def _refuse(self, message: str) -> None:
        raise TextError(message, self.parser.CurrentLineNumber)

    def _start_element(self, *_details: object) -> None:
        self._depth += 1
        self._elements += 1
        check_depth(self._depth, "elements", self.parser.CurrentLineNumber)
        if self._elements > MAX_XML_ELEMENTS:
            self._refuse(f"the file has more than {MAX_XML_ELEMENTS} elements. Check that it is the right file")

    def _end_element(self, _tag: str) -> None:
        self._depth -= 1

    def _declare_entity(self, name: str, _is_parameter: bool, value: Optional[str], *_details: object) -> None:
        """The parser replaces an entity without telling, so each one is counted as if every & named it."""
        inner_names = _REFERENCE.findall(value or "")
        if any(inner not in self._entity_lengths for inner in inner_names):
            self._refuse("this entity uses one that is not declared above it. Change their order")
        length = len(value or "") + sum(self._entity_lengths[inner] for inner in inner_names)
        self._entity_lengths.setdefault(name, length)
        self._check_growth(length * self._references)

    def _declare_attribute(self, _element: str, name: str, _type: str, default: Optional[str], _required: int) -> None:
        self._default_length += len(name) + len(default) if default is not None else 0
        self._check_growth(self._default_length * self._tags)

    def _check_growth(self, characters: int) -> None:
        if characters > MAX_EXPANDED_CHARACTERS:
            self._refuse(
                f"this declaration could add more than {MAX_EXPANDED_CHARACTERS} characters. Write its text in place"
            )


def check_xml(source: Union[str, bytes]) -> None:
    """Raise TextError unless a document is within the limits, and MalformedError unless it is well-formed."""
    check_size(len(source))
    if isinstance(source, str):
        check_utf8(source)
    try:
        _Guard(source).parser.Parse(source, True)
    except expat.ExpatError as error:
        cause = expat.ErrorString(error.code)
        if cause == expat.errors.XML_ERROR_INVALID_TOKEN:
            cause = "a character is not allowed here, or is not in the encoding that the file declares"
        raise MalformedError(f"the XML is not well-formed: {cause}", error.lineno) from None
    except TextError:
        raise
    except (LookupError, ValueError):
        raise TextError("the encoding that the file declares is not supported. Convert it to UTF-8") from None


def decode_xml(data: bytes) -> str:
    """Return the text of a document as the parser reads it, for a file in UTF-8. Raises as ``check_xml``."""
    check_xml(data)
    parts: list[str] = []
    parser = expat.ParserCreate()
    parser.DefaultHandler = parts.append
    parser.Parse(data, True)
    return declare_utf8("".join(parts).removeprefix(BYTE_ORDER_MARK))


def remove_comments(text: str) -> str:
    """Return XML without its comments."""
    return re.sub(r"(?s)<!--.*?(-->|\Z)", lambda comment: "" if comment[1] else comment[0], text)


def declare_utf8(text: str) -> str:
    """Return a document whose declaration names no other encoding than UTF-8."""
    return _OTHER_ENCODING.sub(r"\1UTF-8", text)
