# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells from overheard adverts whether a machine outside of the group uses one of its virtual router ids."""

from __future__ import annotations

import ipaddress
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from .routers import Router, locate

#: the IP protocol number of VRRP (RFC 5798, 5.1.1.4)
PROTOCOL = 112
_ADVERTISEMENT = 1
_IPV6_HEADER_BYTES = 40


@dataclass(frozen=True)
class Advert:
    """A VRRP advertisement."""

    #: 4 or 6
    family: int
    #: the address of the sender
    source: str
    virtual_router_id: int
    priority: int


def parse_advert(packet: bytes) -> Optional[Advert]:
    """Return the advert in a packet that begins with its IP header, or None for any other packet."""
    if not packet:
        return None
    family = packet[0] >> 4
    if family == 4 and len(packet) >= 20 and packet[9] == PROTOCOL:
        source, body = packet[12:16], packet[(packet[0] & 15) * 4 :]
    elif family == 6 and len(packet) >= _IPV6_HEADER_BYTES and packet[6] == PROTOCOL:
        source, body = packet[8:24], packet[_IPV6_HEADER_BYTES:]
    else:
        return None
    if len(body) < 3 or body[0] & 15 != _ADVERTISEMENT:
        return None
    return Advert(family, str(ipaddress.ip_address(source)), body[1], body[2])


def list_new_routers(wanted: Iterable[Router], present: Iterable[Router]) -> list[Router]:
    """Return the instances whose id the node does not use on that segment yet."""
    used = {(router["interface"], router["family"], router["virtual_router_id"]) for router in present}
    return [entry for entry in wanted if (entry["interface"], entry["family"], entry["virtual_router_id"]) not in used]


def describe_conflicts(
    routers: Iterable[Router], adverts: Mapping[str, Iterable[Advert]], member_addresses: Sequence[str]
) -> list[str]:
    """Return an error for each id that another machine advertises. ``adverts`` are listed by interface."""
    own = {ipaddress.ip_address(address.split("%")[0]) for address in member_addresses}
    errors = [
        f"{locate(router, 'virtual_router_id')}: {advert.source}, which is not in this group, advertises "
        f"virtual_router_id {advert.virtual_router_id} on {router['interface']} with priority {advert.priority}. "
        f"Choose another id for {router['name']}"
        for router in routers
        for advert in adverts.get(router["interface"], ())
        if (advert.family, advert.virtual_router_id) == (router["family"], router["virtual_router_id"])
        and ipaddress.ip_address(advert.source) not in own
    ]
    return list(dict.fromkeys(errors))
