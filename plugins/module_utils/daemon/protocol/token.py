# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Offset and length of the token in a datagram, in bytes. Used for signing and by the kernel's packet filter."""

from __future__ import annotations

OFFSET = 13
LENGTH = 4
