# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Programs that sign on to the C daemon at ``/run/heartbeat/register``. This daemon has no such interface."""

from __future__ import annotations

from .machine import Machine

USE_FENCING = (
    "To protect DRBD's data, add a fence device (stonith in ha.cf, see docs/fencing.md) or use DRBD's quorum, and "
    "remove drbd-peer-outdater from DRBD's configuration"
)
USE_PACEMAKER = "It belongs to pacemaker: use the role steadfast.ha.pacemaker"
USE_HBCTL = "Use 'hbctl status --json', 'hbctl events --follow' or a hook in notify.d"
_INSTEAD = {
    "dopd": USE_FENCING,
    "pingd": "Use 'ping' lines with 'respawn hacluster /usr/lib/heartbeat/ipfail'",
    "hbagent": "Use 'hbctl metrics'",
    **dict.fromkeys(("attrd", "ccm", "cib", "crmd", "mgmtd", "stonithd"), USE_PACEMAKER),
}
#: the C library, and the Python module
_SIGNS = (b"libhbclient.so", b"import hb_api", b"from hb_api import")


def replacement(program: str, machine: Machine) -> str:
    """What to use instead of this program; empty if it is no such client."""
    known = _INSTEAD.get(program.rpartition("/")[2])
    if known:
        return known
    content = machine.head(program)
    return USE_HBCTL if any(sign in content for sign in _SIGNS) else ""
