# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The words that all rooms share: messages, events, effects, reasons and times. Imports nothing of the daemon."""

from __future__ import annotations
