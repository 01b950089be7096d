# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Refuses a first start if ufw would not let a node send to its peers.

The role opens no outgoing traffic: an operator who has blocked it decides what may leave. A probe cannot tell
which of two firewalls has dropped it, so the rules are read.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Sequence

from ..catalogue.finding import Finding
from .gates import TRAFFIC_BLOCKED
from .prerequisites import members, openings
from .probes import Target
from .state_types import OutgoingRule
from .types import Params, State


def check_outgoing(params: Params, state: State, addresses: Sequence[str], target: Target) -> list[Finding]:
    """Return a finding for each kind of traffic that this node, with these addresses, cannot send to ``target``."""
    rules = state["host_firewall"].get("outgoing_rules")
    is_running = set(params["systems"]) <= set(members.list_running_systems(state))
    if rules is None or is_running:
        return []
    required = [
        opening
        for opening in target.params["system_openings"]
        # ufw lets pings out by itself.
        if opening["name"] not in target.params["optional_openings"] and opening["protocol"] not in ("icmp", "igmp")
    ]
    return [
        TRAFFIC_BLOCKED.refuse(
            params["host"],
            f"ufw blocks outgoing {opening['protocol']}{ports and f'/{ports}'} to the other members, and the cluster "
            "needs it",
            "Run 'ufw allow out to ADDRESS' for each address of a member, and for each VIP",
            subject=opening["name"],
        )
        for opening in openings.resolve_openings(openings.drop_unknown_hosts(required, target.sources), target.sources)
        if set(opening["sources"]) & set(addresses)
        for ports in opening["ports"] or [""]
        if not any(_allows(rule, opening["protocol"], ports, target.addresses) for rule in rules)
    ]


def _allows(rule: OutgoingRule, protocol: str, ports: str, addresses: Sequence[str]) -> bool:
    """One address of the peer is enough, or a multicast group. So is the first port of a range."""
    network = ipaddress.ip_network(rule["destination"], strict=False)
    reaches = network.is_multicast or any(ipaddress.ip_address(address) in network for address in addresses)
    if not reaches or rule["protocol"] not in ("any", protocol):
        return False
    if rule["ports"] == "any" or not ports:
        return rule["ports"] == "any"
    ranges = [entry.split(":") for entry in rule["ports"].split(",")]
    return any(int(bounds[0]) <= int(ports.partition("-")[0]) <= int(bounds[-1]) for bounds in ranges)
