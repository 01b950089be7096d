# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whether the chores on a node's record are still in force, and work."""

from __future__ import annotations

from collections.abc import Mapping

from ..common.cluster import Told
from ..common.refusal import Refused
from . import clock, disks, members, networks, updates
from .chore import BEGIN, END, recorded, split
from .chores import ASKED_BY, compared, done

#: what a run cannot mend: a cable, a time server, a path
_OBSERVED = {"network": networks.observed, "time": clock.observed, "disks": disks.observed, "updates": updates.observed}
_NOTES = {
    "sysctl": "kernel settings: {count}",
    "selinux": "SELinux settings: {count}",
    "watchdog": "watchdog {wanted[module]}",
}


def observed(state: Told) -> tuple[list[str], dict[str, list[str]]]:
    """Return what an operator wants to know of the chores, and chore -> its faults that lie outside the node."""
    notes, faults = [], {}
    for chore in state["record"]:
        wanted = recorded(state, chore, "wanted")
        if wanted and chore in _OBSERVED:
            said, faults[chore] = _OBSERVED[chore](wanted, state)
            notes += said
        elif wanted and chore in _NOTES:
            notes.append(_NOTES[chore].format(wanted=wanted, count=len(wanted)))
    return notes, faults


def drift(state: Told) -> list[str]:
    """Return how the node differs from its record."""
    found = members.firewall_problems(state)
    for chore, entry in state["record"].items():
        try:
            found += (
                [f"{chore} was not finished"]
                if entry.get("is_open")
                else compared(chore, entry["wanted"], state).reasons
            )
        except Refused as error:
            found += error.args
    return [f"{sentence}. Run the playbook again" for sentence in found]


def problems(state: Told) -> list[str]:
    """Return all that is wrong on one node."""
    return drift(state) + [sentence for some in observed(state)[1].values() for sentence in some]


def complaints(states: Mapping[str, Told]) -> list[str]:
    """Return all that is wrong on the nodes and between them."""
    found = [f"{node}: {sentence}" for node, state in states.items() for sentence in problems(state)]
    found += [
        f"{node}: a block in {path} has lost its BEGIN or END line. Delete '{line}' and the old lines of that block"
        for node, state in states.items()
        for path, text in state["files"].items()
        for line in split(text)[0]
        if line in (BEGIN, END)
    ]
    hours: dict[str, list[str]] = {}
    for node, state in states.items():
        hours.setdefault(recorded(state, "updates", "wanted").get("at", ""), []).append(node)
    found += [
        f"{', '.join(nodes)}: all install updates at {at}. Run the playbook on all members"
        for at, nodes in hours.items()
        if at and len(nodes) > 1
    ]
    return found + clock.apart(states)


def never_done(variables: Told, state: Told) -> list[str]:
    """Return the chores that the inventory of a host asks for, and that no run has finished there."""
    fine = done(state) + ([] if state["has_selinux"] else ["selinux"])
    return [
        f"node_{name} is set, but was never applied. Run the playbook"
        for chore, names in ASKED_BY.items()
        for name in names
        if chore not in fine and str(variables.get(f"node_{name}") or "no").lower() not in ("no", "false", "off", "0")
    ]


def blocking(states: Mapping[str, Told]) -> list[str]:
    """Return what stops a run. A new cluster needs the right time; a running one must stay open to repairs."""
    found = [f"{node}: {sentence}" for node, state in states.items() for sentence in drift(state)]
    timed = {node: state for node, state in states.items() if "time" in state["record"]}
    if timed and not any(state["daemons"] for state in states.values()):
        found += [f"{node}: {one}" for node, state in timed.items() for one in observed(state)[1].get("time", ())]
        found += clock.apart(timed)
    return found


def summary(states: Mapping[str, Told]) -> str:
    """Return one line for each node that has chores."""
    notes = {node: observed(state)[0] for node, state in states.items()}
    return "\n".join(f"{node}: {'; '.join(said)}." for node, said in notes.items() if said)
