# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Serves scripts that were written for the C daemon: ``cl_status``, and messages through the FIFO."""

from __future__ import annotations

import os
import sys
from typing import TYPE_CHECKING, Any, Callable, NamedTuple

from ..host.process.hooks import INTERNAL, OWN_EVENTS
from ..protocol.effects import Level
from ..protocol.message import Message
from .fifo import FIFO_NAME, Fifo
from .protocol import PUBLIC_SOCKET_NAME, Request
from .public import PublicSocket
from .server import Peer, Reply

if TYPE_CHECKING:
    from ..host.loop import Loop
    from ..host.process.hooks import Hooks
    from ..host.process.logs import Log

#: A script must not speak for the daemon: its peer could take a VIP that is still here.
_PROTOCOL = {*INTERNAL, *OWN_EVENTS, "hb_takeover", "hbapi-clstat", "num_ping_nodes", "abort_giveup", "you_are_dead"}
#: The daemon adds these fields.
_ENVELOPE = ("src", "srcuuid", "destuuid", "seq", "hg", "ts", "ld", "ttl", "auth")
_NODE_LISTS = ("addnode", "delnode")
_SCOPES = ("all", "local", "foreign", "failback")


class Directories(NamedTuple):
    """Of this daemon, by the names of their options."""

    config: str
    runtime: str
    state: str


class Scripts:
    """``serve``: as for the control socket. ``send``: to all peers."""

    def __init__(
        self,
        name: str,
        hooks: Hooks,
        log: Log,
        *,
        serve: Callable[[Request, Peer, Reply], None],
        send: Callable[[Message], None],
    ) -> None:
        self._name, self._hooks, self._log, self._serve, self._send = name, hooks, log, serve, send
        self._open: list[Fifo | PublicSocket] = []
        self._options: list[str] = []

    def open(self, loop: Loop, directories: Directories, view: Callable[[], dict[str, Any]]) -> None:
        """A failure is logged. It must not keep the node from serving."""
        self._options = [f"--{name}-dir={os.path.abspath(path)}" for name, path in directories._asdict().items()]
        path = os.path.join(directories.runtime, PUBLIC_SOCKET_NAME)
        try:
            self._open.append(PublicSocket(loop, path, view))
            path = os.path.join(directories.state, FIFO_NAME)
            self._open.append(Fifo(loop, path, self._written))
        except OSError as error:
            self._log.emit(Level.WARNING, "scripts-unserved", {"path": path, "detail": error.strerror or str(error)})

    def close(self) -> None:
        """After the loop has ended."""
        for part in self._open:
            part.close()

    def heard(self, message: Message) -> None:
        """A peer's message for this node."""
        if message.kind not in _NODE_LISTS:
            self._hooks.heard(message)
            return
        tool = ("tool", *self._options, "--relayed", f"hb_{message.kind}", message.get("nodelist").replace("\0", ""))
        program = os.path.abspath(os.path.join(__file__, "..", "..", ".."))  # a folder, or the zipapp
        package = __name__.partition(".")[0]  # "heartbeat" in the zipapp, "daemon" in a checkout
        self._hooks.run(f"hb_{message.kind}", (sys.executable, "-m", package, *tool), {"PYTHONPATH": program})

    def requested(self, request: Request, dialect: Callable[[], object]) -> None:
        """An operator asks for a move. The native dialect has no message for ``rc.d/hb_takeover``: send one."""
        if request.command == "takeover" and request.scope in _SCOPES and self._hooks.has("hb_takeover"):
            message = Message.of(("t", "hb_takeover"), ("rsc_hold", request.scope))
            if dialect() == "native":
                self._send(message)
            self._hooks.heard(message.plus(("src", self._name)))

    def _written(self, fields: dict[str, str]) -> None:
        kind, scope = fields.get("t", ""), fields.get("rsc_hold", "all")
        if scope in _SCOPES and (kind == "hb_takeover" or (kind, fields.get("info")) == ("ask_resources", "me")):
            request = Request("takeover" if kind == "hb_takeover" else "standby", scope)
            self._serve(
                request, Peer(0, 0, 0), lambda answer: None if answer["ok"] else self._refuse(kind, answer["text"])
            )
        elif not kind:
            self._refuse("?", "it has no line t=TYPE, or is too long")
        elif kind.startswith("NS_") or (kind in _PROTOCOL and kind not in _NODE_LISTS):
            self._refuse(kind, "only the daemon sends this type. To move groups, use hb_standby or hb_takeover")
        else:
            self._pass_on(Message.of(*fields.items()).without(_ENVELOPE))

    def _pass_on(self, message: Message) -> None:
        self._send(message)
        if message.get("dest", self._name).lower() == self._name:
            self._hooks.heard(message.plus(("src", self._name)))

    def _refuse(self, kind: str, detail: str) -> None:
        self._log.seldom(Level.WARNING, "fifo-refused", "", {"type": kind, "detail": detail})
