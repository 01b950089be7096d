# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the secrets of a file when no variable has them any more: by their keywords, and by a mark in the file.

The mark is a comment at the end of the file. It has the length and a short hash of the text before each secret, and
nothing of the secret itself. So it still fits after an operator has moved the lines.
"""

from __future__ import annotations

import functools
import hashlib
import re
from collections.abc import Collection

_MARK = "Diffs hide secrets after these starts of lines:"
_MARK_LINE = re.compile(rf"(?m)^(?:#|<!--) {_MARK}((?: \d+:\w+)+)(?: -->)?\n")
#: Text that is probably followed by a secret. "token" alone is a timeout of corosync.
SECRET_AFTER_KEYWORD = re.compile(
    r"""(?ix)
    (   (?: \b\w*(?:passw(?:or)?d|passphrase|secret|api[_-]?key) | \b(?:\w+_)?(?:pass|pwd|pw(?==))
            | requirepass | masterauth
            | [\w-][_-]token | \bbearer ) ["']? (?:[ \t]*[=:][ \t]*|[ \t]+(?=[^\s{=:-])(?!\w+=["']\w)) ["']?
      | (?:token|[?&](?:key|sig|auth))=["']?
      | authorization:[ \t]*(?:basic|token)[ \t]+
      | [ \t](?:-u|--user)[ \t=]*["']?[\w.@-]+:                                             # curl
      | \b(?:mysql|mariadb)\w*\b[^\n|;]{0,200}?[ \t](?-i:-p)["']?
      | (?: (?:redis|valkey)-cli\b[^\n|;]{0,200}?[ \t]-a | ipmitool\b[^\n|;]{0,200}?[ \t](?-i:-P) | sshpass[ \t]+-p )
        [ \t]+["']?
      | https://(?:[^\s"'@]{0,100}?hook[\w.-]*/|api\.telegram\.org/|hc-ping\.com/)           # the URL is the key
      | jdbc:oracle:\w+:\w+/
      | ://[^/\s:@]+:(?=[^/\s@]+@) )
    (?: (?<=")[^"\n]+(?=") | (?<=')[^'\n]+(?=') | [^\s"']+(?=@) | [^\s"']+ )
    """
)
_PUBLIC_OPTION = re.compile(r"-X|--|-D(javax?|jdk|sun|com\.sun|file|user|org\.apache)\.")
#: a value too short to be a secret, a small number with its unit, a switch, an IP address, or a path in lower case
_PLAIN_VALUE = re.compile(
    r".{0,3}|-?\d{1,6}[a-zA-Z]{0,3}|(?i:true|false)|(\d+(\.\d+){3}|[\da-f]*(:[\da-f]*){2,7})(/\d+)?|(/[a-z\d._-]+)+/?"
)


def is_plain_value(value: str) -> bool:
    """Return whether a value has a form that secrets do not have."""
    return _PLAIN_VALUE.fullmatch(value) is not None


def may_be_secret_option(option: str) -> bool:
    """Return whether an option of Java may have a secret. The name of an application's property does not tell."""
    if mask_after_keywords(option) != option or re.search(r"(?i)(key|token|credentials?|pass|authorization)=", option):
        return True
    return not _PUBLIC_OPTION.match(option) and not is_plain_value(option.partition("=")[2])


def mask_after_keywords(text: str) -> str:
    """Return the text with *** after ``DB_PASSWORD=``, ``--token``, the user in a URL, and the like."""
    return SECRET_AFTER_KEYWORD.sub(r"\1***", text)


def format_secret_mark(text: str, secrets: Collection[str]) -> str:
    """Return the comment for a text, or '' if all of its secrets follow keywords. Each secret is one line."""
    entries = set()
    for line in map(str.strip, text.splitlines()):
        in_line = [secret for secret in secrets if secret in line]
        masked = line
        for secret in in_line:
            masked = masked.replace(secret, "***")
        if in_line and mask_after_keywords(line) != mask_after_keywords(masked):
            entries.add(_hash_line_start(line, min(map(line.index, in_line))))
    return " ".join([_MARK, *sorted(entries)]) if entries else ""


def remove_secret_mark(text: str) -> str:
    """Return the text without its mark."""
    return _MARK_LINE.sub("", text)


def mask_marked_line(line: str, file_text: str) -> str:
    """Return a line of a file, with *** from where the mark of that file says that a secret begins."""
    entries = _list_mark_entries(file_text)
    body = line.strip()
    for length in sorted(int(entry.partition(":")[0]) for entry in entries):
        if len(body) > length and _hash_line_start(body, length) in entries:
            return line.replace(body, f"{body[:length]}***")
    return line


@functools.lru_cache(maxsize=1)
def _list_mark_entries(file_text: str) -> list[str]:
    """Callers ask for each line of one file."""
    return " ".join(_MARK_LINE.findall(file_text)).split()


def _hash_line_start(line: str, length: int) -> str:
    return f"{length}:{hashlib.sha256(line[:length].encode(errors='replace')).hexdigest()[:6]}"
