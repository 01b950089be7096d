# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The systemd units of the declared resources."""

from __future__ import annotations

from .cib.types import Configuration


def list_declared_units(configuration: Configuration) -> list[str]:
    """Return the systemd units that the resources start."""
    units = [server["unit"] for server in configuration["web_servers"]]
    for resource in configuration["resources"]:
        service = resource.get("service")
        agent = resource.get("agent") or ""
        if service or agent.startswith("systemd:"):
            units.append(service["unit"] if service else agent.removeprefix("systemd:"))
    return units
