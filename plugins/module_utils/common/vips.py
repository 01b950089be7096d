# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds typing errors in new VIPs: the address of another machine, or one outside of the node's networks."""

from __future__ import annotations

import ipaddress
from collections.abc import Collection
from typing import Any

from . import network
from .cluster import Cluster, Told

_ANSWER_S = 0.3


def probe(run: network.Run, addresses: Collection[str]) -> list[dict[str, Any]]:
    """Return what this node finds at each address; see ``new_addresses`` in RETURN of the trial modules."""
    if not addresses:
        return []
    own = [entry for entries in network.interfaces(network.links(run)).values() for entry in entries]
    networks = [ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}").network for entry in own]
    local = [one for one in addresses if any(ipaddress.ip_address(one) in known for known in networks)]
    macs = network.neighbours(run, local, _ANSWER_S)
    gateways = [route.get("gateway") for route in network.default_routes(run)]
    return [
        {"address": one, "is_local": one in local, "mac": macs.get(one, ""), "is_gateway": one in gateways}
        for one in sorted(addresses)
    ]


def refusals(cluster: Cluster, variable: str) -> list[str]:
    """Return a sentence for each new VIP that is the address of the router."""
    return [
        f"{variable}: {address} is the default gateway of the nodes. Choose a free address"
        for address, found in _taken(cluster).items()
        if found["is_gateway"]
    ]


def warnings(cluster: Cluster, variable: str) -> list[str]:
    """Return a sentence for each new VIP that answers. No refusal: with proxy ARP, free addresses answer too."""
    return [
        f"{variable}: another machine ({found['mac']}) answers at {address}. Choose a free address, or remove it there"
        for address, found in _taken(cluster).items()
    ]


def _taken(cluster: Cluster) -> dict[str, Told]:
    """The new VIPs that answer, and that no member has."""
    devices = [entries for state in cluster.states.values() for entries in state["interfaces"].values()]
    ours = {entry["address"] for entries in devices for entry in entries}
    probed = [found for trial in cluster.trials.values() for found in trial["new_addresses"]]
    return {found["address"]: found for found in probed if found["mac"] and found["address"] not in ours}
