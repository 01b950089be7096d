# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The health rules of heartbeat. The plan prints what they find; verify and drills fail on it.

``problems`` has the rules that one node has to meet at all times: also after its turn in a rolling change, and while
a drill has taken another node out. ``complaints`` has the rules for the whole cluster at rest, and sees all states.
"""

from __future__ import annotations

from collections.abc import Container, Mapping, Sequence
from typing import Any, Optional

from ..common.cluster import who_holds
from .answers import HOLDING, Status, held_here, holders, peer_states

#: A node reports a missing peer as a problem, so it has to be told which members are absent on purpose.
WATCHES_PEERS = True


def problems(
    status: Status, absent: Container[str] = (), groups: Optional[Container[str]] = None, configuration_hash: str = ""
) -> list[str]:
    """Return what keeps this node's view from being healthy, one sentence each; empty means healthy.

    ``absent`` names peers that need not be active. Of groups, only the keys in ``groups`` count, if given. With
    ``configuration_hash``, the daemon has to run that configuration.
    """
    me, found = status["node"], []
    if status["state"] != "active":
        found.append(f"{me} is {status['state']}, not active")
    if configuration_hash and status.get("configuration_hash") != configuration_hash:
        found.append(f"{me} does not run the configuration that is in its files")
    for name, state in peer_states(status).items():
        if state != "active" and name not in absent:
            found.append(f"{me} sees {name} as {state}, not active")
    for group in status["groups"]:
        if groups is not None and group["key"] not in groups:
            continue
        if group["state"] == "failed":
            found.append(f"{me} failed to start group {group['key']}")
        if group.get("holder") is None:
            found.append(f"{me} knows no holder of group {group['key']}")
        elif group["state"] not in ("held", "idle"):
            found.append(f"{me} is still {group['state']} group {group['key']}")
    if groups is None:  # not halfway through a change, which may be the one that ends the conflict
        found += [one["why"] for one in status.get("duplicates", ()) if one["at"] not in absent]
    return found


def complaints(states: Mapping[str, Mapping[str, Any]], members: Sequence[str]) -> list[str]:
    """Return what is wrong with a cluster, one sentence each; empty means that all is well.

    Beside each node's own problems: every group has exactly one holder by the holders' own word, all nodes name that
    one, and all run the same configuration. ``members``: those that have to be well.
    """
    found = [
        sentence if sentence.startswith(f"{member} ") else f"{member}: {sentence}"
        for member in members
        for sentence in states[member]["problems"]
    ]
    statuses = [states[member]["status"] for member in members if states[member]["running"]]
    for key in dict.fromkeys(key for status in statuses for key in holders(status)):
        found += _disagreements(key, statuses)
    asked = [status["node"] for status in statuses]
    if any(peer_states(status).get(name) == "dead" for status in statuses for name in asked):
        found.append(
            "heartbeat runs on nodes that do not hear each other. Check the cables, and that firewalls let its UDP "
            "port through (694 by default)"
        )
    hashes = _sorted_by((status.get("cluster_hash"), status["node"]) for status in statuses)
    if len(hashes) > 1:
        found.append("the nodes run different configurations: " + "; ".join(", ".join(who) for who in hashes.values()))
    return found


def _disagreements(key: str, statuses: Sequence[Status]) -> list[str]:
    """What is wrong with the holder of one group. It may be a node that was not asked."""
    found = []
    here = [status["node"] for status in statuses]
    named = _sorted_by((holders(status)[key], status["node"]) for status in statuses if key in holders(status))
    claiming = [status["node"] for status in statuses if key in held_here(status)]
    if len(claiming) > 1:
        found.append(f"group {key} is held by {len(claiming)} nodes at once: {', '.join(claiming)}")
    elif not claiming and all(holder is None or holder in here for holder in named):
        found.append(f"group {key} is held by none of the nodes asked")
    if len(named) > 1:
        views = "; ".join(f"{', '.join(who)} say {holder or 'nobody'}" for holder, who in named.items())
        found.append(f"the nodes disagree about the holder of group {key}: {views}")
    return found


def _sorted_by(pairs: Any) -> dict[Any, list[str]]:
    """Return what nodes say -> who says so."""
    found: dict[Any, list[str]] = {}
    for said, node in pairs:
        found.setdefault(said, []).append(node)
    return found


def served(group: Mapping[str, Any]) -> list[str]:
    """Return what clients know of a group: its addresses, or its key if it has none."""
    return [str(address).partition("/")[0] for address in group["addresses"]] or [str(group["key"])]


def addresses_held(state: Mapping[str, Any]) -> list[str]:
    """Return the addresses of the groups that this node holds."""
    groups = state["status"]["groups"] if state["running"] else []
    return [name for group in groups if group["state"] in HOLDING for name in served(group)]


def summary(states: Mapping[str, Mapping[str, Any]]) -> str:
    """Return one sentence that says who holds what, and who is ready to take over."""
    return who_holds({node: addresses_held(state) for node, state in states.items() if state["running"]})
