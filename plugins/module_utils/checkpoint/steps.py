# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Saves the state of a node, compares the node with it, and restores it. All functions raise HostError and OSError."""

from __future__ import annotations

import os
import time
from collections.abc import Iterable, Sequence
from pathlib import Path
from typing import Optional

from ..host import systemd
from ..host.copies import clone_file
from ..host.deletion import remove_file, remove_if_empty
from ..host.files import read_bytes, read_text
from ..host.mounts import list_mount_points
from ..host.process import HostError, Run, run_commands
from . import store
from .store import Checkpoint, SavedFile, SavedSetting
from .types import ABSENT, Change, Difference, Restore, Scope, UnitState

_LOG_LINES = 8


def save_state(run: Run, name: str, change: Change, scope: Scope) -> None:
    """Add to the checkpoint of a change what it lacks. That of another change is replaced."""
    checkpoint = store.read_checkpoint(name)
    if checkpoint is None or checkpoint["id"] != change["id"]:
        store.create_directory(name)
        checkpoint = Checkpoint(
            **change,
            saved_at=time.time(),
            files={},
            units={},
            kernel_settings={},
            log_matches=[],
            log_noise=[],
            details={},
            restored=[],
            failures=0,
            is_undoing=False,
            is_kept=False,
        )
    for path, allowed in scope.get("files", {}).items():
        saved = checkpoint["files"].get(path) or _save_file(name, path)
        checkpoint["files"][path] = {**saved, "allowed": sorted({*saved["allowed"], *allowed})}
    for setting, value in scope.get("kernel_settings", {}).items():
        if os.path.exists(_get_setting_path(setting)):
            first = SavedSetting(former=_read_setting(setting), allowed=[])
            checkpoint["kernel_settings"].setdefault(setting, first)["allowed"].append(" ".join(value.split()))
    units = _read_units(run, [*scope.get("units", ()), *scope.get("boot_units", ())])
    units.update({unit: {**units[unit], "is_active": None} for unit in scope.get("boot_units", ())})
    checkpoint["units"] = {**units, **checkpoint["units"]}
    checkpoint["log_matches"] = scope.get("log_matches") or [f"--unit={unit}" for unit in checkpoint["units"]]
    checkpoint["log_noise"] = scope.get("log_noise", [])
    checkpoint["details"] = scope.get("details", {})
    checkpoint["hosts"] = change["hosts"]
    checkpoint["notes"] = change["notes"]
    checkpoint["is_undoing"] = False
    store.write_checkpoint(name, checkpoint)


def _save_file(name: str, path: str) -> SavedFile:
    copy = store.get_copy(name, path)
    remove_file(copy)
    if os.path.lexists(path):
        clone_file(path, copy)
    new_parents = [str(parent) for parent in Path(path).parents if not parent.exists()]
    return SavedFile(digest=store.compute_digest(copy), allowed=[], new_parents=new_parents)


def compare_state(run: Run, name: str) -> Optional[Difference]:
    """Return how the node differs from its checkpoint, or None if it has none."""
    checkpoint = store.read_checkpoint(name)
    if checkpoint is None:
        return None
    changed, foreign = store.sort_files(checkpoint)
    units = _read_units(run, list(checkpoint["units"]))
    return Difference(
        **store.summarize(name, checkpoint),
        notes=checkpoint["notes"],
        details=checkpoint["details"],
        failures=checkpoint["failures"],
        saved={path: saved["digest"] for path, saved in checkpoint["files"].items()},
        changed=changed,
        foreign=foreign,
        kernel_settings=_list_changed_settings(checkpoint),
        former_units=checkpoint["units"],
        units={
            unit: {**state, "is_active": None} if checkpoint["units"][unit]["is_active"] is None else state
            for unit, state in units.items()
        },
        entries=store.list_entries(name),
        log=_read_log(run, checkpoint),
    )


def restore_state(run: Run, name: str, restore: Restore) -> None:
    """Take back what ``restore`` names. It may be repeated."""
    checkpoint = _require_checkpoint(name)
    paths = [path for path in store.sort_files(checkpoint)[0] if path in restore.get("paths", ())]
    checkpoint["restored"] = sorted({*checkpoint["restored"], *paths})
    checkpoint["is_undoing"] = True
    store.write_checkpoint(name, checkpoint)
    for unit in restore.get("stops", ()):
        systemd.mark_stop(unit)
        systemd.systemctl(run, "stop", unit)
        run(["systemctl", "reset-failed", unit])
    run_commands(run, restore.get("first", ()))
    # A unit can be disabled only while it has its file, and enabled only when it has it again.
    _set_start_at_boot(run, checkpoint, restore.get("units", ()), is_enabled=False)
    for path in paths:
        _restore_file(name, path, checkpoint["files"][path])
    if any(path.startswith(systemd.SEARCH_PATH) for path in paths):
        systemd.systemctl(run, "daemon-reload")
    _set_start_at_boot(run, checkpoint, restore.get("units", ()), is_enabled=True)
    for setting in set(_list_changed_settings(checkpoint)).intersection(restore.get("kernel_settings", ())):
        Path(_get_setting_path(setting)).write_text(checkpoint["kernel_settings"][setting]["former"], encoding="utf-8")
    run_commands(run, restore.get("commands", ()))
    for unit in restore.get("starts", ()):
        # A daemon that the change has crashed may have used up its starts.
        run(["systemctl", "reset-failed", unit])
        systemd.systemctl(run, "restart", unit)


def mark_undone(name: str) -> None:
    """Record that this node runs its former state again. The checkpoint stays for a member that was not reached."""
    checkpoint = _require_checkpoint(name)
    store.remove_entries(name)
    store.write_checkpoint(name, {**checkpoint, "restored": [], "is_undoing": True})


def mark_failed(name: str) -> None:
    """Record that the way back has failed."""
    checkpoint = _require_checkpoint(name)
    store.write_checkpoint(name, {**checkpoint, "failures": checkpoint["failures"] + 1})


def mark_kept(name: str) -> None:
    """Record that the failed change stays. The checkpoint then only tells the last good state."""
    store.write_checkpoint(name, {**_require_checkpoint(name), "is_kept": True})


def _require_checkpoint(name: str) -> Checkpoint:
    checkpoint = store.read_checkpoint(name)
    if checkpoint is None:
        raise HostError(f"the saved state is no longer in {store.DIRECTORY}/{name}")
    return checkpoint


def _restore_file(name: str, path: str, saved: SavedFile) -> None:
    if saved["digest"] == ABSENT:
        remove_file(path)
        for parent in saved["new_parents"]:
            remove_if_empty(parent)
    elif path in list_mount_points(path):  # as /etc/hosts is in containers
        Path(path).write_bytes(read_bytes(store.get_copy(name, path)))
    else:
        clone_file(store.get_copy(name, path), path)


def _set_start_at_boot(run: Run, checkpoint: Checkpoint, units: Iterable[str], *, is_enabled: bool) -> None:
    wanted = [unit for unit in units if checkpoint["units"][unit]["is_enabled"] == is_enabled]
    if differing := [unit for unit, state in _read_units(run, wanted).items() if state["is_enabled"] != is_enabled]:
        systemd.systemctl(run, "enable" if is_enabled else "disable", *differing)


def _read_units(run: Run, names: Sequence[str]) -> dict[str, UnitState]:
    units = systemd.read_units(run, names, "ActiveState", "UnitFileState")
    return {
        name: UnitState(
            is_active=units.get(name, {}).get("ActiveState") in ("active", "reloading", "activating"),
            is_enabled=units.get(name, {}).get("UnitFileState") == "enabled",
        )
        for name in names
    }


def _get_setting_path(setting: str) -> str:
    return "/proc/sys/" + (setting if "/" in setting else setting.replace(".", "/"))


def _read_setting(setting: str) -> str:
    return " ".join(read_text(_get_setting_path(setting)).split())


def _list_changed_settings(checkpoint: Checkpoint) -> list[str]:
    return [
        setting
        for setting, saved in checkpoint["kernel_settings"].items()
        if saved["former"] != _read_setting(setting) in saved["allowed"]
    ]


def _read_log(run: Run, checkpoint: Checkpoint) -> list[str]:
    if not checkpoint["log_matches"]:
        return []
    since = f"--since=@{int(checkpoint['saved_at'])}"
    output = run(["journalctl", since, "--quiet", "--no-pager", "--output=cat", *checkpoint["log_matches"]])[1]
    lines = [line for line in output.splitlines() if not line.startswith(tuple(checkpoint["log_noise"]))]
    # A daemon that fails repeats itself.
    return list(dict.fromkeys(reversed(lines)))[:_LOG_LINES][::-1]
