# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the state of a drill between its tasks, and the progress of a game day between its runs."""

from __future__ import annotations

import json
import pickle
from pathlib import Path
from typing import Optional

from ansible import constants

from ...module_utils.drill.engine.state import Machine
from ...module_utils.drill.engine.types import Progress


def _get_path() -> Path:
    """Only this user can enter the directory, and Ansible removes it when the run ends."""
    return Path(constants.DEFAULT_LOCAL_TMP, "steadfast-drill.pickle")


def load_machine() -> Machine:
    """Return the state that the last task has saved."""
    machine: Machine = pickle.loads(_get_path().read_bytes())  # noqa: S301 - see _get_path
    return machine


def save_machine(machine: Machine) -> None:
    """Save the state for the next task, and a game day's progress once it has a report. Raises OSError."""
    _get_path().write_bytes(pickle.dumps(machine))
    if machine.progress and machine.verdicts:
        base = Path(machine.settings.report_dir)
        (base / "state.json").write_text(json.dumps(machine.progress, indent=2) + "\n", encoding="utf-8")
        (base / "latest").unlink(missing_ok=True)
        (base / "latest").symlink_to(machine.progress["id"])


def load_progress(directory: str) -> Optional[Progress]:
    """Return how far the last game day has come, or None."""
    try:
        progress: Progress = json.loads(Path(directory, "state.json").read_text(encoding="utf-8"))
    except (OSError, ValueError):
        return None
    return progress if set(progress) == set(Progress.__annotations__) else None
