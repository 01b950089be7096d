# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Says whether a cluster is healthy. The end of every run, its gates, verify and drills all ask here."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence

from ..common.cluster import Told, who_holds
from . import status
from .corosync_change import differences
from .corosync_syntax import HEADER, keys_of, nodes_in

WATCHES_PEERS = True
LOGS = "'journalctl -u corosync -u pacemaker'"
#: Kinds of findings that a caller may tolerate. A missing node or quorum is never tolerated.
KINDS = ("resources", "fencing", "corosync", "device", "failures", "maintenance", "probes")


def judged(
    state: Told,
    expected_nodes: Collection[str] = (),
    absent: Collection[str] = (),
    tolerates: Collection[str] = (),
    *,
    wants_fencing: bool = False,
) -> dict[str, list[str]]:
    """Return the ``problems`` that one node sees, and as ``notes`` what is tolerated or only worth knowing."""
    if not state["running"]:
        return {"problems": ["pacemaker does not run here"], "notes": []}
    down = {name.lower() for name in absent}
    expected = expected_nodes or [name for name in state["nodes"] if name.lower() not in down]
    found = [
        *_of_corosync(state, expected),
        *status.findings(state, expected, wants_fencing=wants_fencing),
        *_of_switches(state),
    ]
    moves = [
        f"a move has left the constraint {name}. Remove it with steadfast.ha.pacemaker_clear -e resource={resource}"
        for name, resource in state["cib"]["moves"].items()
    ]
    return {
        "problems": [sentence for kind, sentence in found if kind not in tolerates],
        "notes": [sentence for kind, sentence in found if kind in tolerates] + moves,
    }


def _of_corosync(state: Told, expected: Collection[str]) -> Iterator[tuple[str, str]]:
    corosync, keys = state["corosync"], state["corosync"]["loaded"]
    nodes = nodes_in(keys)
    for link, number in corosync["links_down"]:
        if number in nodes and nodes[number].name in expected:
            name, port = nodes[number].name, keys.get(f"totem.interface.{link}.mcastport", 5405 + link)
            yield (
                # for a node that is missing, this is the cause
                "corosync" if state["nodes"].get(name, {}).get("online") else "nodes",
                f"corosync cannot reach {name} on link {link} ({nodes[number].addresses.get(link)}, port {port}). "
                f"Check that corosync runs on {name}, then the network and the firewall",
            )
    if corosync["conf"].startswith(HEADER):
        for sentence in differences(keys, keys_of(corosync["conf"])).values():
            yield "corosync", f"corosync has not loaded corosync.conf: {sentence}"
    if "quorum.device.model" in keys and "Connected" not in corosync["device"]:
        where = f"{keys.get('quorum.device.net.host')}, TCP port {keys.get('quorum.device.net.port', 5403)}"
        yield "device", f"the quorum device ({where}) is not connected. Check corosync-qnetd there, and the firewall"


def _of_switches(state: Told) -> Iterator[tuple[str, str]]:
    if state["maintenance_mode"]:
        end = (
            "pacemaker: a run was interrupted"
            if state["cib"]["is_held"]
            else "pacemaker_maintenance -e maintenance=false"
        )
        yield "maintenance", f"maintenance-mode is on: nothing fails over. To end it, run steadfast.ha.{end}"
    if not state["cib"]["has_probes"]:
        yield (
            "probes",
            "enable-startup-probes is off, so a resource may start twice. "
            "Run 'crm_attribute --type crm_config --name enable-startup-probes --delete'",
        )


def complaints(states: Mapping[str, Told], present: Sequence[str]) -> list[str]:
    """Return what is wrong with the cluster. What several nodes see is said once."""
    seen: dict[str, list[str]] = {}
    for host in present:
        for sentence in states[host]["problems"]:
            seen.setdefault(sentence, []).append(host)
    found = [f"{', '.join(hosts)}: {sentence}" for sentence, hosts in seen.items()]
    running = [host for host in present if states[host]["running"]]
    if len({states[host]["corosync"]["conf"] for host in running}) > 1:
        found.append(f"corosync.conf is not the same on {', '.join(running)}")
    if len({states[host]["dc"] for host in running}) > 1:
        found.append(f"{', '.join(running)} are not one cluster: they follow different coordinators (DC)")
    return found


def held_by(state: Told, node: str) -> list[str]:
    """Return the resources that run on a node, without fence devices."""
    devices = state["fencing"]["devices"]
    return [name for name, one in state["resources"].items() if node in one["nodes"] and name not in devices]


def addresses_held(state: Told) -> list[str]:
    """Return the addresses of resources that are on this node."""
    own = [entry["address"] for entries in state["interfaces"].values() for entry in entries]
    return [address for address in own if address in state["cib"].get("addresses", ())]


def summary(states: Mapping[str, Told]) -> str:
    """Return who holds what, and one line for each note."""
    state: Told = next(iter(states.values()), {"nodes": {}})
    online = {name: node for name, node in state["nodes"].items() if node["online"]}
    drained = [name for name, node in online.items() if node["standby"] or node["maintenance"]]
    notes = dict.fromkeys(f"Note: {note}." for one in states.values() for note in one["notes"])
    return "\n".join([who_holds({name: held_by(state, name) for name in online}, drained), *notes])
