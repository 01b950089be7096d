# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Shifts the wall clock by the seconds in the file $SOAK_CLOCK. Python loads this module when it starts."""

from __future__ import annotations

import os
import time

_real_time_ns = time.time_ns


def _read_offset() -> int:
    with open(os.environ["SOAK_CLOCK"], encoding="ascii") as stream:
        return int(stream.read())


def _time_ns() -> int:
    return _real_time_ns() + _read_offset() * 10**9


def _time() -> float:
    return _time_ns() / 1e9


time.time = _time
time.time_ns = _time_ns
