# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads how long systemd lets a stop take. From the files, because D-Bus may be gone when the node shuts down.

Source: systemd.unit(5), systemd.service(5).
"""

from __future__ import annotations

import contextlib
import math
from collections.abc import Sequence
from pathlib import Path

from .....host.systemd import SEARCH_PATH
from ...config.unit import parse_milliseconds, parse_service

_UNIT_DIRS = tuple(map(Path, SEARCH_PATH))
_DEFAULT_S = 90.0


def read_stop_limit_s(unit: str, started_copy: Path, directories: Sequence[Path] = _UNIT_DIRS) -> float:
    """Return TimeoutStopSec of a unit and its drop-ins. The copy stands in for a unit in another directory."""
    prefix = unit.partition("@")[0]
    shorter = [f"{prefix[: index + 1]}.service" for index, letter in enumerate(prefix) if letter == "-"]
    names = [unit, f"{prefix}@.service", *reversed(shorter)]
    drop_in_dirs = [directory / f"{name}.d" for directory in directories for name in names]
    drop_in_dirs += [directory / "service.d" for directory in directories]
    drop_ins = {path.name: path for directory in reversed(drop_in_dirs) for path in directory.glob("*.conf")}
    unit_file = next((directory / unit for directory in directories if (directory / unit).is_file()), started_copy)
    text = ""
    for path in (unit_file, *(drop_ins[name] for name in sorted(drop_ins))):
        with contextlib.suppress(OSError):
            text += path.read_text("utf-8", "replace") + "\n"
    limit_s = _DEFAULT_S
    for setting in parse_service(text, port=0).settings:
        if setting.name in ("TimeoutStopSec", "TimeoutSec"):
            milliseconds = parse_milliseconds(setting.value)
            if setting.value == "infinity" or milliseconds == 0:
                limit_s = math.inf
            elif milliseconds:
                limit_s = milliseconds / 1000
    return limit_s
