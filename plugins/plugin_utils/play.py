# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads which systems a play has."""

from __future__ import annotations

from ansible.plugins.action import ActionBase

from .ansible_internals import PlayRole, list_roles
from .systems import SYSTEMS

PREFIX = "steadfast.ha."


def list_systems(action: ActionBase) -> list[tuple[str, PlayRole]]:
    """Return name and role of each system under ``roles:``, except node. A system may be listed more than once."""
    names = {f"{PREFIX}{name}": name for name in SYSTEMS if name != "node"}
    return [(names[role.name], role) for role in list_roles(action) if role.name in names]
