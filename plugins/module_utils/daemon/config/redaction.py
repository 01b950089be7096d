# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shows a line of ha.cf without the words that may be passwords."""

from __future__ import annotations

from collections.abc import Sequence

#: directive -> number of its words that are shown; the others may be passwords
SHOWN_WORD_COUNTS = {"stonith_host": 3, "respawn": 3, "failfast": 3, "env": 1}


def redact_directive(words: Sequence[str]) -> str:
    """Return the words of a directive as one text, with "..." in place of those that may be passwords."""
    shown = words[: SHOWN_WORD_COUNTS.get(words[0])]
    return " ".join(shown if len(shown) == len(words) else [*shown, "..."])
