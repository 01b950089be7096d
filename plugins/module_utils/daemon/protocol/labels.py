# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a service is named in what people read."""

from __future__ import annotations


def strip_arguments(label: str) -> str:
    """The name of a service for logs and the status. Its arguments may have a password."""
    return label.partition("::")[0]
