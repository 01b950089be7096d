# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Says why a change must not begin. docs/pacemaker-changes.md says whom each gate protects, and how it opens."""

from __future__ import annotations

import ipaddress
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass

from ..common.cluster import Cluster, Told
from .corosync_syntax import HEADER, keys_of, nodes_in
from .health import held_by
from .identity import Machine, name_of
from .status import unclean
from .tools import CONF


@dataclass(frozen=True)
class Change:
    """A drafted change. ``draft`` and ``state`` are those of the node that speaks for the cluster."""

    cluster: Cluster
    draft: Told
    state: Told
    #: whether corosync restarts on a running member
    is_restart: bool

    def ids(self, *, only_running: bool = False) -> list[int]:
        """Return the numbers of the nodes of this run."""
        return [one["id"] for one in self.cluster.drafts.values() if not only_running or one["action"] != "start"]

    def has_quorum(self, keys: Mapping[str, str], ids: Collection[int], *, is_restart: bool = False) -> bool:
        """Tell whether these nodes have quorum under a configuration, by the rules of votequorum(5)."""
        nodes = nodes_in(keys)
        if is_restart and keys.get("quorum.wait_for_all", keys.get("quorum.two_node")) == "1":
            return set(nodes) <= set(ids)
        device = int(keys.get("quorum.device.votes", len(nodes) - 1)) if "quorum.device.model" in keys else 0
        votes = sum(node.votes for number, node in nodes.items() if number in ids)
        votes += device if "Connected" in self.state["corosync"]["device"] else 0
        wins_tie = keys.get("quorum.two_node") == "1" or (
            keys.get("quorum.auto_tie_breaker") == "1" and min(nodes) in ids
        )
        return votes * 2 + wins_tie > sum(node.votes for node in nodes.values()) + device


def of_machines(change: Change) -> Iterator[str]:
    """What a machine lacks, or would lose."""
    for host, request in change.cluster.requests.items():
        state, draft = change.cluster.states[host], change.cluster.drafts[host]
        own = [entry["address"] for entries in state["interfaces"].values() for entry in entries]
        is_new = draft["action"] == "start" or change.is_restart
        for address in request["addresses"]:
            if _is_missing(address, own) and (is_new or address not in state["corosync"]["loaded"].values()):
                yield f"pacemaker_addresses: {host} does not have {address}. Add the address to an interface first"
        if state["host_name"] != request["node_name"] and state["host_name"] in draft["names"]:
            yield (
                f"{host} has the host name {state['host_name']}, so corosync would take it for that node. "
                "Correct the host name, or set node_manage_hostname=true"
            )
        is_foreign = keys_of(state["corosync"]["conf"]) and not state["corosync"]["conf"].startswith(HEADER)
        if is_foreign and Machine(host, request, state).keys and not draft["reset"] and not request["replace_config"]:
            yield (
                f"{host}: this role did not write {CONF}. "
                f"To replace it, set pacemaker_replace_config=true; a dated copy is kept"
            )


def _is_missing(address: str, own: Collection[str]) -> bool:
    try:
        return str(ipaddress.ip_address(address)) not in own
    except ValueError:
        # a name, which corosync resolves
        return False


def of_departed(change: Change) -> Iterator[str]:
    """A node is forgotten only when it runs nothing."""
    for name, host in change.draft["departed"].items():
        node = change.state["nodes"].get(name, {})
        # an interrupted run has passed this gate before it stopped the cluster
        if not change.state["running"] and not change.state["cib"].get("is_held"):
            yield (
                f"{name} cannot be removed while the other members are stopped: it may run the resources. "
                f"Start pacemaker on {change.draft['speaker']} ('systemctl start pacemaker'), then run this again"
            )
        elif node.get("unclean"):
            yield unclean(name)
        elif node.get("online") and not host:
            yield (
                f"{name} runs in the cluster, but is not in the inventory. To remove it, run "
                "'systemctl disable --now pacemaker corosync' there, then run this again"
            )
        elif held_by(change.state, name) and (node["maintenance"] or change.state["maintenance_mode"]):
            yield f"{name} cannot leave in maintenance mode: its resources would run twice. End the maintenance first"


def of_quorum(change: Change) -> Iterator[str]:
    """A cluster that has quorum must keep it. One that has none may do anything to get it back."""
    loaded, wanted = change.state["corosync"]["loaded"], keys_of(change.draft["content"])
    if not change.state["quorate"] or change.draft["reset"]:
        return
    leaving = [name for name in change.draft["departed"] if change.state["nodes"].get(name, {}).get("online")]
    if leaving and not change.has_quorum(loaded, change.ids(only_running=True)):
        yield (
            f"The cluster has no quorum without {', '.join(leaving)}. "
            f"Start the other members first, or remove fewer at a time"
        )
    absent = [host for host in change.cluster.members if host not in change.cluster.requests]
    is_changed = change.is_restart or change.draft["action"] == "reload"
    for host in absent:
        if is_changed and change.state["nodes"].get(name_of(change.cluster, host), {}).get("online"):
            yield (
                f"pacemaker_absent_members: {host} is online, and would miss this change of corosync. "
                "Remove it from the list, or stop the cluster software there"
            )
    if absent and is_changed and not change.has_quorum(wanted, change.ids(), is_restart=change.is_restart):
        yield (
            f"After this change the cluster has no quorum without {', '.join(absent)}. Bring that back first, "
            "or remove it with steadfast.ha.pacemaker_remove_node"
        )
    links = nodes_in(wanted)[change.draft["id"]].addresses
    for number, node in nodes_in(loaded).items():
        is_cut = all([link, number] in change.state["corosync"]["links_down"] for link in links)
        if (
            is_cut
            and not change.is_restart
            and change.state["nodes"].get(node.name, {}).get("online")
            and len(links) < len(node.addresses)
        ):
            yield (
                f"pacemaker_addresses: this removes the only link that reaches {node.name}. Repair the other link first"
            )


def of_restart(change: Change) -> Iterator[str]:
    """Resources run on while corosync restarts, unless they need corosync themselves."""
    for name, resource in change.state["resources"].items():
        if change.is_restart and resource["active"] and resource["agent"].endswith(":controld"):
            yield (
                f"This change restarts corosync, and DLM would have the nodes fenced. "
                f"Stop it first: pcs resource disable {name}"
            )


GATES = (of_machines, of_departed, of_quorum, of_restart)
