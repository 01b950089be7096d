# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks every instance what it knows of the cluster, all at the same time."""

from __future__ import annotations

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import Optional

from .declare import Instance
from .model import View
from .parse import NodeLine, parse_fields, parse_nodes
from .resp import Access, Client, CommandError, Unreachable
from .slots import ALL_SLOTS, slot_of
from .transfer import ask_all, connect, libraries

AT_ONCE = 16
FEW_KEYS = 2000
"""Fewer keys are listed faster than all slots are counted."""
BRIEF_SECONDS = 1.0

MEANINGS = (
    ("WRONGPASS", "the password is not accepted"),
    ("NOAUTH", "a password is asked for, and none was given"),
    ("NOPERM", "the user is not permitted to do this"),
    ("LOADING", "it is still loading its data"),
    ("without any password", "it has no password set, though one was given"),
    ("cluster support disabled", "it does not run in cluster mode"),
)


def read(address: str, name: str, access: Access, declared: Optional[Instance] = None, *, deep: bool = False) -> View:
    """Ask one instance. An error is in the view, nothing is raised.

    ``deep`` also finds where keys are, which takes a command per slot, and why a replica has no link.
    """
    view = View(address, name, declared)
    try:
        with connect(address, access) as client:
            info, cluster, nodes, keys = ask_all(
                client, [["INFO"], ["CLUSTER", "INFO"], ["CLUSTER", "NODES"], ["DBSIZE"]]
            )
            view = replace(view, info=parse_fields(info), cluster=parse_fields(cluster))
            view = replace(view, nodes=parse_nodes(nodes), keys=keys, libraries=libraries(client))
            if deep:
                view = replace(view, misplaced=_misplaced(client, view), link_error=_link_error(client, view))
        return view
    except Unreachable as error:
        return View(address, name, declared, f"{name} ({address}): {str(error).split(': ', 1)[-1]}", error.is_refused)
    except (CommandError, ValueError) as error:
        meaning = next((meaning for mark, meaning in MEANINGS if mark in str(error)), error)
        return View(address, name, declared, f"{name} ({address}): {meaning}")


def _misplaced(client: Client, view: View) -> frozenset[int]:
    # A replica has the keys of its master. They need counting only if that master serves nothing.
    if not view.keys or any(line.slots for line in view.nodes if line.id == view.myself.master):
        return frozenset()
    if view.keys < FEW_KEYS:
        answer = client.pipeline([["SCAN", 0, "COUNT", 2 * FEW_KEYS]])[0]
        if isinstance(answer, list) and answer[0] == "0":
            return frozenset(map(slot_of, answer[1])) - view.myself.slots
    slots = sorted(ALL_SLOTS - view.myself.slots)
    counts = ask_all(client, [[b"CLUSTER", b"COUNTKEYSINSLOT", slot] for slot in slots])
    return frozenset(slot for slot, count in zip(slots, counts) if count)


def _link_error(client: Client, view: View) -> str:
    """Log in to the master as the replica does, to see why it fails."""
    if view.info.get("master_link_status") != "down" or view.info.get("master_sync_in_progress") == "1":
        return ""
    if any(line.is_failing for line in view.nodes if line.id == view.myself.master):
        return ""
    answers = client.pipeline([["CONFIG", "GET", name] for name in ("masteruser", "masterauth", "tls-replication")])
    if any(isinstance(answer, CommandError) for answer in answers):
        return ""
    user, password, tls = (answer[1] if answer else "" for answer in answers)
    address = f"{view.info['master_host']}:{view.info['master_port']}"
    if (tls == "yes") != client.access.uses_tls:
        return f"it has tls-replication {tls}. Check that this fits the port {address}"
    try:
        with connect(address, replace(client.access, username=user, password=password)) as master:
            master.call("PING")
    except CommandError as error:
        if error.code != "LOADING":
            return "the master does not accept its login. Correct masterauth and masteruser on the replica"
    except Unreachable:
        pass  # the same advice as below
    return f"check that it can reach {address}, and read its log"


def gather(instances: Sequence[Instance], access: Access, *, deep: bool = False) -> list[View]:
    """Ask all declared instances, and then every other member that they know."""
    briefly = replace(access, timeout=min(access.timeout, BRIEF_SECONDS))

    def declared(one: Instance) -> View:
        return read(one.address, one.name, briefly if one.is_down else access, one, deep=deep)

    def undeclared(line: NodeLine) -> View:
        return read(line.address, line.address, briefly if line.is_failing else access, deep=deep)

    with ThreadPoolExecutor(AT_ONCE) as pool:
        views = list(pool.map(declared, instances))
        asked = {view.address for view in views}
        ids = {view.myself.id for view in views if not view.error}
        lines = [line for view in views for line in view.nodes if line.host and line.id not in ids]
        others = {line.address: line for line in lines if line.address not in asked}
        found = pool.map(undeclared, [others[address] for address in sorted(others)])
        return views + [view for view in found if not view.error and view.myself.id not in ids]
