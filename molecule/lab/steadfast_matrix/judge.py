# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a cell holds."""

from __future__ import annotations

import re

from .cells import Cell
from .limits import find_limit
from .records import Record

#: In a hand-over, both nodes may have an address for a moment. A service never runs on both.
HANDOVER_MS = 500
#: a kind of fault -> what verify has to say while its outage lasts
_CAUSES = {
    "service_stop": "stopped",
    "process_kill": "does not run",
    "freeze": "no answer|does not (answer|react)",
    "cut": "firewall",
    "disk_full": "disk|space",
}


def list_failures(cell: Cell, record: Record) -> list[str]:
    """Return why a cell does not hold. A cell under a limit may cost an outage or have two holders, but must say so."""
    is_limited = not cell.remedy and find_limit(cell) is not None
    failures = [] if is_limited else list_harm(record)
    if cell.is_hiccup:
        failures += record["moves"]
    elif not record["steps"]:
        failures.append(f"nothing was measured: {record['error']}")
    elif not record["steps"][0]["has_recovered"]:
        verification = record["verify_during"]
        if verification is None or verification["is_green"]:
            failures.append("the outage lasts, but verify is not red")
        elif record["target"] not in verification["message"]:
            failures.append(f"verify does not name {record['target']}: {verification['message']}")
        elif not re.search(_CAUSES.get(cell.fault.kind, "cable|reach"), verification["message"]):
            failures.append(f"verify does not name the cause: {verification['message']}")
    if not record["verify_after"]["is_green"]:
        failures.append(f"verify is red after the heal: {record['verify_after']['message']}")
    return failures


def list_harm(record: Record) -> list[str]:
    """Return what clients or data have suffered beyond the budget."""
    harm = [
        f"{when}{'; '.join(step['reasons']) or 'the drill has no budget for this'}"
        for when, step in zip(("", "at its end: "), record["steps"])
        if step["verdict"] != "pass" or step["budget_ms"] is None
    ]
    harm += [
        f"two nodes had {name} for {milliseconds / 1000:.1f} s"
        for name, milliseconds in record["twice_ms"].items()
        if milliseconds > HANDOVER_MS or name.endswith(".service")
    ]
    return [*harm, record["error"]] if record["error"] and record["steps"] else harm
