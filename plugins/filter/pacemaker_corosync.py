# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Filters that work out times from corosync's timers: for a default of the role pacemaker, and for drill budgets."""

from __future__ import annotations

from typing import Any, Callable

from ansible_collections.steadfast.ha.plugins.plugin_utils.late import Late

timers = Late("systems.pacemaker.corosync.timers")


class FilterModule:
    """What Ansible looks for."""

    def filters(self) -> dict[str, Callable[..., Any]]:
        """Name -> function."""
        return {
            "pacemaker_detection_ms": timers.function("compute_detection_time"),
            "pacemaker_settling_ms": timers.function("compute_settling_time"),
        }
