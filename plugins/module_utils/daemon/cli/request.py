# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests that the daemon grants or refuses, and says why: ``standby``, ``takeover``, ``confirm-off``, ``pause``,
``resume``, ``cleanup``, ``reload`` and ``notify``."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..control.client import RUNTIME_DIRECTORY, NotRunning, ask
from ..control.protocol import SCOPES
from .main import CONFIGURATION, DEGRADED, NOT_RUNNING, OK
from .output import say

if TYPE_CHECKING:
    import argparse

_WHAT = "all, local (this node's own groups), foreign (the peer's), failback (foreign), or a group (address or key)"
_TIMEOUTS_S = {"standby": 130.0, "takeover": 130.0, "reload": 30.0}
_DEFAULT_TIMEOUT_S = 5.0


def add_parser(subparsers: Any) -> None:
    """Register the commands."""
    moves = {"standby": "give groups to the peer", "takeover": "get groups from the peer"}
    others = {
        "confirm-off": "say that a silent node is off, when it could not be fenced",
        "pause": "restart, move and stop no service because of its status, on all nodes",
        "resume": "end the pause",
        "cleanup": "forget the failures of services on this node, so that their groups may come here again",
        "reload": "read the configuration anew; nothing that is still configured moves",
        "notify": "try the notification hooks",
    }
    descriptions = {name: f"{text.capitalize()}: {_WHAT}." for name, text in moves.items()}
    descriptions["confirm-off"] = (
        "What a silent node held is taken when it has been reset by a fence device. If that fails, look at the machine:"
        " when it is off for certain, say so with this command. If it still runs, two nodes hold one address."
    )
    descriptions["notify"] = "Make a test event, of which every hook is told."
    for name, text in {**moves, **others}.items():
        parser = subparsers.add_parser(name, help=text, description=descriptions.get(name))
        if name in moves:
            parser.add_argument("what", nargs="?", default="all", metavar="WHAT", help=f"{_WHAT}; default: all")
            parser.add_argument("--timeout", type=float, metavar="SECONDS", help="default: %(default)s")
        if name == "confirm-off":
            parser.add_argument("node", metavar="NODE", help="its name in ha.cf")
        parser.add_argument("--runtime-dir", default=RUNTIME_DIRECTORY, metavar="DIR", help="default: %(default)s")
        parser.set_defaults(func=run, command=name, timeout=_TIMEOUTS_S.get(name, _DEFAULT_TIMEOUT_S))


def run(args: argparse.Namespace) -> int:
    """0 done, 1 refused, 3 not running, 6 the new configuration has errors (all of them on stderr)."""
    request: dict[str, Any] = {"command": args.command}
    if "node" in args:
        request["node"] = args.node
    if "what" in args:
        known = args.what in SCOPES and args.what != "group"
        request.update({"scope": args.what} if known else {"scope": "group", "key": args.what})
    try:
        answer = ask(request, args.runtime_dir, args.timeout)
    except NotRunning as error:
        say(str(error), ok=False)
        return NOT_RUNNING
    except OSError as error:
        say(str(error), ok=False)
        return DEGRADED
    for line in answer.get("diagnostics", []):
        say(str(line), ok=False)
    say(str(answer.get("text", "")), ok=bool(answer.get("ok")))
    if answer.get("ok"):
        return OK
    return CONFIGURATION if args.command == "reload" else DEGRADED
