# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps a user's text from becoming markup, a link, a mention or a command, on GitHub and GitLab."""

from __future__ import annotations

import html
import re

#: An underscore within a word is no emphasis.
_MARKUP = re.compile(r"[\\`*\[\]|~$]|(?<![^\W_])_|_(?![^\W_])")
#: Forges find these in the rendered text, so no backslash helps: @name, #1, !1, %1, &1, :smile:, and bare links.
_REFERENCE = re.compile(r"[@#!%](?=\w)|&amp;(?=\d)|:(?=//)|(?<![\w:]):(?=[\w+-]+:)|\bwww(?=\.)")
_WORD_JOINER = "&#8288;"


def escape_text(value: object) -> str:
    """Return text for a sentence, a list or a cell of a table, on one line."""
    text = _break_references(_MARKUP.sub(r"\\\g<0>", _escape_html(value)))
    # At the start of an item, these would begin a list, a heading or a command of GitLab.
    return re.sub(
        r"^([-+#/=])|^(\d+)([.)] )", lambda match: f"\\{match[1]}" if match[1] else f"{match[2]}\\{match[3]}", text
    )


def escape_summary(value: object) -> str:
    """Return text for the title of a folded part. That is HTML, where a backslash would be shown."""
    return _break_references(_escape_html(value))


def _escape_html(value: object) -> str:
    return html.escape(" ".join(str(value).split()), quote=False)


def _break_references(text: str) -> str:
    return _REFERENCE.sub(rf"\g<0>{_WORD_JOINER}", text)


def format_block(text: str, language: str = "text") -> str:
    """Return a block of code that no line of the text can end."""
    fence = "`" * max([3, *(len(run) + 1 for run in re.findall(r"`+", text))])
    return f"{fence}{language}\n{text}\n{fence}"
