# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The auto-heal timer. It is armed before a fault starts, and heals the fault even if the controller is gone.

It is a transient systemd timer (systemd-run(1)), which survives a logout. Without systemd it is a detached process.
Both run the packed program in the state directory.
"""

from __future__ import annotations

import os
import select
import signal
import subprocess
from typing import TypedDict

from . import procfs
from .model import FaultError
from .state_directory import StateDirectory

ARMED = b"armed"
START_SECONDS = 20.0


class HealTimer(TypedDict, total=False):
    """``by`` is systemd, with ``unit``; or process, with ``pid`` and ``started``."""

    by: str
    unit: str
    pid: int
    started: int


def _get_unit_name(fault_id: str) -> str:
    return f"steadfast-fault-{fault_id}"


def arm(state_dir: StateDirectory, fault_id: str, seconds: float) -> HealTimer:
    """Start the auto-heal timer of a fault. Raises FaultError unless the timer is confirmed to run."""
    facts = state_dir.get_facts(fault_id)
    program = [facts["python"], "-I", facts["program"]]
    if state_dir.manager == "systemd":
        return _arm_systemd_timer(state_dir, fault_id, seconds, program)
    return _arm_process(state_dir, fault_id, seconds, program)


def _arm_systemd_timer(state_dir: StateDirectory, fault_id: str, seconds: float, program: list[str]) -> HealTimer:
    unit = _get_unit_name(fault_id)
    options = [f"--unit={unit}", "--collect", "--quiet", f"--on-active={seconds:g}s"]
    options += ["--timer-property=AccuracySec=10ms", f"--description=Heals fault {fault_id}"]
    command = ["systemd-run", *options, "--", *program, "heal", state_dir.path, fault_id]
    result = subprocess.run(command, capture_output=True, text=True, timeout=START_SECONDS, check=False)  # noqa: S603 - no shell; our own arguments
    if result.returncode != 0:
        raise FaultError(f"the auto-heal timer cannot be armed, so nothing was broken: {result.stderr.strip()}")
    timer: HealTimer = {"by": "systemd", "unit": unit}
    if not is_armed(timer):
        raise FaultError("the auto-heal timer does not stay armed, so nothing was broken")
    return timer


def _arm_process(state_dir: StateDirectory, fault_id: str, seconds: float, program: list[str]) -> HealTimer:
    reader, writer = os.pipe()
    try:
        child = subprocess.Popen(  # noqa: S603 - no shell; our own arguments
            [*program, "hold", state_dir.path, fault_id, f"{seconds:g}", str(writer)],
            stdin=subprocess.DEVNULL,
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
            cwd="/",
            start_new_session=True,
            pass_fds=(writer,),
        )
        process = procfs.read_process(child.pid)
        child.returncode = 0  # detached on purpose; keeps Popen from warning
        os.close(writer)
        writer = -1
        ready = select.select([reader], [], [], START_SECONDS)[0]
        if process is None or not ready or os.read(reader, 16) != ARMED:
            raise FaultError("the auto-heal timer does not start, so nothing was broken")
    finally:
        os.close(reader)
        if writer >= 0:
            os.close(writer)
    return {"by": "process", "pid": process["pid"], "started": process["started"]}


def is_armed(timer: HealTimer) -> bool:
    """Return whether the auto-heal timer still runs."""
    if timer.get("by") == "systemd":
        command = ["systemctl", "is-active", "--quiet", f"{timer['unit']}.timer"]
        return subprocess.run(command, timeout=START_SECONDS, check=False).returncode == 0  # noqa: S603 - no shell; our own arguments
    return bool(timer) and procfs.read_state(timer["pid"], timer["started"]) != "-"


def disarm(timer: HealTimer) -> None:
    """Stop the auto-heal timer after healing. Do nothing if it has ended, or if it is the calling process."""
    if timer.get("by") == "systemd":
        command = ["systemctl", "stop", f"{timer['unit']}.timer"]
        subprocess.run(command, capture_output=True, timeout=START_SECONDS, check=False)  # noqa: S603 - no shell; our own arguments
    elif timer and timer["pid"] != os.getpid() and is_armed(timer):
        try:
            os.kill(timer["pid"], signal.SIGTERM)
        except ProcessLookupError:
            pass
