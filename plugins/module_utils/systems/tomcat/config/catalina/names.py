# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the name of an instance says, and the name of its unit."""

from __future__ import annotations

from collections.abc import Sequence


def is_absent(instance_id: str, absent: Sequence[str]) -> bool:
    """Return whether an instance or its host is among ``absent``, which is in lower case."""
    return instance_id.lower() in absent or instance_id.partition("/")[0].lower() in absent


def is_found_unit(instance_name: str) -> bool:
    """Return whether an instance is one that the role has not made. Its name is that of its unit."""
    return instance_name.endswith(".service")


def format_unit(service_name: str, instance_name: str) -> str:
    """Return the name of the unit of an instance."""
    return instance_name if is_found_unit(instance_name) else f"{service_name}@{instance_name}.service"
