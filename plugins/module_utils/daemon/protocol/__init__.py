# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Types that all packages of the daemon share: messages, events, effects, reasons and time units."""

from __future__ import annotations
