# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who provides which prerequisite: the role of a system makes settings, and the role node does chores."""

from __future__ import annotations

from collections.abc import Collection

from ..pipeline.types import Variables
from .types import Params, State

#: What a system needs of its machine, and the user's additions to that. The role node makes these on request, too.
SETTINGS = ("hosts", "firewall", "time", "sysctl", "watchdog", "selinux", "needrestart", "needs")
CHORES = ("network", "hostname", "ssh", "disks", "iscsi", "packages", "services", "updates")
#: prerequisite -> the variables that ask for it
VARIABLES = {
    "network": ("node_cluster_interfaces", "node_networks"),
    "hostname": ("node_manage_hostname",),
    "hosts": ("node_manage_hosts",),
    "ssh": ("node_manage_ssh_trust",),
    "firewall": ("node_manage_firewall",),
    "time": ("node_manage_time", "node_time_servers"),
    "sysctl": ("node_sysctl", "node_promote_secondaries"),
    "watchdog": ("node_watchdog_module",),
    "selinux": ("node_selinux_booleans", "node_selinux_ports", "node_selinux_contexts"),
    "disks": ("node_shared_disks",),
    "iscsi": ("node_iscsi_targets",),
    "packages": ("node_packages",),
    "services": ("node_services",),
    "updates": ("node_stagger_updates",),
}


def is_on(value: object) -> bool:
    """Return whether a variable asks for something. Its value need not have been checked."""
    return str(value or "no").lower() not in ("no", "false", "off", "0")


def does_chores(scope: Collection[str]) -> bool:
    """Return whether this is the scope of the role node."""
    return CHORES[0] in scope


def choose_member_scope(variables: Variables) -> list[str]:
    """Return what the role node may change on a member of a cluster, in a user's play.

    Whether names and openings can go depends on what the systems need. Unless the user asks for them, they are left to
    the roles of these systems.
    """
    has_openings = variables["node_firewall_openings"] and variables["node_manage_firewall"] is None
    is_asked = {
        "hosts": variables["node_manage_hosts"]
        or (variables["node_aliases"] and variables["node_manage_hosts"] is None),
        "firewall": variables["node_manage_firewall"] or has_openings,
    }
    return [name for name in (*CHORES, *SETTINGS) if is_asked.get(name, True)]


def list_pending_chores(params: Params, state: State) -> list[str]:
    """Return the chores that the variables ask for, and that the record of the node does not show as done."""
    done = {name: entry.get("wanted") or {} for name, entry in state["record"].items()}
    disks = {disk["name"]: disk["wwid"] for disk in params["shared_disks"]}
    is_pending = {
        "network": _lacks_any(done.get("network", {}).get("networks", ()), params["networks"]),
        "hostname": params["manage_hostname"] and done.get("hostname", {}).get("name") != params["name"],
        "ssh": params["manage_ssh_trust"] and not done.get("ssh"),
        "disks": _lacks_any(done.get("disks", {}).get("names", {}).items(), disks.items()),
        "iscsi": _lacks_any(done.get("iscsi", {}).get("sessions", ()), params["sessions"]),
        "packages": _lacks_any(done.get("packages", {}), params["packages"]),
        "services": _lacks_any(done.get("services", {}).items(), params["services"].items()),
        "updates": params["stagger_updates"] and not done.get("updates"),
    }
    return [name for name in CHORES if is_pending[name]]


def _lacks_any(present: Collection[object], wanted: Collection[object]) -> bool:
    return any(entry not in present for entry in wanted)
