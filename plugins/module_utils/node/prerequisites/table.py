# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All prerequisites in the order in which they are applied, and whether one has anything to do."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable
from typing import Any

from .. import layout
from ..blocks import is_equivalent
from ..change import Change, get_recorded
from ..types import State
from . import clock, disks, kernel, members, needrestart, networks, selinux, services, updates

#: Each function takes the entry of ``Wanted`` that has its name.
PREREQUISITES: dict[str, Callable[[Any, State], Change]] = {
    "network": networks.plan_networks,
    "hostname": members.plan_hostname,
    "hosts": members.plan_hosts_file,
    "ssh": members.plan_ssh_trust,
    "firewall": members.plan_firewall,
    "time": clock.plan_time,
    "sysctl": kernel.plan_sysctl,
    "watchdog": kernel.plan_watchdog,
    "selinux": selinux.plan_selinux,
    # A login is an early change, so it comes before the disks. A logout comes after them.
    "disks": disks.plan_shared_disks,
    "iscsi": disks.plan_iscsi,
    "packages": services.plan_packages,
    "services": services.plan_services,
    "updates": updates.plan_updates,
    "needrestart": needrestart.plan_needrestart,
    "needs": lambda wanted, _state: Change(f"record the needs of {', '.join(wanted) or 'no system'}"),
}
#: The firewall has a file of its own in place of a record.
UNRECORDED = ("firewall", "last")


def list_recorded(state: State) -> list[str]:
    """Return the prerequisites that a run has finished or begun on a node."""
    return [*state["record"], *(["firewall"] if layout.FIREWALL_TOOL in state["files"] else [])]


def compute_change(name: str, wanted: object, state: State) -> Change:
    """Return a change with only the files that differ. It has no reasons if there is nothing to do.

    Raises ValidationError.
    """
    change = PREREQUISITES[name](wanted, state)
    present = state["files"]
    files = {path: text for path, text in change.files.items() if not is_equivalent(present.get(path, ""), text)}
    reasons = [f"{package} is not installed" for package in change.packages] or list(change.reasons)
    reasons = reasons or [f"{path} {'differs' if path in present else 'is missing'}" for path in files]
    if not wanted:
        reasons = ["no longer asked for"]
    elif not reasons and state["record"].get(name, {}).get("is_open"):
        reasons = ["the last run did not finish it"]
    elif not reasons and name not in UNRECORDED and wanted != get_recorded(state).get(name):
        reasons = ["new in the variables"]
    return dataclasses.replace(change, files=files, reasons=reasons)
