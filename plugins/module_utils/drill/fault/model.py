# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Steps, plans and errors of faults.

The steps are written to a file before a fault starts, and the auto-heal timer reads them later. So a step is a
dictionary of JSON values. The ``build_*`` functions make them, and ``executor`` runs them.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from typing import Callable, TypedDict

from .types import Arguments, Facts, Process


class FaultStep(TypedDict, total=False):
    """One action or check. ``do`` is its type, which decides the other keys. ``note`` is the path of a pid file."""

    do: str
    argv: list[str]
    stdin: str
    ok: list[int]
    seconds: float
    environment: dict[str, str]
    processes: list[Process]
    name: str
    states: str
    may_be_gone: bool
    path: str
    text: str
    size: int
    reserve: int
    milliseconds: int
    wall_ns: int
    boot_ns: int
    note: str


FactQuery = tuple[str, ...]
"""The name of a reader in ``facts``, followed by its arguments."""

STEP_SECONDS = 60.0


class FaultRefusedError(ValueError):
    """The fault must not be started. ``reasons`` has one message for each cause."""

    def __init__(self, *reasons: str) -> None:
        super().__init__(" ".join(reasons))
        self.reasons = list(reasons)


class FaultError(RuntimeError):
    """A step has failed. The message names the step and its error."""


@dataclass(frozen=True)
class FaultPlan:
    """What a fault does, as data.

    description: for reports, without a subject: "cuts both ways, 192.0.2.2".
    heal: idempotent steps, in order. Empty if there is nothing to heal.
    check: steps that succeed while the fault is in force. Empty if that cannot be checked.
    diff_text: rules or files to show in diff mode.
    is_instant: whether the fault takes effect at one instant while ``start`` runs.
    delay_reason: why the fault must start only after the reply to the controller, or ''.
    ends: kinds and arguments of earlier faults on this machine that this one undoes, as a start undoes a stop.
    """

    description: str
    start: tuple[FaultStep, ...]
    heal: tuple[FaultStep, ...] = ()
    check: tuple[FaultStep, ...] = ()
    notes: tuple[str, ...] = ()
    diff_text: str = ""
    is_instant: bool = True
    delay_reason: str = ""
    ends: tuple[tuple[str, Mapping[str, str]], ...] = ()


@dataclass(frozen=True)
class Kind:
    """One kind of fault.

    options: the arguments that it uses, besides the common ones.
    required_options: those that must be set.
    list_queries: returns the facts that ``plan`` needs, as name -> query.
    disables_node: whether the node counts as lost for the quorum during the fault.
    """

    name: str
    options: tuple[str, ...]
    plan: Callable[[Arguments, Facts], FaultPlan]
    list_queries: Callable[[Arguments], Mapping[str, FactQuery]] = field(default=lambda arguments: {})
    required_options: tuple[str, ...] = ()
    disables_node: bool = True


def build_run_step(
    argv: Sequence[str], *, stdin: str = "", ok: Sequence[int] = (0,), seconds: float = STEP_SECONDS
) -> FaultStep:
    """Return a step that runs a program. ``ok`` lists the accepted exit codes; if it is empty, all are accepted."""
    return {"do": "run", "argv": list(argv), "stdin": stdin, "ok": list(ok), "seconds": seconds}


def build_hook_step(argv: Sequence[str], environment: Mapping[str, str], seconds: float) -> FaultStep:
    """Return a step that runs a hook of the operator. The hook may print the time of the fault: ``{"t0": …}``."""
    return {"do": "hook", "argv": list(argv), "environment": dict(environment), "seconds": seconds}


def build_signal_step(processes: Sequence[Process], name: str, *, may_be_gone: bool = False) -> FaultStep:
    """Return a step that sends a signal to processes. Their start times protect against reused pids."""
    return {"do": "signal", "processes": list(processes), "name": name, "may_be_gone": may_be_gone}


def build_state_check(processes: Sequence[Process], states: str) -> FaultStep:
    """Return a step that fails if a living process is not in one of these states of proc(5), such as ``T``."""
    return {"do": "in_state", "processes": list(processes), "states": states}


def build_write_step(path: str, text: str, *, may_be_gone: bool = False) -> FaultStep:
    """Return a step that writes a kernel file or creates a small file. ``may_be_gone`` ignores a missing path."""
    return {"do": "write", "path": path, "text": text, "may_be_gone": may_be_gone}


def build_content_check(path: str, text: str) -> FaultStep:
    """Return a step that fails unless the file has this text. White space around it is ignored."""
    return {"do": "reads", "path": path, "text": text}


def build_remove_step(path: str) -> FaultStep:
    """Return a step that removes a file, if it exists."""
    return {"do": "remove", "path": path}


def build_fill_step(path: str, size: int, reserve: int) -> FaultStep:
    """Return a step that creates a file of at most ``size`` bytes, and leaves ``reserve`` bytes free."""
    return {"do": "fill", "path": path, "size": size, "reserve": reserve}


def build_clock_shift_step(milliseconds: int) -> FaultStep:
    """Return a step that sets the clock of the machine ahead, or back for a negative value."""
    return {"do": "shift_clock", "milliseconds": milliseconds}


def build_clock_restore_step(wall_ns: int, boot_ns: int) -> FaultStep:
    """Return a step that sets the true time, computed from two clock readings from before the fault."""
    return {"do": "restore_clock", "wall_ns": wall_ns, "boot_ns": boot_ns}


def build_spawn_step(argv: Sequence[str], pid_file: str) -> FaultStep:
    """Return a step that starts a detached process group, and writes its pid file."""
    return {"do": "spawn", "argv": list(argv), "note": pid_file}


def build_kill_step(pid_file: str) -> FaultStep:
    """Return a step that kills the process group in a pid file, if it still runs."""
    return {"do": "end", "note": pid_file}


def build_alive_check(pid_file: str) -> FaultStep:
    """Return a step that fails unless the process group in a pid file runs."""
    return {"do": "alive", "note": pid_file}


def normalize_unit_name(text: str) -> str:
    """Return the full name of a systemd unit: a name without a suffix gets ``.service``."""
    return text if "." in text else f"{text}.service"
