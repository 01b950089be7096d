# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A host's own addresses, read from its facts: those that stay, not those that move."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

Facts = Mapping[str, Any]


def _staying(facts: Facts) -> list[tuple[str, str]]:
    """Return (device, address) of each address that stays on this host, the primary ones of a device first.

    Those with a label (``eth0:1``) are left out, which is how an address is marked that moves between nodes. Without
    this, a failover would change what is derived from facts. That an address is a secondary one proves nothing: the
    kernel makes the one that came later secondary.
    """
    devices: list[Facts] = []
    labels: list[Facts] = []
    for name in facts.get("interfaces") or ():
        entry = facts.get(fact_name(str(name))) or {}
        # to Ansible a label is an interface too, but one without a device
        (devices if "device" in entry else labels).append(entry)
    left_out = {address for entry in labels for address in _addresses(entry)}
    return [
        (str(entry["device"]), address) for entry in devices for address in _addresses(entry) if address not in left_out
    ]


def own(facts: Facts, cluster_address: str = "") -> list[str]:
    """Return the first IPv4 address of each interface but loopback, that of the default route first.

    The address in the cluster network comes last, so that the first one stays the same when that network is added.
    IPv6 addresses are not told by facts but by the operator: nothing marks one that moves.
    """
    first: dict[str, str] = {}
    for device, address in _staying(facts):
        entry = facts[fact_name(device)]
        if ":" not in address and entry.get("type") != "loopback" and entry.get("active", True):
            first.setdefault(device, address)
    preferred = (facts.get("default_ipv4") or {}).get("interface")
    found = [first[device] for device in sorted(first, key=lambda device: (device != preferred, device))]
    return sorted(found, key=lambda address: address == str(cluster_address).partition("/")[0])


def fact_name(device: str) -> str:
    """Return the name under which Ansible has the facts of a device: br-lan is br_lan there, eth0.5 keeps its dot."""
    return device.replace("-", "_").replace(":", "_")


def _addresses(entry: Facts) -> list[str]:
    """All addresses of an interface in its facts."""
    primary = entry.get("ipv4") or {}
    found = [primary, *(entry.get("ipv4_secondaries") or ()), *(entry.get("ipv6") or ())]
    return [str(one["address"]) for one in found if one.get("address")]
