# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All access to the machine: links, addresses, announcements, resource agents and state files."""

from __future__ import annotations
