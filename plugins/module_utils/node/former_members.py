# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""In 1.0.0, ``node_members`` were all hosts of the play. The narrower default must not shut one out unnoticed."""

from __future__ import annotations

from ..catalogue.finding import Finding
from . import layout
from .change import get_recorded
from .gates import NARROWS_MEMBERS
from .prerequisites import members
from .types import NodeCluster, State, Wanted


def has_former_trust(state: State) -> bool:
    """Return whether 1.0.0 has chosen the hosts that may log in."""
    recorded = get_recorded(state).get("ssh", {})
    return bool(recorded) and not recorded.get("is_by_cluster")


def check_lost_access(cluster: NodeCluster, host: str, wanted: Wanted) -> list[Finding]:
    """Return a refusal if other hosts of the play would lose what 1.0.0 has given them on this one."""
    state = cluster.states[host]
    losses = {**_find_lost_openings(state, wanted), "the SSH trust": _find_lost_trust(state, wanted)}
    findings = []
    for access, names in losses.items():
        if others := sorted(names.intersection(cluster.params).difference(cluster.params[host]["members"])):
            text = f"{', '.join(others)} would lose {access}. node_members are no longer all hosts of the play"
            findings.append(NARROWS_MEMBERS.refuse(host, text, "To keep that, set node_members to all these hosts"))
    return findings


def _find_lost_trust(state: State, wanted: Wanted) -> set[str]:
    if "ssh" not in wanted or not has_former_trust(state):
        return set()
    before = {row.split()[-1] for row in get_recorded(state)["ssh"]["authorized_keys"]}
    return before - {row.split()[-1] for row in wanted["ssh"]["authorized_keys"]}


def _find_lost_openings(state: State, wanted: Wanted) -> dict[str, set[str]]:
    # The openings have no version. But only the tool of 1.0.0 does not know this key.
    if "firewall" not in wanted or "is_closed" in state["files"].get(layout.FIREWALL_TOOL, ""):
        return {}
    earlier = members.read_openings(state)
    sources = {opening["name"]: set(opening["sources"]) for opening in earlier.get("openings", ())}
    losses = {}
    for opening in wanted["firewall"]["openings"]:
        admitted = sources.get(opening["name"], set()).difference(opening["from"])
        names = {name for name, ips in earlier.get("hosts", {}).items() if ips and admitted.issuperset(ips)}
        losses[f"the firewall opening '{opening['name']}'"] = names.difference(opening["from"])
    return losses
