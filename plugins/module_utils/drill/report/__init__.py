# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The report of drills: a JSON document with a versioned schema, and its renderings."""

from __future__ import annotations
