# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The lab's exception, and its progress output."""

from __future__ import annotations

import contextlib
import sys
import time

_START = time.monotonic()


class LabError(RuntimeError):
    """Something the lab cannot do; the text says what happened and what to do next."""


def log_progress(text: str) -> None:
    """Print one progress line to standard error (standard output carries results only)."""
    # Ctrl-C also ends the reader of a pipe, and a terminal may be closed. The lab still has to be removed.
    with contextlib.suppress(OSError):
        print(f"lab {time.monotonic() - _START:6.1f}s  {text}", file=sys.stderr, flush=True)
