# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Where a datagram has its token (bytes), for those who sign it and for those who let the kernel look for it."""

from __future__ import annotations

PLACE, LENGTH = 13, 4
