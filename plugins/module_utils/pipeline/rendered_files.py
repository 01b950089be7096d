# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The files that templates become: their header, places in them for messages, and the secrets in their text."""

from __future__ import annotations

import base64
import html
import json
import os
import re
from collections.abc import Iterable, Sequence
from typing import Literal, TypedDict
from urllib.parse import quote

#: how a file format writes a comment; "none" for a format without comments
CommentStyle = Literal["hash", "xml", "none"]
#: A line that has to stay the first one of its file.
_FIRST_LINE = re.compile(r"#!.*\n|<\?xml\s[^>]*\?>\n?")
#: Shorter secrets are not masked: they would match ordinary words and numbers.
_SHORTEST_SECRET = 4


class RenderedFile(TypedDict):
    """A file as it will be on a node."""

    path: str
    #: the name of the template that was used
    template: str
    #: The output of the template. Parse this, so that line numbers are those of the user's file.
    text: str
    #: the text with header and checksum, as it is written
    content: str


def format_mark(role: str) -> str:
    """Return the words by which a role recognises its own files."""
    return f"Ansible managed: role steadfast.ha.{role}"


def add_header(content: str, lines: Sequence[str], style: CommentStyle = "hash") -> str:
    """Return the content with comment lines on top, but below a ``#!`` line or an XML declaration."""
    if style == "none":
        return content
    header = "".join(format_comment(line, style) for line in lines)
    first_line = _FIRST_LINE.match(content)
    if first_line is None:
        return header + content
    return f"{first_line.group(0).rstrip()}\n{header}{content[first_line.end() :]}"


def format_location(file: RenderedFile, line: int = 0) -> str:
    """Return the start of a message about a file: ``ha.cf:12 (rendered from my.j2)``. Line 0 means the whole file."""
    name = os.path.basename(file["path"])
    return f"{name}{f':{line}' if line else ''} (rendered from {file['template']})"


def locate_error(files: Sequence[RenderedFile], error: str) -> str:
    """Return the location of a program's error, as ``format_location`` does; '' if it names nothing in these files.

    The error may have ``line 3 of PATH``, a word in brackets or quotation marks, or a class that was not found.
    """
    if match := re.search(r"line (\d+) of (/[^\s:]+)", error):
        for file in files:
            if os.path.basename(file["path"]) == os.path.basename(match[2]):
                header_lines = file["content"].count("\n") - file["text"].count("\n")
                return format_location(file, max(int(match[1]) - header_lines, 0))
        return ""
    for word in reversed(re.findall(r"(?:[\[']|NotFoundException: )([\w.+-]{4,})", error)):
        pattern = re.compile(rf"(?<![\w.]){re.escape(word)}(?![\w.])")
        places = [
            (file, number)
            for file in files
            for number, line in enumerate(file["text"].splitlines(), 1)
            if pattern.search(line)
        ]
        if len(places) == 1:
            return format_location(*places[0])
    return ""


def _list_secret_forms(secrets: Iterable[str]) -> list[str]:
    """Return each line of the secrets, also as the usual filters of a template write it. The longest comes first."""
    forms = set()
    for secret in set(secrets):
        # A secret from a file or from Ansible Vault often ends with a line break, which a template strips.
        lines = [line for line in map(str.strip, secret.splitlines()) if len(line) >= _SHORTEST_SECRET]
        for line in lines:
            xml = html.escape(line, quote=False)
            forms |= {line, xml.replace('"', "&quot;"), xml.replace('"', "&#34;").replace("'", "&#39;")}
            forms |= {json.dumps(line)[1:-1], quote(line, errors="replace"), line.replace("'", "'\"'\"'")}
        if lines:
            forms.add(base64.b64encode(secret.encode(errors="replace")).decode())
    return sorted(forms, key=lambda form: (-len(form), form))


def find_secret_forms(text: str, secrets: Iterable[str]) -> list[str]:
    """Return the secrets as they stand in a text. A file may have backslashes before their special characters."""
    patterns = (
        "".join(character if character.isalnum() else rf"\\{{0,3}}{re.escape(character)}" for character in form)
        for form in _list_secret_forms(secrets)
    )
    return list(dict.fromkeys(match for pattern in patterns for match in re.findall(pattern, text)))


def mask_secrets(text: str, secrets: Iterable[str]) -> str:
    """Return the text with *** in place of each secret."""
    for form in find_secret_forms(text, secrets):
        text = text.replace(form, "***")
    return text


def format_comment(line: str, style: CommentStyle) -> str:
    """Return a comment line, with its line break."""
    return f"<!-- {line} -->\n" if style == "xml" else f"# {line}\n"
