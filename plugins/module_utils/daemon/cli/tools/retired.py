# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Linux-HA tools that this daemon does not have. Each prints what to use instead."""

from __future__ import annotations

from ...config.resolve import USE_FENCING, USE_HBCTL, USE_PACEMAKER
from .call import Call, Result

_NO_WEIGHTS = "Weights and sites have no effect with haresources. For a quorum, use the role steadfast.ha.pacemaker"
REPLACEMENTS = {
    "hb_setweight": _NO_WEIGHTS,
    "hb_setsite": _NO_WEIGHTS,
    "mach_down": "The daemon takes the groups of a dead node itself. If fencing fails, use 'hbctl confirm-off NODE'",
    "req_resource": "Use 'hbctl takeover GROUP'",
    "ha_propagate": "Use the role steadfast.ha.heartbeat to bring the configuration to all nodes",
    "hb_api.py": USE_HBCTL,
    "ccm": USE_PACEMAKER,
    "dopd": USE_FENCING,
    "drbd-peer-outdater": USE_FENCING,
    "apphbd": "Use WatchdogSec= in the program's systemd unit",
    "cl_respawn": "Use a systemd unit with Restart=always, or 'respawn' in ha.cf",
}
#: 100: a respawn client is not started again. 5: DRBD reads "peer not reachable", as from the original without dopd.
_CODES = {"ccm": 100, "dopd": 100, "drbd-peer-outdater": 5}


def run(call: Call) -> Result:
    """Report that the tool is not available, and name its replacement."""
    replacement = REPLACEMENTS.get(call.name, "See 'hbctl --help'")
    return Result(_CODES.get(call.name, 1), message=f"{call.name} is not available with this heartbeat. {replacement}.")
