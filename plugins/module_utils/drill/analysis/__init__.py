# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns samples and logs into outages, events, measures and verdicts. No I/O."""

from __future__ import annotations
