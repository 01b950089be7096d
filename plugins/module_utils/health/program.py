# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The entry of the command steadfast-health."""

from __future__ import annotations

import os

from ..programs.bytecode import enable_cache
from .layout import RUNTIME_DIR


def main(arguments: list[str]) -> int:
    """Return the exit code."""
    if os.geteuid() == 0:
        enable_cache(RUNTIME_DIR)
    from .cli import run_command_line  # noqa: PLC0415 - after the cache is on

    return run_command_line(arguments)
