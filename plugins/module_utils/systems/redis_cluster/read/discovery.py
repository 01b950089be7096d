# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Asks all instances what they know of the cluster."""

from __future__ import annotations

from collections.abc import Sequence
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from typing import Optional

from ..config.desired import Instance
from ..config.replies import NodeLine, parse_fields, parse_nodes
from ..config.slots import ALL_SLOTS, compute_slot
from ..rules.model import View
from .keys import call_all, connect, read_libraries
from .resp import Client, CommandError, Credentials, Unreachable

MAX_PARALLEL_READS = 16
FEW_KEYS = 2000
"""Fewer keys are listed faster than all slots are counted."""
SHORT_TIMEOUT_SECONDS = 1.0

ERROR_MEANINGS = (
    ("WRONGPASS", "the password is not accepted"),
    ("NOAUTH", "it requires a password, and none was given"),
    ("NOPERM", "the user is not permitted to do this"),
    ("LOADING", "it is still loading its data"),
    ("without any password", "it has no password set, though one was given"),
    ("cluster support disabled", "it does not run in cluster mode"),
)


def read_view(
    address: str, name: str, credentials: Credentials, instance: Optional[Instance] = None, *, deep: bool = False
) -> View:
    """Read what one instance knows about the cluster. An error is returned in the view; nothing is raised.

    ``deep`` also finds out in which slots keys are, which takes a command per slot, and why a replica has no link.
    """
    view = View(address, name, instance)
    label = name if name == address else f"{name} ({address})"
    try:
        with connect(address, credentials) as client:
            info, cluster, nodes, keys = call_all(
                client, [["INFO"], ["CLUSTER", "INFO"], ["CLUSTER", "NODES"], ["DBSIZE"]]
            )
            view = replace(view, info=parse_fields(info), cluster=parse_fields(cluster))
            view = replace(view, nodes=parse_nodes(nodes), keys=keys, libraries=read_libraries(client))
            if deep:
                view = replace(
                    view, misplaced=_find_misplaced_slots(client, view), link_error=_diagnose_link(client, view)
                )
        return view
    except Unreachable as error:
        return View(address, name, instance, f"{label}: {error.reason}", error.is_refused)
    except (CommandError, ValueError) as error:
        meaning = next((meaning for mark, meaning in ERROR_MEANINGS if mark in str(error)), error)
        is_loading = isinstance(error, CommandError) and error.code == "LOADING"
        return View(address, name, instance, f"{label}: {meaning}", is_loading=is_loading)


def _find_misplaced_slots(client: Client, view: View) -> frozenset[int]:
    """Return the hash slots in which an instance holds keys although it does not serve them."""
    # A replica has the keys of its master. They need counting only if that master serves nothing.
    if not view.keys or any(line.slots for line in view.nodes if line.id == view.myself.master):
        return frozenset()
    if view.keys < FEW_KEYS:
        answer = client.pipeline([["SCAN", 0, "COUNT", 2 * FEW_KEYS]])[0]
        if isinstance(answer, list) and answer[0] == "0":
            return frozenset(map(compute_slot, answer[1])) - view.myself.slots
    slots = sorted(ALL_SLOTS - view.myself.slots)
    counts = call_all(client, [[b"CLUSTER", b"COUNTKEYSINSLOT", slot] for slot in slots])
    return frozenset(slot for slot, count in zip(slots, counts) if count)


def _diagnose_link(client: Client, view: View) -> str:
    """Return why a replica has no link to its master, or ''. It logs in to the master as the replica does."""
    if view.info.get("master_link_status") != "down" or view.info.get("master_sync_in_progress") == "1":
        return ""
    if any(line.is_failing for line in view.nodes if line.id == view.myself.master):
        return ""
    answers = client.pipeline([["CONFIG", "GET", name] for name in ("masteruser", "masterauth", "tls-replication")])
    if any(isinstance(answer, CommandError) for answer in answers):
        return ""
    user, password, tls = (answer[1] if answer else "" for answer in answers)
    address = f"{view.info['master_host']}:{view.info['master_port']}"
    if (tls == "yes") != client.credentials.uses_tls:
        return f"it has tls-replication {tls}. Check that this fits the port {address}"
    try:
        with connect(address, replace(client.credentials, username=user, password=password)) as master:
            master.call("PING")
    except CommandError as error:
        if error.code != "LOADING":
            return "the master does not accept its login. Correct masterauth and masteruser on the replica"
    except Unreachable:
        pass  # the same advice as below
    return f"check that it can reach {address}, and read its log"


def read_views(instances: Sequence[Instance], credentials: Credentials, *, deep: bool = False) -> list[View]:
    """Ask all declared instances, and then every other member that they know."""
    with_short_timeout = replace(credentials, timeout=min(credentials.timeout, SHORT_TIMEOUT_SECONDS))

    def read_declared(instance: Instance) -> View:
        if instance.is_stopped:
            error = f"{instance.name} ({instance.address}): it does not run"
            return View(instance.address, instance.name, instance, error, is_absent=True)
        return read_view(
            instance.address,
            instance.name,
            with_short_timeout if instance.is_down else credentials,
            instance,
            deep=deep,
        )

    def read_undeclared(line: NodeLine) -> View:
        return read_view(line.address, line.address, with_short_timeout if line.is_failing else credentials, deep=deep)

    with ThreadPoolExecutor(MAX_PARALLEL_READS) as pool:
        views = list(pool.map(read_declared, instances))
        read_addresses = {view.address for view in views}
        ids = {view.myself.id for view in views if not view.error}
        lines = [line for view in views for line in view.nodes if line.host and line.id not in ids]
        others = {line.address: line for line in lines if line.address not in read_addresses}
        other_views = pool.map(read_undeclared, [others[address] for address in sorted(others)])
        return views + [view for view in other_views if not view.error and view.myself.id not in ids]
