# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Service names for logs and status output."""

from __future__ import annotations


def strip_arguments(label: str) -> str:
    """Return the name of a service without its arguments, which may contain a password."""
    return label.partition("::")[0]
