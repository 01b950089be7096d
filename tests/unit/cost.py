# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a call costs, counted and not timed: the instructions of the Python interpreter, and the memory at its peak."""

from __future__ import annotations

import sys
import tracemalloc
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from collections.abc import Callable


def count_instructions(call: Callable[[], Any]) -> int:
    """Return the number of bytecode instructions that a call executes."""
    count = 0

    def trace(frame: Any, event: str, _argument: Any) -> Any:
        nonlocal count
        # Since Python 3.12, a frame without its trace function misses the instructions of its first call.
        frame.f_trace = trace
        frame.f_trace_opcodes = True
        frame.f_trace_lines = False
        count += event == "opcode"
        return trace

    before = sys.gettrace()
    sys.settrace(trace)
    try:
        call()
    finally:
        sys.settrace(before)
    return count


def measure_peak_memory(call: Callable[[], Any]) -> int:
    """Return the most memory that is in use at once (bytes), in the cheapest of three calls.

    tracemalloc also counts other threads, such as that of pytest-xdist, and tables of the interpreter that grow.
    """
    return min(_measure_peak(call) for _attempt in range(3))


def _measure_peak(call: Callable[[], Any]) -> int:
    tracemalloc.start()
    try:
        call()
        return tracemalloc.get_traced_memory()[1]
    finally:
        tracemalloc.stop()
