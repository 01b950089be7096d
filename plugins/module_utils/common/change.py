# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How a change goes through the nodes of a cluster whose members take over from each other."""

from __future__ import annotations

import enum
from collections.abc import Mapping, Sequence

from .cluster import Cluster


class Action(enum.Enum):
    """What has to be done with the daemon of a node, least first."""

    NONE = "none"
    RELOAD = "reload"
    RESTART = "restart"
    START = "start"


def brief(reasons: Sequence[str]) -> str:
    """Return the first reasons, and how many there are beside them."""
    return "; ".join(reasons[:3]) + (f" and {len(reasons) - 3} more" if len(reasons) > 3 else "")


def collected(cluster: Cluster, name: str) -> list[str]:
    """Return the sentences that the trials of all nodes have under this name, each once."""
    return list(dict.fromkeys(sentence for trial in cluster.trials.values() for sentence in trial[name]))


def order(cluster: Cluster, actions: Mapping[str, str]) -> list[str]:
    """Return the nodes that change, in their order.

    Who holds nothing comes first, so that a mistake hurts least. Of the holders the first member comes last: it is the
    next one to take over from most, and what it took from them would move once more. New nodes start at the very end:
    one that the others do not speak to yet would take the addresses beside the holder.
    """
    members = [member for member in cluster.members if actions.get(member, "none") != "none"]
    holders = [member for member in members if cluster.states[member]["held_here"]]
    found = [member for member in members if member not in holders] + holders[::-1]
    return sorted(found, key=lambda member: actions[member] == "start")


def unserved(cluster: Cluster, actions: Mapping[str, str], ready: Sequence[str], variable: str) -> list[str]:
    """Return why a node cannot restart now: it holds something, and nobody else is ``ready`` to take over."""
    return [
        f"{node} holds {', '.join(cluster.states[node]['held_here'])} and has to restart "
        f"({brief(cluster.trials[node]['reasons'])}), but no other node is ready to take over. "
        f"Bring one back first, or accept the interruption with {variable}=true"
        for node, action in actions.items()
        if action == "restart" and cluster.states[node]["held_here"] and not set(ready) - {node}
    ]


def emptied(cluster: Cluster, system: str, variable: str, *instead: str) -> list[str]:
    """Return why a cluster that serves cannot lose all its addresses: most likely its variables were not loaded.

    ``variable`` has the addresses, unless one of the variables ``instead`` is set. All are without ``SYSTEM_``.
    """
    is_set = any(request[name] for request in cluster.requests.values() for name in (variable, *instead))
    held = [name for state in cluster.states.values() for name in state["held_here"]]
    if is_set or not held:
        return []
    return [
        f"{system}_{variable} is empty, so this run would remove {', '.join(held)}. Check that Ansible finds your "
        f"group_vars. To remove all addresses on purpose, set {system}_allow_unsafe_change=true"
    ]
