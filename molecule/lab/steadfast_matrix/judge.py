# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether a cell holds."""

from __future__ import annotations

import re
from collections.abc import Iterator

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
    limit = None if cell.remedy else find_limit(cell)
    failures = [] if limit else list_harm(record)
    if limit and limit.repair:
        failures += list_harm(_excuse_cluster_health(record))
    if cell.is_loaded and record["steps"]:
        failures += _check_load(cell, record)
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


def _excuse_cluster_health(record: Record) -> Record:
    """Return the record without the drill's finding that the cluster needs a repair. The budget still counts."""
    steps = [step.copy() for step in record["steps"]]
    for step in steps:
        is_only_health = {reason.partition(":")[0] for reason in step["reasons"]} == {"cluster"}
        if is_only_health and step["outage_ms"] <= (step["budget_ms"] or 0):
            step["verdict"] = "pass"
    return {**record, "steps": steps, "error": ""}


def compute_outage_ms(cell: Cell, record: Record) -> int:
    """Return the longest outage that the drill has seen at the fault, or the load at any time."""
    outage_ms = record["steps"][0]["outage_ms"]
    if "load" not in record:
        return outage_ms
    # While the users of one Tomcat wait, others may get answers.
    load_ms = record["load"]["slowest_ms" if cell.system.name == "tomcat" else "gap_ms"]
    return max(outage_ms, load_ms)


def _check_load(cell: Cell, record: Record) -> Iterator[str]:
    outage_ms = compute_outage_ms(cell, record)
    if outage_ms > max(step["budget_ms"] or 0 for step in record["steps"]):
        yield f"the load had an outage of {outage_ms / 1000:.1f} s, which is over the budget"
    # Redis copies a write after it has acknowledged it.
    may_lose = cell.system.name == "redis_cluster" and cell.fault.kind == "power_off"
    if record["load"]["lost"] and not may_lose:
        yield f"the load has lost {record['load']['lost']} acknowledged writes"


def list_harm(record: Record) -> list[str]:
    """Return what clients or data have suffered beyond the budget."""
    # A replica of Redis may confirm no write in the seconds after its cable is back. Then none was promised.
    good = {"": ("pass",), "at its end: ": ("pass", "untested")}
    harm = [
        f"{when}{'; '.join(step['reasons']) or 'the drill has no budget for this'}"
        for when, step in zip(good, record["steps"])
        if step["verdict"] not in good[when] or step["budget_ms"] is None
    ]
    harm += [
        f"two nodes had {name} for {milliseconds / 1000:.1f} s"
        for name, milliseconds in record["twice_ms"].items()
        if milliseconds > HANDOVER_MS or name.endswith(".service")
    ]
    return [*harm, record["error"]] if record["error"] and record["steps"] else harm
