# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Writes a text so that the reader of a file gets it back. A text that needs no quoting stays as it is."""

from __future__ import annotations

import re

_OWN_QUOTES = re.compile(r"""'[^']*'|"[^"\\]*\"""")


def quote_environment_value(text: str, *, always: bool = False) -> str:
    """Return a value for a file that systemd reads by ``EnvironmentFile=``.

    Unless ``always`` is set, it is quoted only where needed, and then a shell can read the file, too. A value that
    is in quotes as a whole was quoted by the user.
    """
    if always:
        return '"' + re.sub(r'["\\]', r"\\\g<0>", text) + '"'
    if _OWN_QUOTES.fullmatch(text) or not re.search(r"""["'\\$`;&|<>()]|^\s|\s$|\s#""", text):
        return text
    return '"' + re.sub(r'["\\$`]', r"\\\g<0>", text) + '"'
