# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The refusals of a drill that ``ha_accept`` can lift."""

from __future__ import annotations

from ...catalogue.rule import Gate

DESTROYS_DATA = Gate(
    "drill-destroys-data",
    "A fault of a drill can destroy stored data",
    "The fault is played, and data may be lost",
)
GATES = (DESTROYS_DATA,)
