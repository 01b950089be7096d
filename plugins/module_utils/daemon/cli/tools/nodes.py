# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``hb_addnode`` and ``hb_delnode``: change the ``node`` lines of ha.cf, reload, and notify the other nodes."""

from __future__ import annotations

import fcntl
import os
import re
from collections.abc import Sequence

from ...control.client import send_request
from ...control.fifo import FIFO_NAME
from ...host.lock import open_lock_file
from .call import Call, Result

_NAME = re.compile(r"[a-z0-9_][a-z0-9_.-]*")
_NODE_LINE = re.compile(rb"^[ \t]*node[ \t]([^#\r\n]*)(#[^\r\n]*)?(\r?\n?)", re.MULTILINE)
_NEXT_STEPS = {
    "hb_addnode": "With ucast, add a line for the new node's address on each node.",
    "hb_delnode": "Disable heartbeat on the deleted node: if it starts again, it can take the VIPs.",
}


def run(call: Call) -> Result:
    """Add or delete nodes in ha.cf and notify the peers. Nothing changes unless the daemon accepts the new file."""
    names = list(dict.fromkeys(" ".join(call.arguments).lower().split()))
    if not names or not all(_NAME.fullmatch(name) for name in names):
        return Result(1, (f"usage: {call.name} <node> <node> ...",))
    # Without a daemon, or without rights, this gives a better message than the lock file does.
    send_request({"command": "status"}, call.runtime_directory)
    lock = open_lock_file(os.path.join(call.runtime_directory, "nodes.lock"))
    try:
        fcntl.flock(lock, fcntl.LOCK_EX)
        problem = _edit_and_reload(call, names)
    finally:
        os.close(lock)
    if problem:
        return Result(1, message=f"Nothing was changed: {problem}")
    if not call.is_relayed:
        with open(os.open(os.path.join(call.state_directory, FIFO_NAME), os.O_WRONLY | os.O_NONBLOCK), "wb") as fifo:
            fifo.write(f">>>\nt={call.name[len('hb_') :]}\nnodelist={' '.join(names)}\n<<<\n".encode())
    message = "ha.cf is changed here, and the running nodes were notified. Change your Ansible inventory, too."
    return Result(0, message=f"{message} {_NEXT_STEPS[call.name]}")


def add_nodes(content: bytes, names: Sequence[str]) -> bytes:
    """Return ha.cf with a line for each of these nodes."""
    lines = "".join(f"node {name}\n" for name in names).encode()
    return content + (b"\n" if lines and not content.endswith(b"\n") else b"") + lines


def remove_nodes(content: bytes, names: Sequence[str]) -> bytes:
    """Return ha.cf without these nodes. Comments and all other lines stay."""

    def remove_from_line(line: re.Match[bytes]) -> bytes:
        words = line[1].replace(b",", b" ").split()
        kept = [word for word in words if word.decode(errors="replace").lower() not in names]
        if kept == words:
            return line[0]
        parts = ([b"node", *kept] if kept else []) + ([line[2]] if line[2] else [])
        return b" ".join(parts) + line[3] if parts else b""

    return _NODE_LINE.sub(remove_from_line, content)


def _edit_and_reload(call: Call, names: Sequence[str]) -> str:
    """Edit the node lines of ha.cf and reload. Restore the file if that fails. Return an error message or "".

    Running nodes cannot be deleted.
    """
    status = send_request({"command": "status"}, call.runtime_directory)
    if status["state"] != "active":
        return "heartbeat is starting or stopping here. Try again when 'hbctl status' says active"
    states = {status["node"]: status["state"], **{peer["name"]: peer["state"] for peer in status["peers"]}}
    path = os.path.realpath(os.path.join(call.config_directory, "ha.cf"))
    with open(path, "rb") as file:
        before = file.read()
    if b"\0" in before:
        return f"{path} is saved as UTF-16. Change its node lines by hand, then run 'hbctl reload'"
    if call.name == "hb_addnode":
        after = add_nodes(before, [name for name in names if name not in states])
    else:
        running = [name for name in names if states.get(name) not in (None, "dead", "init")]
        if running:
            return f"heartbeat runs on {', '.join(running)}. Run 'systemctl disable --now heartbeat' there first"
        after = remove_nodes(before, names)
    if after == before:
        return ""
    _write_atomically(path, after)
    reply = send_request({"command": "reload"}, call.runtime_directory, 30.0)
    if reply["ok"]:
        return ""
    _write_atomically(path, before)
    return "; ".join(reply["diagnostics"])


def _write_atomically(path: str, content: bytes) -> None:
    """Replace a file in one step. Keep its owner and mode, because it may hold passwords."""
    temporary = f"{path}.{os.getpid()}"
    old_stat = os.stat(path)
    with open(os.open(temporary, os.O_WRONLY | os.O_CREAT | os.O_EXCL, 0o600), "wb") as file:
        file.write(content)
        file.flush()
        os.fsync(file.fileno())
        os.fchown(file.fileno(), old_stat.st_uid, old_stat.st_gid)
        os.fchmod(file.fileno(), old_stat.st_mode)
    os.replace(temporary, path)
