# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the state of a drill between its tasks, and the progress of a game day between its runs."""

from __future__ import annotations

import pickle
from pathlib import Path
from typing import Optional

from ansible import constants

from ...module_utils.drill.engine.state import Machine
from ...module_utils.drill.engine.types import Progress
from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.programs.stored import NewerFormatError, format_stored, parse_stored

_PROGRESS_FORMAT = 1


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
        (base / "state.json").write_text(format_stored(machine.progress, _PROGRESS_FORMAT, indent=2), encoding="utf-8")
        (base / "latest").unlink(missing_ok=True)
        (base / "latest").symlink_to(machine.progress["id"])


def load_progress(directory: str) -> Optional[Progress]:
    """Return how far the last game day has come, or None. Raises ValidationError for a newer file."""
    path = Path(directory, "state.json")
    try:
        progress: Progress = parse_stored(path.read_bytes(), str(path), _PROGRESS_FORMAT)
    except NewerFormatError as error:
        raise ValidationError(str(error)) from None
    except (OSError, ValueError):
        return None
    return progress if set(progress) == set(Progress.__annotations__) else None
