# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Puts ``steadfast-exec`` before the user's commands in keepalived.conf, so that SELinux does not confine them.

This is done to the rendered text, because a command may come from any ``extra``, or from a template of the user's.
The parser takes the launcher off again. So all other code sees the command that the user wrote.
"""

from __future__ import annotations

import re

from .parser import LAUNCHER, SCRIPT_KEYWORD

#: The keyword may follow a condition such as @node1. The command begins with a quotation mark, or is one plain word.
#: A word that begins with $ may stand for quotation marks, and '</file' is no program: both stay as they are.
_COMMAND = re.compile(
    rf"""(?mx) ^ (?P<start> [ \t]* (?:@\S+[ \t]+)? {SCRIPT_KEYWORD} [ \t]+ )
    (?: (?P<quote>["']) (?=[ \t]*[^\s<]) (?!(?P=quote)) | (?P<word>[\w/.][^\s"'\\\#!]*) )"""
)
_SECURITY = re.compile(r"(?m)^[^#!\n]*\benable_script_security\b")


def format_launcher(text: str, script_dir: str) -> str:
    """Return the launcher with its option. It refuses unsafe paths if keepalived would with this configuration."""
    return f"{script_dir}/{LAUNCHER} secure={'true' if _SECURITY.search(text) else 'false'}"


def add_launcher(text: str, launcher: str) -> str:
    """Return the text with the launcher before each command that is not in the launcher's own directory."""
    directory = launcher.rpartition("/")[0]

    def insert(match: re.Match[str]) -> str:
        if text.startswith(f"{directory}/", match.end("start") + len(match["quote"] or "")):
            return match[0]
        return f"{match[0]}{launcher} " if match["quote"] else f'{match["start"]}"{launcher} {match["word"]}"'

    return _COMMAND.sub(insert, text)
