# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks the program ip."""

from __future__ import annotations

import subprocess


def run_ip(*arguments: str) -> bytes:
    """Return its output, which is empty after an error. Raises OSError."""
    return subprocess.run(["ip", *arguments], capture_output=True, check=False).stdout  # noqa: S603, S607 - by its name
