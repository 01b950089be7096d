# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Waits on a node until its state has no problems."""

from __future__ import annotations

import time
from collections.abc import Callable
from typing import Any


def until_healthy(read: Callable[[], dict[str, Any]], wait_s: float, interval_s: float) -> dict[str, Any]:
    """Return the first state whose ``problems`` are empty, or the last one after ``wait_s`` seconds."""
    deadline = time.monotonic() + wait_s
    state = read()
    while state["problems"] and time.monotonic() < deadline:
        time.sleep(interval_s)
        state = read()
    return state
