# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes the values of ``redis_cluster_config``, which may be one text or several arguments."""

from __future__ import annotations

import json
import re

from .parser import split_words

#: These directives take one text, which may have blanks. For others, blanks separate the arguments.
_ONE_TEXT = re.compile(r".*-(pass|file|dir|ident|nodename|template)|.*(file|dir)name|tls-(protocols|cipher\w*)")


def format_arguments(directive: str, value: object) -> str:
    """Return what follows a directive. A text that the user has quoted for redis.conf stays as it is."""
    if isinstance(value, bool):
        return "yes" if value else "no"
    text = str(value)
    words = _split_or_nothing(text)
    if words == [text] or (len(words) == 1 and text[0] in "\"'"):
        return text
    return json.dumps(text, ensure_ascii=False) if _ONE_TEXT.fullmatch(directive) or " " not in text else text


def has_open_quotes(directive: str, value: object) -> bool:
    """Return whether the server could not split a value into its arguments."""
    return not _split_or_nothing(f"{directive} {format_arguments(directive, value)}")


def _split_or_nothing(text: str) -> list[str]:
    try:
        return split_words(text)
    except ValueError:
        return []
