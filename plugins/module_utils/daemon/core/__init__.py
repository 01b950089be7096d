# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The decision logic: membership, ownership and arbitration. It uses no socket, clock, file or thread."""

from __future__ import annotations
