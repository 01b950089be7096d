# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Starts, heals and lists faults.

The order makes it safe: validate, read facts, plan, store the steps that heal, arm the auto-heal timer. Only then
does the fault start.
"""

from __future__ import annotations

import contextlib
import os
import time
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from . import heal_timer, record
from .executor import execute_step, is_check_passing
from .facts import gather_facts
from .kinds import KINDS
from .model import FaultError, FaultPlan, FaultRefusedError, FaultStep, Kind, build_run_step
from .record import IN_FORCE, Record
from .safety import validate_arguments
from .state_directory import StateDirectory
from .types import Arguments, FaultStatus

RECOVERY_SECONDS = 300.0
DELAY_MS = 1000
"""Time for the reply to reach the controller, before a fault starts that would block it."""


@dataclass(frozen=True)
class PreparedFault:
    """A validated and planned fault that has not been started."""

    kind: Kind
    plan: FaultPlan
    arguments: Arguments
    delay_ms: int

    @property
    def recovery(self) -> list[FaultStep]:
        """The steps that follow the healing if the caller is gone. Their failure is ignored."""
        command = self.arguments.get("recovery_command")
        return [build_run_step(["sh"], stdin=command, ok=(), seconds=RECOVERY_SECONDS)] if command else []

    @property
    def needs_healing(self) -> bool:
        """Whether the fault stays in force until it is healed."""
        return bool(self.plan.heal or self.recovery)


def prepare_fault(arguments: Arguments, state_dir: StateDirectory) -> PreparedFault:
    """Validate the arguments and plan the fault, without a change. Raises ValidationError, FaultError."""
    kind = KINDS[arguments["kind"]]
    reasons = validate_arguments(kind, arguments)
    if reasons:
        raise FaultRefusedError(*reasons)
    existing = record.load(state_dir, arguments["id"])
    if existing and existing["state"] in IN_FORCE:
        raise FaultRefusedError(
            f"Fault {arguments['id']} is in force already ({existing['target']}: {existing['words']}). "
            "Heal it first, or choose another id."
        )
    plan = kind.plan(arguments, gather_facts(kind.list_queries(arguments), state_dir, arguments["id"]))
    delay = arguments.get("delay_ms")
    if delay is None:
        delay = DELAY_MS if plan.delay_reason else 0
    elif plan.delay_reason and delay <= 0:
        raise FaultRefusedError(f"delay_ms must not be 0: {plan.delay_reason}.")
    return PreparedFault(kind, plan, arguments, int(delay))


def start_fault(prepared: PreparedFault, state_dir: StateDirectory, payload: bytes) -> Record:
    """Store the record, arm the auto-heal timer, and start the fault. Return the record.

    ``payload`` is the packed program that the timer runs. Raises FaultError, after healing what was done so far.
    """
    arguments = prepared.arguments
    plan = prepared.plan
    record.prune(state_dir)
    fault_id = str(arguments["id"])
    seconds = float(arguments["max_seconds"])
    entry: Record = {
        "id": fault_id,
        "kind": prepared.kind.name,
        "target": arguments["target"],
        "words": plan.description,
        "unit": arguments.get("unit") or "",
        "is_kept": arguments.get("keep_record", True),
        "state": "armed",
        "instant": plan.is_instant,
        "max_seconds": seconds,
        "armed_ns": time.time_ns(),
        "deadline_ns": time.monotonic_ns() + round((seconds + prepared.delay_ms / 1000) * 10**9),
        "start": list(plan.start),
        "heal": list(plan.heal),
        "recovery": prepared.recovery,
        "check": list(plan.check),
        "ends": [(kind, dict(arguments)) for kind, arguments in plan.ends],
        "switch": {},
    }
    with record.lock(state_dir, fault_id):
        existing = record.load(state_dir, fault_id)
        if existing and existing["state"] in IN_FORCE:
            raise FaultRefusedError(f"Fault {fault_id} was just started by another process. Choose another id.")
        with open(state_dir.get_program_path(fault_id), "wb") as program:
            program.write(payload)
        record.save(state_dir, entry)
    if prepared.needs_healing:
        try:
            entry["switch"] = heal_timer.arm(state_dir, fault_id, seconds + prepared.delay_ms / 1000)
        except BaseException:
            entry["state"] = "healed"
            _close_fault(state_dir, entry, by="never started")
            raise
        with record.lock(state_dir, fault_id):
            record.save(state_dir, entry)
    if prepared.delay_ms:
        return _inject_later(state_dir, entry, prepared.delay_ms)
    return inject_fault(state_dir, fault_id)


def _inject_later(state_dir: StateDirectory, entry: Record, delay_ms: int) -> Record:
    """Let the packed program start the fault after a delay. Return the record with the planned time."""
    facts = state_dir.get_facts(entry["id"])
    at_ns = time.monotonic_ns() + delay_ms * 10**6
    program = [facts["python"], "-I", facts["program"], "inject", state_dir.path, entry["id"], str(at_ns)]
    if state_dir.manager == "systemd":
        # logind may kill a child process when the SSH session ends.
        unit = f"--unit=steadfast-fault-{entry['id']}-start"
        execute_step({"do": "run", "argv": ["systemd-run", "--collect", "--quiet", unit, *program], "seconds": 20})
    else:
        note = os.path.join(state_dir.path, f"{entry['id']}.inject")
        execute_step({"do": "spawn", "argv": program, "note": note})
    wall_ns = time.time_ns() + at_ns - time.monotonic_ns()
    planned = {"wall_ns": wall_ns, "monotonic_ns": at_ns}
    return {**entry, "t0": planned, "done": planned, "uncertainty_ns": 10 * 10**6, "delayed": True}


def inject_fault(state_dir: StateDirectory, fault_id: str) -> Record:
    """Run the start steps of a stored fault, and read the clocks directly before and after. Raises FaultError."""
    entry = record.load(state_dir, fault_id)
    if entry is None or entry["state"] != "armed":
        raise FaultError(f"fault {fault_id} has no active auto-heal timer, so it is not started")
    with open(state_dir.get_program_path(fault_id), "rb") as program:
        payload = program.read()
    hook_time_ns: Optional[int] = None
    failure: Optional[BaseException] = None
    before = _read_clocks()
    try:
        for step in entry["start"]:
            hook_time_ns = execute_step(step) or hook_time_ns
    except (FaultError, KeyboardInterrupt) as error:
        failure = error
    after = _read_clocks()
    t0, uncertainty_ns = _estimate_start_time(entry, before, after, hook_time_ns)
    with record.lock(state_dir, fault_id):
        # If the record is gone, the timer has healed the fault in the meantime.
        latest = record.load(state_dir, fault_id) or {**entry, "state": "healed"}
        latest.update({"t0": t0, "done": after, "uncertainty_ns": uncertainty_ns})
        is_already_healed = latest["state"] not in IN_FORCE
        if not is_already_healed:
            latest["state"] = "started" if entry["heal"] or entry["recovery"] else "over"
        record.save(state_dir, latest)
    if latest["state"] == "over":
        _remove_files(state_dir, latest)
    if failure or is_already_healed:
        if failure is None:
            failure = FaultError(f"the fault took longer to start than its max_seconds of {entry['max_seconds']:g}")
        # The timer may have fired while the start steps ran. Heal again; that is harmless.
        if errors := _run_heal_steps(entry):
            if is_already_healed:
                _arm_again(state_dir, entry, payload)
            raise FaultError(
                f"{failure}; not healed: {'; '.join(errors)}. The auto-heal timer tries again"
            ) from failure
        latest["state"] = "healed"
        _close_fault(state_dir, latest, by="failure")
        raise FaultError(f"{failure}; healed") from failure
    _close_undone_faults(state_dir, latest)
    return latest


def _arm_again(state_dir: StateDirectory, entry: Record, payload: bytes) -> None:
    """Put a fault back in force whose timer has fired before its start was complete. Raises FaultError."""
    with record.lock(state_dir, entry["id"]):
        with open(state_dir.get_program_path(entry["id"]), "wb") as program:
            program.write(payload)
        entry["state"] = "started"
        entry["deadline_ns"] = time.monotonic_ns() + round(entry["max_seconds"] * 10**9)
        record.save(state_dir, entry)
        entry["switch"] = heal_timer.arm(state_dir, entry["id"], entry["max_seconds"])
        record.save(state_dir, entry)


def _estimate_start_time(
    entry: Record, before: Mapping[str, int], after: Mapping[str, int], hook_time_ns: Optional[int]
) -> tuple[dict[str, int], int]:
    """Return when the fault began, and by how many ns it may have been later.

    For a hook that prints no time, return the middle of its run. The error can then be in both directions.
    """
    span = after["monotonic_ns"] - before["monotonic_ns"]
    if hook_time_ns is not None:
        return {"wall_ns": hook_time_ns, "monotonic_ns": before["monotonic_ns"] + hook_time_ns - before["wall_ns"]}, 0
    if any(step["do"] == "hook" for step in entry["start"]):
        return {name: value + span // 2 for name, value in before.items()}, span // 2
    return dict(before), span if entry["instant"] else 0


def _read_clocks() -> dict[str, int]:
    return {"wall_ns": time.time_ns(), "monotonic_ns": time.monotonic_ns()}


def _close_undone_faults(state_dir: StateDirectory, entry: Record) -> None:
    """Mark the earlier faults that this one undoes as healed, so that their timers do not disturb the next drill."""
    for kind, arguments in entry["ends"]:
        for other in record.load_all(state_dir):
            values = {"unit": other["unit"], "target": other["target"]}
            is_match = all(values.get(name) == value for name, value in arguments.items())
            if other["kind"] == kind and other["state"] in IN_FORCE and is_match:
                with record.lock(state_dir, other["id"]):
                    other["state"] = "healed"
                    _close_fault(state_dir, other, by=entry["id"])


def heal_fault(
    state_dir: StateDirectory, fault_id: str, by: str, *, recovers: bool = False
) -> tuple[bool, Optional[Record]]:
    """Heal a fault. Return whether it was in force, and its record. It is safe to repeat this.

    With ``recovers``, run its recovery command afterwards. Raises FaultError if a step fails. The other steps still
    run, and the auto-heal timer stays armed.
    """
    if not os.path.isdir(state_dir.path) or record.load(state_dir, fault_id) is None:
        return False, None
    with record.lock(state_dir, fault_id):
        entry = record.load(state_dir, fault_id)
        if entry is None:
            record.remove(state_dir, fault_id)  # the lock file
        if entry is None or entry["state"] not in IN_FORCE:
            return False, entry
        before = _read_clocks()
        errors = _run_heal_steps(entry)
        entry["healing"] = {"from": before, "to": _read_clocks(), "by": by, "errors": errors}
        if errors:
            record.save(state_dir, entry)
            raise FaultError(f"fault {fault_id} is not healed: {'; '.join(errors)}")
        if recovers:
            for step in entry["recovery"]:
                with contextlib.suppress(FaultError):
                    execute_step(step)
        entry["state"] = "healed"
        _close_fault(state_dir, entry, by=by)
        return True, entry


def _run_heal_steps(entry: Record) -> list[str]:
    """Run all steps that heal a fault, and return their errors."""
    errors = []
    steps: Sequence[FaultStep] = entry["heal"]
    for step in steps:
        try:
            execute_step(step)
        except FaultError as error:
            errors.append(str(error))
    return errors


def _close_fault(state_dir: StateDirectory, entry: Record, *, by: str) -> None:
    """Store the end of a fault, remove its steps from the record, and disarm its auto-heal timer."""
    entry.setdefault("healing", {"from": _read_clocks(), "to": _read_clocks(), "by": by, "errors": []})
    # Hooks may contain secrets, and the steps are no longer needed.
    entry["start"] = []
    entry["heal"] = []
    entry["recovery"] = []
    record.save(state_dir, entry)
    heal_timer.disarm(entry["switch"])
    _remove_files(state_dir, entry)


def _remove_files(state_dir: StateDirectory, entry: Record) -> None:
    with contextlib.suppress(FileNotFoundError):
        os.unlink(state_dir.get_program_path(entry["id"]))
    if not entry["is_kept"]:
        record.remove(state_dir, entry["id"])


def list_faults(state_dir: StateDirectory, fault_id: Optional[str] = None) -> list[FaultStatus]:
    """Return the status of all faults of this machine, or of one."""
    return [_build_status(entry) for entry in record.load_all(state_dir) if fault_id in (None, "", entry["id"])]


def _build_status(entry: Record) -> FaultStatus:
    is_active = entry["state"] in IN_FORCE
    seconds_left = max(0.0, (entry["deadline_ns"] - time.monotonic_ns()) / 10**9)
    return {
        "id": entry["id"],
        "kind": entry["kind"],
        "target": entry["target"],
        "words": entry["words"],
        "state": entry["state"],
        "in_force": is_active and all(map(is_check_passing, entry["check"])),
        "armed": is_active and heal_timer.is_armed(entry["switch"]),
        "seconds_left": round(seconds_left, 3) if is_active else None,
        "t0": entry.get("t0"),
        "healing": entry.get("healing"),
    }
