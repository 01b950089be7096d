# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out the links of one node: which device it uses, and which address each peer has there."""

from __future__ import annotations

import ipaddress
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Optional

from ....host.network import Interfaces
from ....pipeline.errors import ErrorMessage, ValidationError
from ..types import ComputedLink, Link


@dataclass(frozen=True)
class LinkedMember:
    """What the other nodes need to know about a member."""

    #: its name in the inventory
    host: str
    #: None if it is down
    interfaces: Optional[Interfaces] = None
    default_interface: str = ""
    #: its ``heartbeat_link_addresses``
    link_addresses: Mapping[str, str] = field(default_factory=dict)
    #: its ``node_cluster_address`` without the prefix length
    cluster_address: str = ""


def compute_links(
    links: Sequence[Link], local_member: LinkedMember, peers: Sequence[LinkedMember], vips: Collection[str]
) -> list[ComputedLink]:
    """Return device and peer addresses for each entry of ``heartbeat_links``. Raises ValidationError.

    No link leads to one of the ``vips``, whichever node has it now.
    """
    computed: list[ComputedLink] = []
    for number, link in enumerate(links, 1):
        variable = f"heartbeat_links entry {number}"
        device = _find_device(link, variable, local_member, vips)
        addresses = link.get("peer_addresses", []) if link["type"] == "ucast" else []
        if link["type"] == "ucast" and not addresses:
            addresses = [_find_address(link, variable, peer, vips) for peer in peers]
        computed.append({"device": device, "peer_addresses": addresses})
    return computed


def compute_cluster_link(
    links: Sequence[ComputedLink], local_member: LinkedMember, peers: Sequence[LinkedMember]
) -> Optional[ComputedLink]:
    """Return the link over the cluster network of the role node, unless another link uses its device.

    Raises ValidationError if the node does not have its cluster address.
    """
    if not local_member.cluster_address:
        return None
    device, _address = _find_in_network(local_member.cluster_address, "node_cluster_address", local_member, ())
    if any(link["device"] == device for link in links):
        return None
    return {"device": device, "peer_addresses": [peer.cluster_address for peer in peers if peer.cluster_address]}


def list_own_addresses(member: LinkedMember, vips: Collection[str]) -> list[tuple[str, str]]:
    """Return (device, address) for each address that stays on a node, the primary ones of a device first.

    An address with a label such as ``eth0:1`` is left out, too: that is how the daemon marks a VIP.
    """
    moving = {ipaddress.ip_address(address) for address in vips}
    return [
        (device, entry["address"])
        for device, entries in (member.interfaces or {}).items()
        for entry in entries
        if ":" not in entry["label"] and ipaddress.ip_address(entry["address"]) not in moving
    ]


def _find_device(link: Link, variable: str, member: LinkedMember, vips: Collection[str]) -> str:
    """Return the named device, or the one in the named network, or that of the default route."""
    if link.get("device"):
        return link["device"]
    if link.get("network"):
        return _find_in_network(link["network"], variable, member, vips)[0]
    if not member.default_interface:
        raise ValidationError(
            ErrorMessage(
                f"{variable}: {member.host} has no default route, so the device is unknown. "
                "Set device or network there",
                "missing",
            )
        )
    return member.default_interface


def _find_address(link: Link, variable: str, peer: LinkedMember, vips: Collection[str]) -> str:
    """Return the address at which a peer is reached over a link."""
    declared = peer.link_addresses
    # A link without network and device is on the default interface. For a node that is down, one entry is enough.
    default = peer.default_interface or (next(iter(declared)) if len(declared) == 1 else "")
    for key in [name for name in (link.get("network"), link.get("device")) if name] or [default]:
        if key in declared:
            return declared[key]
    if peer.interfaces is None:
        key = link.get("device") or link.get("network") or "eth0"
        raise ValidationError(
            ErrorMessage(
                f"{variable}: the address of {peer.host} cannot be read, since it is down. "
                f"Set heartbeat_link_addresses for it, e.g. {{{key}: 192.0.2.1}}",
                "missing",
            )
        )
    if link.get("network"):
        return _find_in_network(link["network"], variable, peer, vips)[1]
    device = _find_device(link, variable, peer, vips)
    for own_device, address in list_own_addresses(peer, vips):
        if own_device == device and ":" not in address:
            return address
    for entry in peer.interfaces.get(device, ()):
        if ":" not in entry["address"] + entry["label"]:
            raise ValidationError(
                ErrorMessage(
                    f"heartbeat_vip_groups: {entry['address']} is the address of {peer.host} itself on {device}. "
                    "Choose a free address",
                    "conflict",
                )
            )
    raise ValidationError(
        ErrorMessage(
            f"{variable}: {peer.host} has no IPv4 address of its own on {device}. "
            f"Its interfaces: {', '.join(peer.interfaces)}. "
            f"Name a network instead of the device, or set heartbeat_link_addresses for {peer.host}",
            "missing",
        )
    )


def _find_in_network(network: str, variable: str, member: LinkedMember, vips: Collection[str]) -> tuple[str, str]:
    """Return the first (device, address) of a node in a network."""
    try:
        subnet = ipaddress.ip_network(network, strict=False)
    except ValueError:
        raise ValidationError(
            ErrorMessage(f"{variable}: invalid network {network!r}. Example: 192.0.2.0/24", "wrong-format")
        ) from None
    for device, address in list_own_addresses(member, vips):
        if ipaddress.ip_address(address) in subnet:
            return device, address
    raise ValidationError(
        ErrorMessage(f"{variable}: {member.host} has no address of its own in {network}", "unknown-value")
    )
