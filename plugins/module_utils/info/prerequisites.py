# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the prerequisites of a node, for the modules node_info and SYSTEM_info."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Optional, TypedDict

from ..health.installation import InstalledQuery, read_installed
from ..host.module import NodeModule
from ..node.state import read_state
from ..uninstall.record import check_version


class PrerequisitesQuery(TypedDict):
    """The options of the module node_info."""

    requested: Mapping[str, Sequence[str]]
    system: Optional[str]
    health_command: Optional[InstalledQuery]


def read_prerequisites(module: NodeModule, query: PrerequisitesQuery) -> Mapping[str, object]:
    """Return the result of the module node_info. Raises HostError and OSError."""
    if query["system"] is not None and (refusals := check_version(query["system"])):
        return {"refusals": refusals}
    command = query["health_command"]
    return {
        "health_command": command and read_installed(command),
        **read_state(module.run_in_english, query["requested"]),
    }
