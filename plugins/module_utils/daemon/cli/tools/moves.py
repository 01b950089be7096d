# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``hb_standby`` and ``hb_takeover``.

As the originals, they end with 0 when the daemon has the request. They do not wait for a long move: a resource script
may call them, and the move waits for that script. ``hbctl`` waits, and its exit code tells the result.
"""

from __future__ import annotations

import os
import socket
import time

from ...control.client import send_request
from .call import SHARE, Call, Result

SCOPES = ("all", "foreign", "local", "failback")
_TIMEOUT_S = 2.0


def run(call: Call) -> Result:
    """Request the standby or takeover from the daemon, and wait briefly for its reply."""
    path = f"{SHARE}/{call.name}"
    scope = call.arguments[0] if call.arguments else "all"
    if len(call.arguments) > 1 or scope not in SCOPES:
        error = "too many arguments" if len(call.arguments) > 1 else f"wrong resources({scope})."
        lines = ("usage:",) if call.arguments == ["--help"] else (f"{path}: {error}", "usage:")
        return Result(1, lines, f"{path} [{'|'.join(SCOPES)}]")
    if os.environ.get("HA_t") == "hb_takeover":  # noqa: SIM112 - the name that rc.d scripts get
        return Result(0, message="rc.d/hb_takeover need not ask for the move: the daemon has made it")
    try:
        reply = send_request({"command": call.name[len("hb_") :], "scope": scope}, call.runtime_directory, _TIMEOUT_S)
    except socket.timeout:
        reply = {"ok": True}
    if not reply["ok"]:
        return Result(0, message=f"The move was refused or failed: {reply['text']}")
    standby_message = f"{time.strftime('%b %d %T')} Going standby [{scope.replace('failback', 'foreign')}]."
    return Result(0, message=standby_message if call.name == "hb_standby" else "")
