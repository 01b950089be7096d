# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a run of a system saves the settings of a machine, judges them, and takes them back."""

from __future__ import annotations

import hashlib
from collections.abc import Collection, Iterator, Sequence
from typing import Optional, TypedDict

from ..checkpoint.types import ABSENT, ANY, Difference, Restore, Scope
from ..pipeline.plan import BasePhase, Step
from ..pipeline.transaction.interface import PATIENCE_S, plan_watch
from ..pipeline.transaction.way_back import plan_restore
from . import plan
from .apply import encode_file
from .layout import OPENINGS, RECORD
from .state_types import Command, PlannedChange
from .types import Config


class Phase(BasePhase):
    """The phases that a transaction adds to the settings."""

    WATCH = "watch_settings"
    WATCH_LATER = "watch_later_settings"
    #: The last step of a change is undone before the daemons, and its first one after them.
    REOPEN = "node_reopen"
    RESTORE = "node_restore"


class SavedSettings(TypedDict):
    """What the way back has to know."""

    paths: list[str]
    kernel_settings: list[str]
    first: list[Command]
    commands: list[Command]
    #: if the run closes the firewall at its end: the change that admits former and new members and ports
    reopen: Optional[PlannedChange]
    #: the actions that are not taken back
    stays: list[str]


def describe_scope(config: Config, earlier: Optional[SavedSettings]) -> tuple[Scope, SavedSettings]:
    """Return what to save of one node. ``earlier`` is from a former plan of the same change."""
    saved = earlier or SavedSettings(paths=[], kernel_settings=[], first=[], commands=[], reopen=None, stays=[])
    files: dict[str, list[str]] = {}
    kernel_settings: dict[str, str] = {}
    for name, change in config["changes"].items():
        undo = change["undo"]
        if undo is None:
            saved["stays"] += [] if change["action"] in saved["stays"] else [change["action"]]
            continue
        for path, text in (*change["files"].items(), *undo.get("files", {}).items()):
            files.setdefault(path, []).append(hashlib.sha256(encode_file(text)).hexdigest() if text else ABSENT)
        kernel_settings.update(undo.get("kernel_settings", {}))
        if name == "last":
            saved["reopen"] = saved["reopen"] or {**change, "files": undo["files"]}
        # The commands for the state that was saved first count.
        if set(change["files"]).isdisjoint(saved["paths"]):
            saved["first"] += undo.get("first", [])
            saved["commands"] += undo.get("commands", [])
        saved["paths"] = sorted({*saved["paths"], *change["files"]})
    # The record has to keep what an uninstall undoes.
    if config["changes"] and not saved["stays"]:
        files[RECORD] = [ANY]
        saved["paths"] = sorted({*saved["paths"], RECORD})
    saved["kernel_settings"] = sorted({*saved["kernel_settings"], *kernel_settings})
    return Scope(files=files, kernel_settings=kernel_settings), saved


def plan_watches(steps: Sequence[Step], running: Collection[str], serving: Collection[str]) -> list[Step]:
    """Return the steps that judge the settings. They go to the standbys first, or else to one node."""
    actions: dict[str, list[str]] = {}
    for step in steps:
        if step.phase is plan.Phase.SETTINGS and step.host in running:
            actions.setdefault(step.host, []).append(step.action)
    first_hosts = [host for host in actions if host not in serving] or list(actions)[-1:]
    phases = {host: Phase.WATCH if host in first_hosts else Phase.WATCH_LATER for host in actions}
    return [
        plan_watch(Step(phase, host, ", ".join(actions[host])), settle_s=2 * PATIENCE_S, expected={}, phase=phase)
        for host, phase in phases.items()
    ]


def plan_reopening(host: str, difference: Difference, saved: SavedSettings) -> Iterator[Step]:
    """Yield the step after which both the former and the changed daemons are reached."""
    if saved["reopen"] and OPENINGS in difference["changed"]:
        action = "open the firewall for former members and ports"
        yield Step(Phase.REOPEN, host, action, "the daemons go back", arguments={"change": saved["reopen"]})


def plan_restoring(host: str, difference: Difference, saved: SavedSettings) -> Iterator[Step]:
    """Yield the step that takes the settings back, if the run has changed any."""
    paths = [path for path in difference["changed"] if path in saved["paths"]]
    kernel_settings = [name for name in difference["kernel_settings"] if name in saved["kernel_settings"]]
    if paths or kernel_settings:
        restore = Restore(
            first=saved["first"], paths=paths, kernel_settings=kernel_settings, commands=saved["commands"]
        )
        yield plan_restore(host, restore, "restore the settings of the machine", phase=Phase.RESTORE)
