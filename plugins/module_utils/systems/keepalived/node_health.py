# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health rules that a node checks itself. Apart from health.py, which Ansible then need not send to the nodes."""

from __future__ import annotations

from collections.abc import Iterable

from .checks import ARP_CHECK
from .types import State


def find_node_problems(state: State, holds: Iterable[str] = ()) -> list[str]:
    """Return what is wrong with one running node. These rules also hold while another node is down or changing.

    ``holds`` are the instances that have to be master here.
    """
    is_blocked = is_blocked_by_arp_check(state)
    problems = [
        f"no node answers at {address}" for address, mac in state["neighbours"].items() if not (mac or is_blocked)
    ]
    problems += [f"{name} has moved away from this node" for name in holds if name not in state["held_here"]]
    local_addresses = {entry["address"] for entries in state["interfaces"].values() for entry in entries}
    for name, instance in state["instances"].items():
        role = instance["state"]
        if role == "fault" and not (state["is_in_maintenance"] or is_blocked):
            failed = ", ".join(state["failed_scripts"])
            cause = f"the check {failed} fails" if failed else "a check fails, or an interface is down"
            problems.append(f"{name} is in state fault: {cause}")
        elif role == "master" and state["is_in_maintenance"]:
            problems.append(f"{name} is master, although {state['maintenance_file']} should drain this node")
        elif role not in ("master", "backup", "fault"):
            problems.append(f"{name} is in state {role}")
        missing = [address for address in instance["addresses"] if address not in local_addresses]
        remaining = [address for address in instance["addresses"] if address in local_addresses]
        if role == "master" and missing:
            problems.append(f"{name} is master, but the interface lacks {', '.join(missing)}")
        if role != "master" and remaining:
            problems.append(f"{name} is {role}, but the interface still has {', '.join(remaining)}")
    return problems


def is_blocked_by_arp_check(state: State) -> bool:
    """Return whether only ``arp_check`` keeps the node in the state fault, to prevent a second master."""
    return bool(state["failed_scripts"]) and all(name.startswith(ARP_CHECK) for name in state["failed_scripts"])
