# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Service names for logs, status output and the wire."""

from __future__ import annotations

import hashlib
from functools import lru_cache


def strip_arguments(label: str) -> str:
    """Return the name of a service without its arguments, which may contain a password."""
    return label.partition("::")[0]


@lru_cache(maxsize=4096)
def make_service_id(label: str) -> str:
    """Return the wire id of a service: 8 hexadecimal digits, equal for ``nginx`` and ``systemd:nginx.service``."""
    name = label.removeprefix("systemd:").removeprefix("lsb:").removesuffix(".service")
    return hashlib.sha256(name.encode("utf-8", "surrogateescape")).hexdigest()[:8]
