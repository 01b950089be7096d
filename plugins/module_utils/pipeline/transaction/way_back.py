# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The parts of a way back that all systems share."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping
from typing import Optional

from ...checkpoint.types import Difference, Restore
from ..errors import shorten_reasons
from ..phases import SharedPhase
from ..plan import BasePhase, Step, Turn


def build_restore(difference: Difference, daemons: Collection[str] = ()) -> Restore:
    """Return all that a node has to take back. The caller stops, starts or reloads the units in ``daemons``."""
    former = difference["former_units"]
    now = difference["units"]
    others = [unit for unit in former if unit not in daemons]
    is_changed = {unit: any(f"/{unit}" in path for path in difference["changed"]) for unit in others}
    restore = Restore(
        stops=[unit for unit in others if now[unit]["is_active"] and not former[unit]["is_active"]],
        paths=difference["changed"],
        units=[unit for unit in former if now[unit]["is_enabled"] != former[unit]["is_enabled"]],
        kernel_settings=difference["kernel_settings"],
        starts=[
            unit for unit in others if former[unit]["is_active"] and (is_changed[unit] or not now[unit]["is_active"])
        ],
    )
    return restore if any(restore.values()) else Restore()


def plan_restore(
    host: str,
    restore: Restore,
    action: str,
    clients: str = "nothing",
    *,
    turn: Optional[Turn] = None,
    phase: BasePhase = SharedPhase.RESTORE,
) -> Step:
    """Return the step that carries out ``restore``."""
    parts = [*restore.get("paths", ()), *restore.get("kernel_settings", ()), *restore.get("units", ())]
    reason = f"the run has changed {shorten_reasons(parts)}" if parts else "the way back needs it"
    return Step(phase, host, action, reason, clients, arguments=restore, turn=turn)


def describe_foreign(differences: Mapping[str, Difference]) -> Iterator[str]:
    """Yield a sentence for each host with files that the way back does not replace."""
    for host, difference in differences.items():
        if difference["foreign"]:
            yield f"{host}: {', '.join(difference['foreign'])}, because it was later changed outside of the run"
