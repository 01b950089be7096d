# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health rules of keepalived. The plan prints what they find; verify and drills fail on it.

``problems`` has the rules that one node has to meet at all times: also after its turn in a rolling change, and while
a drill has taken another node out. ``complaints`` has the rules for the whole cluster at rest, and sees all states.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from ..common.cluster import who_holds

State = Mapping[str, Any]


def held(instances: Mapping[str, State]) -> list[str]:
    """Return the names of the instances that are master here, sorted."""
    return sorted(name for name, entry in instances.items() if entry["state"] == "master")


def addresses_held(state: State) -> list[str]:
    """Return the addresses that this node is master of."""
    return [address for name in state["held_here"] for address in state["instances"][name]["addresses"]]


def problems(state: State, holds: Iterable[str] = ()) -> list[str]:
    """Return what is wrong with one node whose daemon runs, one sentence each.

    ``state``: see RETURN of the module keepalived_info. ``holds``: instances that have to be master here.
    """
    found = [f"nobody answers at {address}" for address, mac in state["neighbours"].items() if not mac]
    found += [f"{name} has moved away from this node" for name in holds if name not in state["held_here"]]
    present = {entry["address"] for entries in state["interfaces"].values() for entry in entries}
    for name, entry in state["instances"].items():
        if entry["state"] == "fault" and not state["is_in_maintenance"]:
            found.append(f"{name} is in state fault: a check fails, or an interface is down")
        elif entry["state"] not in ("master", "backup", "fault"):
            found.append(f"{name} is in state {entry['state']}")
        missing = [address for address in entry["addresses"] if address not in present]
        left = [address for address in entry["addresses"] if address in present]
        if entry["state"] == "master" and missing:
            found.append(f"{name} is master, but the interface lacks {', '.join(missing)}")
        if entry["state"] != "master" and left:
            found.append(f"{name} is {entry['state']}, but the interface still has {', '.join(left)}")
    return found


def complaints(states: Mapping[str, State], members: Sequence[str]) -> list[str]:
    """Return what is wrong with a group, one sentence each; empty means that all is well.

    Beside each node's own problems: every instance has exactly one master, all nodes know the same instances with the
    same virtual router id and run the same shared configuration, as it was written, and each sees the VIP at the
    master's own MAC. ``members``: those that have to be well.
    """
    found = []
    for node in members:
        told = (states.get(node) or {}).get("problems", ["did not answer"])
        found += [f"{node}: {sentence}" for sentence in told]
    found += [
        f"{node}: keepalived.conf was changed by hand" for node in members if (states.get(node) or {}).get("is_edited")
    ]
    alive = {node: states[node] for node in members if (states.get(node) or {}).get("running")}
    for name in sorted({name for state in alive.values() for name in state["instances"]}):
        knowing = {node: state["instances"][name] for node, state in alive.items() if name in state["instances"]}
        found += [f"{node} does not know {name}" for node in alive if node not in knowing]
        masters = [node for node, entry in knowing.items() if entry["state"] == "master"]
        if len(masters) != 1:
            found.append(f"{name} has {len(masters)} masters" + (f": {', '.join(masters)}" if masters else ""))
        if len(masters) > 1:
            found[-1] += ". Check the cables, and that firewalls let VRRP through (IP protocol 112)"
        if len({entry["virtual_router_id"] for entry in knowing.values()}) > 1:
            found.append(f"{name} has different virtual router ids on the nodes")
        if len(masters) == 1:
            found += _macs(name, masters[0], alive)
    hashes: dict[str, list[str]] = {}
    for node, state in alive.items():
        hashes.setdefault(str(state["shared_hash"]), []).append(node)
    if len(hashes) > 1:
        found.append("the configurations differ: " + "; ".join(", ".join(nodes) for nodes in hashes.values()))
    return found


def _macs(name: str, master: str, alive: Mapping[str, State]) -> list[str]:
    """Complaints of nodes that find an address of this instance at a MAC that the master does not have."""
    own = set(alive[master]["macs"])
    return [
        f"{node} finds {address} of {name} at {seen}, which is not {master}'s"
        for node, state in alive.items()
        for address in alive[master]["instances"][name]["addresses"]
        if node != master and own and (seen := state["neighbours"].get(address)) and seen not in own
    ]


def summary(states: Mapping[str, State]) -> str:
    """Return one sentence that says who holds what, and who is ready to take over."""
    held = {
        node: [f"{name} ({', '.join(state['instances'][name]['addresses'])})" for name in state["held_here"]]
        for node, state in states.items()
    }
    return who_holds(held, [node for node, state in states.items() if state["is_in_maintenance"]])
