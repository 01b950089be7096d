# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Requests that the daemon grants or refuses, and says why: ``standby``, ``takeover``, ``confirm-off``, ``pause``,
``resume``, ``drain``, ``undrain``, ``cleanup``, ``reload`` and ``notify``."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any

from ..control.client import NotRunning, send_request
from ..control.protocol import SCOPES
from ..directories import RUNTIME_DIRECTORY
from .main import CONFIGURATION, DEGRADED, NOT_RUNNING, OK
from .output import print_line

if TYPE_CHECKING:
    import argparse

_SCOPE_HELP = (
    "all, local (this node's own groups), foreign (the peer's), failback (foreign), or a group (address or key)"
)
_TIMEOUTS_S = {"standby": 130.0, "takeover": 130.0, "reload": 30.0}
_DEFAULT_TIMEOUT_S = 5.0


def add_parser(subparsers: Any) -> None:
    """Register the commands."""
    moves = {"standby": "give groups to the peer", "takeover": "get groups from the peer"}
    others = {
        "drain": "hand all groups over and take none, also after a reboot, and even if all other nodes fail",
        "undrain": "end the drain of this node",
        "confirm-off": "confirm that a silent node is off, when it could not be fenced",
        "pause": "pause the recovery of services on all nodes: no restart, move or stop because of their status",
        "resume": "resume the recovery of services",
        "cleanup": "forget the failures of services on this node, so that their groups may come here again",
        "reload": "read the configuration again; groups that are still configured do not move",
        "notify": "test the notification hooks",
    }
    descriptions = {name: f"{text.capitalize()}: {_SCOPE_HELP}." for name, text in moves.items()}
    descriptions["confirm-off"] = (
        "The groups of a silent node are taken after a fence device has reset it. If that fails, check the machine."
        " Use this command only if it is certainly off. If it still runs, two nodes will hold one address."
    )
    descriptions["notify"] = "Send a test event to every hook."
    for name, text in {**moves, **others}.items():
        parser = subparsers.add_parser(name, help=text, description=descriptions.get(name))
        if name in moves:
            parser.add_argument("what", nargs="?", default="all", metavar="WHAT", help=f"{_SCOPE_HELP}; default: all")
            parser.add_argument("--timeout", type=float, metavar="SECONDS", help="default: %(default)s")
        if name == "confirm-off":
            parser.add_argument("node", metavar="NODE", help="its name in ha.cf")
        parser.add_argument("--runtime-dir", default=RUNTIME_DIRECTORY, metavar="DIR", help="default: %(default)s")
        parser.set_defaults(func=run, command=name, timeout=_TIMEOUTS_S.get(name, _DEFAULT_TIMEOUT_S))


def run(args: argparse.Namespace) -> int:
    """Send the request and print the reply. Return 0 (done), 1 (refused), 3 (not running) or 6 (reload has errors)."""
    request: dict[str, Any] = {"command": args.command}
    if "node" in args:
        request["node"] = args.node
    if "what" in args:
        is_scope = args.what in SCOPES and args.what != "group"
        request.update({"scope": args.what} if is_scope else {"scope": "group", "key": args.what})
    try:
        reply = send_request(request, args.runtime_dir, args.timeout)
    except NotRunning as error:
        print_line(str(error), ok=False)
        return NOT_RUNNING
    except OSError as error:
        print_line(str(error), ok=False)
        return DEGRADED
    for line in reply.get("diagnostics", []):
        print_line(str(line), ok=False)
    print_line(str(reply.get("text", "")), ok=bool(reply.get("ok")))
    if reply.get("ok"):
        return OK
    return CONFIGURATION if args.command == "reload" else DEGRADED
