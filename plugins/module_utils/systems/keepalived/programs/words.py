# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words of a command in keepalived.conf, which has no reliable escapes. They are encoded as in a URL."""

from __future__ import annotations

import os


def decode_word(word: str) -> str:
    """Replace each %XX with its byte."""
    start, *parts = word.encode().split(b"%")
    return os.fsdecode(start + b"".join(bytes([int(part[:2], 16)]) + part[2:] for part in parts))
