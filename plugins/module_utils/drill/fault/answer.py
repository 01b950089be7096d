# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the module answers, for each state that it can be asked for: plain arguments in, plain results out."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Callable

from . import engine
from .model import FaultError
from .place import Place
from .record import IN_FORCE
from .types import Arguments, FaultReply, FaultStatus

__all__ = ["STATES", "NotHealed", "healed", "moment", "reported", "started"]


class NotHealed(FaultError):
    """Some faults could not be healed; their switches go on trying."""

    def __init__(self, errors: list[str], healed: list[str], faults: list[FaultStatus]) -> None:
        super().__init__(" ".join(errors))
        self.healed = healed
        self.faults = faults


def moment(wall_ns: int) -> str:
    """An instant in UTC with milliseconds."""
    whole = time.strftime("%Y-%m-%dT%H:%M:%S", time.gmtime(wall_ns // 10**9))
    return f"{whole}.{wall_ns // 10**6 % 1000:03d}Z"


def started(asked: Arguments, place: Place, dry_run: bool) -> FaultReply:
    """Start a fault. Raises Refusal, FaultError."""
    prepared = engine.prepare(asked, place)
    plan, target = prepared.plan, asked["target"]
    reply: FaultReply = {
        "changed": True,
        "words": plan.words,
        "notes": list(plan.notes),
        "heals": prepared.needs_healing,
        "diff": {"before": f"{target}: whole\n", "after": f"{target}: {plan.words}\n{plan.shown}"},
    }
    if dry_run:
        return reply
    noted = engine.start(prepared, place)
    return {
        **reply,
        "t0": noted["t0"],
        "done": noted["done"],
        "at": moment(noted["t0"]["wall_ns"]),
        "uncertainty_ns": noted["uncertainty_ns"],
        "delayed": noted.get("delayed", False),
        "switch": noted["switch"].get("by", ""),
    }


def healed(asked: Arguments, place: Place, dry_run: bool) -> FaultReply:
    """Heal one fault, or all of this machine. Raises NotHealed after all were tried."""
    faults = engine.report(place, asked.get("id"))
    done, errors, reply = [], [], FaultReply()
    for fault in faults:
        if fault["state"] not in IN_FORCE:
            continue
        try:
            was_in_force, entry = (
                (True, None) if dry_run else engine.heal(place, fault["id"], "operator", recovers=not asked.get("id"))
            )
            done += [fault["id"]] if was_in_force else []
            if was_in_force and entry:
                begin, end = entry["healing"]["from"], entry["healing"]["to"]
                reply = {"t0": begin, "uncertainty_ns": end["monotonic_ns"] - begin["monotonic_ns"]}
        except FaultError as error:
            # One that does not heal must not keep the others broken.
            errors.append(str(error))
    after = engine.report(place, asked.get("id"))
    if errors:
        raise NotHealed(errors, done, after)
    before = "".join(f"{fault['target']}: {fault['words']}\n" for fault in faults if fault["id"] in done)
    return {**reply, "changed": bool(done), "healed": done, "faults": after, "diff": {"before": before, "after": ""}}


def reported(asked: Arguments, place: Place, _dry_run: bool) -> FaultReply:
    """Tell of the faults, and change nothing."""
    return {"changed": False, "faults": engine.report(place, asked.get("id"))}


STATES: Mapping[str, Callable[[Arguments, Place, bool], FaultReply]] = {
    "started": started,
    "healed": healed,
    "report": reported,
}
