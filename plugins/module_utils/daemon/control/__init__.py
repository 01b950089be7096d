# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interfaces for operators and monitoring: control socket, status socket, FIFO, events and metrics."""

from __future__ import annotations
