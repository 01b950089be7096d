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

from ...control.client import ask
from .call import SHARE, Call, Result

SCOPES = ("all", "foreign", "local", "failback")
_PATIENCE_S = 2.0


def run(call: Call) -> Result:
    """Ask for the move."""
    path, scope = f"{SHARE}/{call.name}", call.arguments[0] if call.arguments else "all"
    if len(call.arguments) > 1 or scope not in SCOPES:
        wrong = "too many arguments" if len(call.arguments) > 1 else f"wrong resources({scope})."
        lines = ("usage:",) if call.arguments == ["--help"] else (f"{path}: {wrong}", "usage:")
        return Result(1, lines, f"{path} [{'|'.join(SCOPES)}]")
    if os.environ.get("HA_t") == "hb_takeover":  # noqa: SIM112 - the name that rc.d scripts get
        return Result(0, message="rc.d/hb_takeover need not ask for the move: the daemon has made it")
    try:
        answer = ask({"command": call.name[len("hb_") :], "scope": scope}, call.runtime_directory, _PATIENCE_S)
    except socket.timeout:
        answer = {"ok": True}
    if not answer["ok"]:
        return Result(0, message=f"The move was refused or failed: {answer['text']}")
    going = f"{time.strftime('%b %d %T')} Going standby [{scope.replace('failback', 'foreign')}]."
    return Result(0, message=going if call.name == "hb_standby" else "")
