# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A simulator that runs the real core on a virtual clock, injects faults and checks invariants."""

from __future__ import annotations
