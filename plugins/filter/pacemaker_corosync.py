# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters that compute times from corosync's timers: for a default of the role pacemaker, and for drill budgets."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any


def compute_detection_time(*arguments: Any, **keywords: Any) -> object:
    """Return the milliseconds that corosync needs at most to form a membership without a lost node."""
    from ..module_utils.systems.pacemaker.config.corosync import timers

    return timers.compute_detection_time(*arguments, **keywords)


def compute_settling_time(*arguments: Any, **keywords: Any) -> object:
    """Return the milliseconds that Pacemaker's coordinator (DC) waits at most for its updates about a lost node."""
    from ..module_utils.systems.pacemaker.config.corosync import timers

    return timers.compute_settling_time(*arguments, **keywords)


class FilterModule:
    """The filters of this file."""

    def filters(self) -> dict[str, Callable[..., object]]:
        """Return each filter by its name."""
        return {"pacemaker_detection_ms": compute_detection_time, "pacemaker_settling_ms": compute_settling_time}
