# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The names that ``ha_accept`` can have."""

from __future__ import annotations

from ...module_utils.checkup.report import SILENT_HOST
from ...module_utils.drill.engine.gates import GATES as DRILL_GATES
from ...module_utils.node.gates import GATES as NODE_GATES
from ..systems import SYSTEMS


def list_names() -> set[str]:
    """Return the names of all rules and gates."""
    names = {SILENT_HOST.name, *(gate.name for gate in (*DRILL_GATES, *NODE_GATES))}
    for system in SYSTEMS.values():
        names.update(rule.name for rule in system.rules)
        names.update(gate.name for gate in system.gates)
    return names
