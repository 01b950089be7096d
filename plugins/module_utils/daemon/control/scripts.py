# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Serves scripts that were written for the C daemon: ``cl_status``, and messages through the FIFO."""

from __future__ import annotations

import os
import sys
from typing import TYPE_CHECKING, Any, Callable, NamedTuple

from ...programs.sources import PACKAGE, PROGRAM_PATH
from ..host.process.hooks import INTERNAL, OWN_EVENTS
from ..protocol.effects import Level
from ..protocol.message import Message
from .fifo import FIFO_NAME, Fifo
from .protocol import PUBLIC_SOCKET_NAME, ROOT_STATUS_SOCKET_NAME, Request
from .public import PublicSocket
from .server import Credentials, Reply

if TYPE_CHECKING:
    from ..host.loop import Loop
    from ..host.process.hooks import Hooks
    from ..host.process.logs import Log

#: Scripts must not send these message types: a peer could then take a VIP that is still here.
_RESERVED_TYPES = {
    *INTERNAL,
    *OWN_EVENTS,
    "hb_takeover",
    "hbapi-clstat",
    "num_ping_nodes",
    "abort_giveup",
    "you_are_dead",
}
#: The daemon adds these fields.
_ENVELOPE = ("src", "srcuuid", "destuuid", "seq", "hg", "ts", "ld", "ttl", "auth")
_NODE_LISTS = ("addnode", "delnode")
_SCOPES = ("all", "local", "foreign", "failback")


class Directories(NamedTuple):
    """The daemon's directories. The fields are named after the command line options."""

    config: str
    runtime: str
    state: str


class Scripts:
    """Serves the status socket and the FIFO. ``serve`` handles a control request; ``send`` sends to all peers."""

    def __init__(
        self,
        name: str,
        hooks: Hooks,
        log: Log,
        *,
        serve: Callable[[Request, Credentials, Reply], None],
        send: Callable[[Message], None],
    ) -> None:
        self._name = name
        self._hooks = hooks
        self._log = log
        self._serve = serve
        self._send = send
        self._listeners: list[Fifo | PublicSocket] = []
        self._options: list[str] = []

    def open(self, loop: Loop, directories: Directories, build_status: Callable[[], dict[str, Any]]) -> None:
        """Open the status sockets and the FIFO. A failure is only logged: the node must still serve."""
        self._options = [f"--{name}-dir={os.path.abspath(path)}" for name, path in directories._asdict().items()]
        path = os.path.join(directories.runtime, PUBLIC_SOCKET_NAME)
        try:
            self._listeners.append(PublicSocket(loop, path, 0o666, build_status))
            path = os.path.join(directories.runtime, ROOT_STATUS_SOCKET_NAME)
            self._listeners.append(PublicSocket(loop, path, 0o600, build_status))
            path = os.path.join(directories.state, FIFO_NAME)
            self._listeners.append(Fifo(loop, path, self._handle_fifo_message))
        except OSError as error:
            self._log.emit(Level.WARNING, "scripts-unserved", {"path": path, "detail": error.strerror or str(error)})

    def close(self) -> None:
        """Close the status socket and the FIFO. Call this after the loop has ended."""
        for listener in self._listeners:
            listener.close()

    def handle_peer_message(self, message: Message) -> None:
        """Pass a peer's message to its rc.d script. For addnode and delnode, run the tool that edits ha.cf instead."""
        if message.kind not in _NODE_LISTS:
            self._hooks.handle_message(message)
            return
        tool = ("tool", *self._options, "--relayed", f"hb_{message.kind}", message.get("nodelist").replace("\0", ""))
        module = f"{PACKAGE}.daemon.hbctl"
        self._hooks.run(f"hb_{message.kind}", (sys.executable, "-m", module, *tool), {"PYTHONPATH": PROGRAM_PATH})

    def notify_takeover(self, request: Request, get_dialect: Callable[[], object]) -> None:
        """Call ``rc.d/hb_takeover`` when an operator requests a takeover.

        The native dialect has no message that would call the script on the peers, so one is sent here.
        """
        if request.command == "takeover" and request.scope in _SCOPES and self._hooks.has_script("hb_takeover"):
            message = Message.of(("t", "hb_takeover"), ("rsc_hold", request.scope))
            if get_dialect() == "native":
                self._send(message)
            self._hooks.handle_message(message.plus(("src", self._name)))

    def _handle_fifo_message(self, fields: dict[str, str]) -> None:
        kind = fields.get("t", "")
        scope = fields.get("rsc_hold", "all")
        if scope in _SCOPES and (kind == "hb_takeover" or (kind, fields.get("info")) == ("ask_resources", "me")):
            request = Request("takeover" if kind == "hb_takeover" else "standby", scope)
            self._serve(
                request,
                Credentials(0, 0, 0),
                lambda answer: None if answer["ok"] else self._log_refusal(kind, answer["text"]),
            )
        elif not kind:
            self._log_refusal("?", "it has no line t=TYPE, or is too long")
        elif kind.startswith("NS_") or (kind in _RESERVED_TYPES and kind not in _NODE_LISTS):
            self._log_refusal(kind, "only the daemon sends this type. To move groups, use hb_standby or hb_takeover")
        else:
            self._forward_message(Message.of(*fields.items()).without(_ENVELOPE))

    def _forward_message(self, message: Message) -> None:
        """Send a script's message to the peers, and to the local rc.d script if it is for this node too."""
        self._send(message)
        if message.get("dest", self._name).lower() == self._name:
            self._hooks.handle_message(message.plus(("src", self._name)))

    def _log_refusal(self, kind: str, detail: str) -> None:
        self._log.emit_throttled(Level.WARNING, "fifo-refused", "", {"type": kind, "detail": detail})
