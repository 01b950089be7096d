# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All chores in the order in which they are done, and whether one has anything to do."""

from __future__ import annotations

import dataclasses
from collections.abc import Callable

from ..common.cluster import Told
from . import clock, disks, kernel, members, networks, selinux, services, updates
from .chore import Change, is_same, recorded

CHORES: dict[str, Callable[[Told, Told], Change]] = {
    "network": networks.change,
    "hostname": members.hostname,
    "hosts": members.hosts_file,
    "ssh": members.ssh_trust,
    "firewall": members.firewall,
    "time": clock.change,
    "sysctl": kernel.sysctl,
    "watchdog": kernel.watchdog,
    "selinux": selinux.change,
    # a login is early, so it comes before the disks; a logout comes after them
    "disks": disks.shared,
    "iscsi": disks.iscsi,
    "packages": services.packages,
    "services": services.change,
    "updates": updates.change,
    "needs": lambda wanted, _state: Change(f"record the needs of {', '.join(wanted) or 'no system'}"),
}
#: the firewall has a file of its own, which says all that there is to know
UNRECORDED = ("firewall", "last")
#: chore -> the variables that turn it on, without ``node_``
ASKED_BY = {
    "network": ("cluster_interfaces", "networks"),
    "hostname": ("manage_hostname",),
    "hosts": ("manage_hosts",),
    "ssh": ("manage_ssh_trust",),
    "firewall": ("manage_firewall",),
    "time": ("manage_time", "time_servers"),
    "sysctl": ("sysctl", "promote_secondaries"),
    "watchdog": ("watchdog_module",),
    "selinux": ("selinux_booleans", "selinux_ports", "selinux_contexts"),
    "disks": ("shared_disks",),
    "iscsi": ("iscsi_targets",),
    "packages": ("packages",),
    "services": ("services",),
    "updates": ("stagger_updates",),
}


def done(state: Told) -> list[str]:
    """Return the chores that a run has done or begun on a node."""
    return [*state["record"], *(["firewall"] if members.TOOL in state["files"] else [])]


def compared(chore: str, wanted: Told, state: Told) -> Change:
    """Return a chore with only the files that differ, and with all reasons: none if it is done. Raises Refused."""
    change, texts = CHORES[chore](wanted, state), state["files"]
    files = {path: text for path, text in change.files.items() if not is_same(texts.get(path, ""), text)}
    reasons = [f"{name} is not installed" for name in change.packages] or list(change.reasons)
    reasons = reasons or [f"{path} {'differs' if path in texts else 'is missing'}" for path in files]
    if not wanted:
        reasons = ["no longer asked for"]
    elif not reasons and state["record"].get(chore, {}).get("is_open"):
        reasons = ["the last run did not finish it"]
    elif not reasons and chore not in UNRECORDED and wanted != recorded(state, chore, "wanted"):
        reasons = ["new in the variables"]
    return dataclasses.replace(change, files=files, reasons=reasons)
