# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads what is true about heartbeat on the node where it runs. Changes nothing, and needs no variable of the role."""

from __future__ import annotations

import os
from collections.abc import Mapping
from typing import Any, Callable

from ..common import network
from ..common.files import text_of
from ..common.waiting import until_healthy
from . import answers, health

LINUX_HA_RUNS = (
    "the distribution's Linux-HA heartbeat is running. To replace it and keep its files, run the playbook "
    "steadfast.ha.heartbeat_migrate"
)

#: asks the daemon for its status; see ``heartbeat.control.client.ask``
Ask = Callable[[], Mapping[str, Any]]


def read(run: network.Run, ask: Ask, wait_s: float = 0.0, **expected: Any) -> dict[str, Any]:
    """Return the state of this node; see RETURN of the module heartbeat_info.

    Waits up to ``wait_s`` seconds until the node has no problems. ``expected``: as ``health.problems`` takes it. Raises
    PermissionError when this user may not ask.
    """
    return {
        **until_healthy(lambda: _answer(ask, expected), wait_s, interval_s=0.2),
        "interfaces": network.interfaces(network.links(run)),
        "default_interface": network.default_interface(run),
    }


def linux_ha_process() -> int:
    """Return the process id of the C daemon, also if systemd has not started it; 0 when it does not run."""
    try:
        pid = int(text_of("/run/heartbeat.pid"))
        program = os.readlink(f"/proc/{pid}/exe")
    except (OSError, ValueError):
        return 0
    return pid if os.path.basename(program) in ("heartbeat", "heartbeat (deleted)") else 0


def _answer(ask: Ask, expected: Mapping[str, Any]) -> dict[str, Any]:
    """What the daemon says, or why it says nothing."""
    try:
        status = answers.understood(ask())
    except PermissionError:
        raise
    except (OSError, ValueError, answers.BadAnswer) as error:
        return {"running": False, "held_here": [], "problems": [LINUX_HA_RUNS if linux_ha_process() else str(error)]}
    return {
        "running": True,
        "node": status["node"],
        "state": status["state"],
        "holders": answers.holders(status),
        "held_here": answers.held_here(status),
        "peers": answers.peer_states(status),
        "problems": health.problems(status, **expected),
        "status": status,
    }
