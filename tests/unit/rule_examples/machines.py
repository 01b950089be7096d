# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Examples for the rules that need only machines. Each spoils the sound cluster of any system."""

from __future__ import annotations

from collections.abc import Callable
from typing import Any

_SYSTEMS = ("elasticsearch", "heartbeat", "keepalived", "pacemaker", "redis_cluster", "tomcat")
_CHECKPOINT = {"id": "1", "hosts": [], "since": "noon", "has_changes": True, "is_undoing": False, "is_kept": False}
#: rule -> what each machine gets, from its number
CHANGES: dict[str, Callable[[int], dict[str, Any]]] = {
    "one-machine": lambda _number: {"physical_id": "rack-1"},
    "simultaneous-updates": lambda _number: {"update_time": "06:00"},
    "hosts-file-rewritten": lambda _number: {"lost_names": ["db1"]},
    "restarted-by-needrestart": lambda _number: {"needrestart_units": ["nginx.service"]},
    "restarted-by-updates": lambda _number: {"updated_packages": {"nginx.service": "nginx"}},
    "clocks-differ": lambda number: {"clock": [number * 9.0, number * 9.0]},
    "mtus-differ": lambda number: {"mtus": {"eth0": 1500 - number}},
    "unfinished-change": lambda _number: {"checkpoints": dict.fromkeys(_SYSTEMS, _CHECKPOINT)},
    "cloned-machine": lambda _number: {"machine_id": "clone"},
}
