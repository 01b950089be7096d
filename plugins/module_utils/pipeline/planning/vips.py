# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for systems whose nodes hand virtual addresses (VIPs) to each other: heartbeat and keepalived."""

from __future__ import annotations

import ipaddress
from collections.abc import Collection, Iterable, Mapping, Sequence

from ...catalogue.finding import Finding
from ...catalogue.new_checks import NEW_CHECK_FAILS
from ...catalogue.rule import Gate
from ...host.network import AddressProbe, Interfaces
from .. import endings
from ..errors import shorten_reasons
from ..types import Action

#: node -> the addresses or groups that it holds
Held = Mapping[str, Sequence[str]]

_READY = "ready to take over"
_ONLY_ON_PRIMARY = "A check with primary_only keeps the VIP on this node, so choose a quiet time for this run"

RESTART_WITHOUT_STANDBY = Gate(
    "restart-without-standby",
    "The only node that can serve has to restart",
    "Clients are not served until it is back",
    is_for_availability=True,
)
SPLIT_DURING_CHANGE = Gate(
    "split-during-change",
    "Old and new nodes would not hear each other",
    "All nodes are changed at once, and clients are interrupted",
)
VIP_IS_GATEWAY = Gate("vip-is-gateway", "A new VIP is the default gateway", "The nodes lose their route", "always")
VIP_IN_USE = Gate("vip-in-use", "Another machine answers at a new VIP", "Two machines have the address", "never")
GATES = (RESTART_WITHOUT_STANDBY, SPLIT_DURING_CHANGE, *endings.GATES, NEW_CHECK_FAILS, VIP_IS_GATEWAY, VIP_IN_USE)


def order_nodes(members: Sequence[str], actions: Mapping[str, Action], held: Held) -> list[str]:
    """Return the nodes that change, in the order of a rolling change.

    Nodes that hold nothing come first, so that a mistake costs least. Of the holders, the first member comes last: it
    takes over from most others, and what it took would move once more. New nodes start at the very end: a node that the
    others do not talk to yet would take the addresses beside the holder.
    """
    changing = [member for member in members if actions.get(member, "none") != "none"]
    holders = [member for member in changing if held[member]]
    order = [member for member in changing if member not in holders] + holders[::-1]
    return sorted(order, key=lambda member: actions[member] in ("start", "write"))


def check_takeover(
    restarts: Mapping[str, Sequence[str]], held: Held, ready: Sequence[str], replicas: Sequence[str] = ()
) -> list[Finding]:
    """Return a finding for each holder that has to restart while no other node is ``ready`` to take over.

    ``restarts``: each node that restarts -> the reasons. On ``replicas``, a check with ``primary_only`` fails.
    """
    return [
        RESTART_WITHOUT_STANDBY.refuse(
            node,
            f"it holds {', '.join(held[node])} and has to restart ({shorten_reasons(reasons)}), but no other node is "
            "ready to take over",
            _ONLY_ON_PRIMARY if set(replicas) - {node} else "Bring one back first",
            subject=node,
        )
        for node, reasons in restarts.items()
        if held[node] and not set(ready) - {node, *replicas}
    ]


def check_new_addresses(source: str, probes: Iterable[AddressProbe], members: Iterable[Interfaces]) -> list[Finding]:
    """Find typing errors in new VIPs: an address that answers although no member has it.

    Only the router's address is refused. With proxy ARP, free addresses answer too.
    """
    local = {entry["address"] for interfaces in members for entries in interfaces.values() for entry in entries}
    taken = {probe["address"]: probe for probe in probes if probe["mac"] and probe["address"] not in local}
    findings = []
    for address, probe in taken.items():
        if probe["is_gateway"]:
            text = f"{address} is the default gateway of the nodes"
            findings.append(VIP_IS_GATEWAY.refuse("", text, "Choose a free address", subject=address, location=source))
        else:
            text = f"another machine ({probe['mac']}) answers at {address}"
            remedy = "Choose a free address, or remove it there"
            findings.append(VIP_IN_USE.refuse("", text, remedy, subject=address, location=source))
    return findings


def check_node_addresses(node_addresses: Mapping[str, Sequence[str]], vips: Collection[str]) -> list[str]:
    """Return a warning for each node whose name in /etc/hosts would lead to whichever node holds a VIP."""
    return [
        f"node_addresses: {address} is a VIP, so the name of {node} would move with it. Set an address that stays there"
        for node, addresses in node_addresses.items()
        for address in addresses
        if address in vips
    ]


def list_missing_vips(declared: Iterable[str], present: Iterable[str]) -> list[str]:
    """Return the declared addresses that a daemon does not know, however each is spelt."""
    known = set(map(_normalize_address, present))
    return [address for address in declared if _normalize_address(address) not in known]


def _normalize_address(address: str) -> str:
    try:
        return str(ipaddress.ip_interface(address).ip)
    except ValueError:
        return address


def describe_holders(held: Held, drained: Sequence[str] = ()) -> str:
    """Return one sentence that says which node holds what, and which nodes are ready to take over.

    ``held`` has all nodes that serve or could serve. ``drained`` are those of them that take nothing.
    """
    parts = [f"{node} holds {', '.join(names)}" for node, names in held.items() if names]
    ready = [node for node, names in held.items() if not names and node not in drained]
    if ready:
        parts.append(f"{', '.join(ready)} {'is' if len(ready) == 1 else 'are'} {_READY}")
    if drained:
        parts.append(f"{', '.join(drained)} {'is' if len(drained) == 1 else 'are'} drained")
    return "; ".join(parts) + "."


def qualify_summary(summary: str, accepted: Iterable[Finding]) -> str:
    """Return the summary of a cluster without a promise that an accepted finding contradicts."""
    names = ", ".join(dict.fromkeys(finding.name for finding in accepted if finding.is_outage))
    if not names:
        return summary
    return (
        f"{summary.replace(_READY, 'running')} Clients may not be served, now or after a failover (accepted: {names})."
    )


def describe_effect(names: Sequence[str], verb: str) -> str:
    """Return 'web moves', or 'web, db move'."""
    return f"{', '.join(names)} {verb}{'s' if len(names) == 1 else ''}"
