# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module drill_fault does, for each value of ``state``."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Callable

from . import engine
from .model import FaultError
from .payload import build_payload
from .record import IN_FORCE
from .state_directory import StateDirectory
from .types import Arguments, FaultReply, FaultStatus


class HealError(FaultError):
    """Some faults could not be healed. Their auto-heal timers will try again."""

    def __init__(self, errors: list[str], healed: list[str], faults: list[FaultStatus]) -> None:
        super().__init__(" ".join(errors))
        self.healed = healed
        self.faults = faults


def format_timestamp(wall_ns: int) -> str:
    """Return nanoseconds since 1970 as an ISO 8601 time in UTC, with milliseconds."""
    date_and_time = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(wall_ns // 10**9))
    return f"{date_and_time}.{wall_ns // 10**6 % 1000:03d}Z"


def start_fault(arguments: Arguments, state_dir: StateDirectory, dry_run: bool) -> FaultReply:
    """Start a fault. Raises ValidationError, FaultError."""
    prepared = engine.prepare_fault(arguments, state_dir)
    plan = prepared.plan
    target = arguments["target"]
    reply: FaultReply = {
        "changed": True,
        "words": plan.description,
        "notes": list(plan.notes),
        "heals": prepared.needs_healing,
        "diff": {"before": f"{target}: no fault\n", "after": f"{target}: {plan.description}\n{plan.diff_text}"},
    }
    if dry_run:
        return reply
    entry = engine.start_fault(prepared, state_dir, build_payload())
    return {
        **reply,
        "t0": entry["t0"],
        "done": entry["done"],
        "at": format_timestamp(entry["t0"]["wall_ns"]),
        "uncertainty_ns": entry["uncertainty_ns"],
        "delayed": entry.get("delayed", False),
        "switch": entry["switch"].get("by", ""),
    }


def heal_faults(arguments: Arguments, state_dir: StateDirectory, dry_run: bool) -> FaultReply:
    """Heal one fault, or all faults of this machine. Raises HealError, but only after all were tried."""
    faults = engine.list_faults(state_dir, arguments.get("id"))
    healed_ids = []
    errors = []
    reply = FaultReply()
    for fault in faults:
        if fault["state"] not in IN_FORCE:
            continue
        try:
            was_in_force, entry = (
                (True, None)
                if dry_run
                else engine.heal_fault(state_dir, fault["id"], "operator", recovers=not arguments.get("id"))
            )
            healed_ids += [fault["id"]] if was_in_force else []
            if was_in_force and entry:
                begin = entry["healing"]["from"]
                end = entry["healing"]["to"]
                reply = {"t0": begin, "uncertainty_ns": end["monotonic_ns"] - begin["monotonic_ns"]}
        except FaultError as error:
            # Go on, so that the other faults are healed.
            errors.append(str(error))
    after = engine.list_faults(state_dir, arguments.get("id"))
    if errors:
        raise HealError(errors, healed_ids, after)
    before = "".join(f"{fault['target']}: {fault['words']}\n" for fault in faults if fault["id"] in healed_ids)
    return {
        **reply,
        "changed": bool(healed_ids),
        "healed": healed_ids,
        "faults": after,
        "diff": {"before": before, "after": ""},
    }


def report_faults(arguments: Arguments, state_dir: StateDirectory, _dry_run: bool) -> FaultReply:
    """Return the status of the faults. Change nothing."""
    return {"changed": False, "faults": engine.list_faults(state_dir, arguments.get("id"))}


ACTIONS: Mapping[str, Callable[[Arguments, StateDirectory, bool], FaultReply]] = {
    "started": start_fault,
    "healed": heal_faults,
    "report": report_faults,
}
