# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells the module node_info what to read. It adds the prerequisites of its record."""

from __future__ import annotations

from collections.abc import Iterable

from .scope import does_chores
from .state import list_needed_names
from .types import Params


def list_requested(params: Params, names_of_members: Iterable[str]) -> dict[str, list[str]]:
    """Return prerequisite -> the names to look up for it. A name that one member uses has to resolve on all."""
    requested = list_needed_names([*params["needs"].values(), params["own_needs"]])
    host_names = sorted({*params["own_names"], *params["needed_names"], *names_of_members})
    names = {
        "host_names": host_names if params["manage_hosts"] is None else [],
        "time_servers": params["time_servers"],
        "member_files": [entry["files"] for entry in params["member_ports"].values()],
    }
    if does_chores(params["scope"]):
        switches = {
            "ssh": params["manage_ssh_trust"],
            "network": params["networks"] or params["cluster_address"],
            "updates": params["stagger_updates"],
            "iscsi": params["sessions"],
        }
        requested.update({name: [] for name, is_on in switches.items() if is_on})
        names["disks"] = [disk["wwid"] for disk in params["shared_disks"]]
        names["packages"] = params["packages"]
        names["services"] = list(params["services"])
    return {**requested, **{name: entries for name, entries in names.items() if entries}}
