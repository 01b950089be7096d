# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Probes: they send requests to a service from a client host, and record each result as a sample."""

from __future__ import annotations
