# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the VRRP instances of a parsed configuration, with keepalived's defaults (keepalived.conf(5))."""

from __future__ import annotations

import ipaddress
from collections.abc import Sequence
from typing import TypedDict

from ....parsing.text import encode_text
from .parser import Document, Statement, find_all, find_last, get_value, merge_blocks, walk_statements

#: keepalived sends no more of a password.
PASSWORD_BYTES = 8
#: keywords that bind an instance to a device, beside ``interface``
_BINDINGS = ("use_vmac", "use_ipvlan", "vrf")
#: of the node that owns the addresses (RFC 5798, 5.2.4)
OWNER_PRIORITY = 255


class Router(TypedDict):
    """A ``vrrp_instance`` block."""

    name: str
    #: keyword -> its file and line; '' -> those of the block
    locations: dict[str, str]
    interface: str
    #: keyword -> its line, for use_vmac, use_ipvlan and vrf
    bindings: dict[str, str]
    #: 0 if it is missing
    virtual_router_id: int
    family: int
    version: int
    priority: int
    #: whether it takes the addresses from a master with a lower priority
    preempts: bool
    #: whether keepalived, as master, drops the packets for its addresses
    drops_packets: bool
    #: in seconds
    advert_int: float
    #: type and password as they are sent, or ''
    authentication: str
    #: Whether it ignores the adverts of a stranger. A password that is sent by multicast is no secret.
    checks_sender: bool
    #: the addresses in the adverts, sorted, without prefix lengths
    virtual_ipaddress: list[str]
    #: all addresses with their prefix lengths, also the excluded ones
    addresses: list[str]
    #: each of them that brings a route -> its interface
    devices: dict[str, str]
    unicast_src_ip: str
    #: empty for multicast
    unicast_peers: list[str]
    #: empty for unicast
    multicast_group: str


def read_routers(document: Document) -> tuple[list[Router], list[str]]:
    """Return the instances, and a message for each part of the document that is not understood."""
    global_defs = merge_blocks(document.statements, "global_defs")
    routers = []
    unreadable = list(document.unreadable)
    for statement in find_all(document.statements, "vrrp_instance"):
        try:
            routers.append(_read_router(statement, global_defs))
        except ValueError as error:
            unreadable.append(str(error))
    return routers, unreadable


def get_location(router: Router, keyword: str = "") -> str:
    """Return file and line of a keyword, or of the block if it does not have that keyword."""
    return router["locations"].get(keyword, router["locations"][""])


def list_vips(routers: Sequence[Router]) -> list[str]:
    """Return all addresses of the instances, without prefix lengths."""
    return [address.partition("/")[0] for router in routers for address in router["addresses"]]


def list_passwords(document: Document) -> list[str]:
    """Return the passwords of all blocks."""
    return [statement.value for statement in find_all(walk_statements(document.statements), "auth_pass", "password")]


def _read_router(instance: Statement, global_defs: Sequence[Statement]) -> Router:
    """Return a ``vrrp_instance`` block with keepalived's defaults. Raises ValueError, which names the line."""
    body = instance.block
    advertised = [_read_address(line) for line in merge_blocks(body, "virtual_ipaddress")]
    excluded = [_read_address(line) for line in merge_blocks(body, "virtual_ipaddress_excluded")]
    peers = [_read_address(line).partition("/")[0] for line in merge_blocks(body, "unicast_peer")]
    source = find_last(body, "unicast_src_ip") or find_last(body, "mcast_src_ip")
    is_ipv6 = any(":" in address for address in [*advertised, *peers][:1]) or bool(find_last(body, "native_ipv6"))
    version = int(_read_number(body, "version", 3 if is_ipv6 or get_value(global_defs, "vrrp_version") == "3" else 2))
    group = get_value(
        global_defs, *(("vrrp_mcast_group6", "ff02::12") if is_ipv6 else ("vrrp_mcast_group4", "224.0.0.18"))
    )
    authentication = merge_blocks(body, "authentication")
    password = encode_text(get_value(authentication, "auth_pass"))[:PASSWORD_BYTES].hex()
    auth_type = get_value(authentication, "auth_type")
    has_password = bool(auth_type and password) and version == 2
    checks_source = bool(find_last(body, "check_unicast_src") or find_last(global_defs, "vrrp_check_unicast_src"))
    return {
        "name": instance.value,
        "locations": {"": instance.location, **{statement.keyword: statement.location for statement in body}},
        "interface": get_value(body, "interface"),
        "bindings": {statement.keyword: " ".join(statement.words) for statement in find_all(body, *_BINDINGS)},
        "virtual_router_id": int(_read_number(body, "virtual_router_id", 0)),
        "family": 6 if is_ipv6 else 4,
        "version": version,
        "priority": int(_read_number(body, "priority", 100)),
        "preempts": find_last(body, "nopreempt") is None,
        "drops_packets": _drops_packets(body, global_defs, version),
        "advert_int": _read_number(body, "advert_int", 1),
        "authentication": f"{auth_type} {password}" if auth_type and version == 2 else "",
        "checks_sender": (has_password or checks_source) if peers else (has_password and auth_type == "AH"),
        "virtual_ipaddress": sorted(address.partition("/")[0] for address in advertised),
        "addresses": advertised + excluded,
        "devices": _read_devices(body),
        "unicast_src_ip": _read_address(source, 1).partition("/")[0] if source else "",
        "unicast_peers": peers,
        "multicast_group": "" if peers else get_value(body, "mcast_dst_ip", group).lower(),
    }


def _read_devices(body: Sequence[Statement]) -> dict[str, str]:
    lines = [*merge_blocks(body, "virtual_ipaddress"), *merge_blocks(body, "virtual_ipaddress_excluded")]
    devices = {}
    for line in lines:
        next_words = dict(zip(line.words, line.words[1:]))
        device = next_words.get("dev", get_value(body, "interface"))
        if device and "noprefixroute" not in line.words:
            devices[_read_address(line)] = device
    return devices


def _drops_packets(body: Sequence[Statement], global_defs: Sequence[Statement], version: int) -> bool:
    """As in keepalived's vrrp_complete_instance. In strict mode, version 2 ignores ``accept``."""
    if _read_number(body, "priority", 100) == OWNER_PRIORITY:
        return False
    is_strict = find_last(global_defs, "vrrp_strict") is not None
    if find_last(body, "strict_mode"):
        is_strict = get_value(body, "strict_mode") not in ("off", "false", "no")
    if find_last(body, "no_accept"):
        return True
    return is_strict and (version == 2 or not find_last(body, "accept"))


def _read_address(statement: Statement, position: int = 0) -> str:
    word = "".join(statement.words[position : position + 1])
    try:
        return ipaddress.ip_interface(word).with_prefixlen
    except ValueError:
        raise ValueError(f"{statement.location}: {word!r} is not an IP address") from None


def _read_number(body: Sequence[Statement], keyword: str, default: float) -> float:
    statement = find_last(body, keyword)
    if statement is None:
        return default
    if not statement.value.replace(".", "", 1).isdecimal():
        raise ValueError(f"{statement.location}: {keyword} needs a number, not {statement.value!r}")
    return float(statement.value)


def list_protocol_differences(first: Router, second: Router) -> list[str]:
    """Return the settings that keep two nodes from hearing each other at all."""
    groups = {first["multicast_group"], second["multicast_group"]} - {""}
    differences = {
        "virtual_router_id": first["virtual_router_id"] != second["virtual_router_id"],
        "version": first["version"] != second["version"],
        "address family": first["family"] != second["family"],
        "mode (unicast or multicast)": bool(first["unicast_peers"]) != bool(second["unicast_peers"]),
        "multicast group": first["family"] == second["family"] and len(groups) > 1,
    }
    return [name for name, is_different in differences.items() if is_different]


def list_advert_differences(first: Router, second: Router) -> list[str]:
    """Return the settings for which a node drops the adverts of another (RFC 3768, 7.1). A reload can change them."""
    differences = {
        "virtual_ipaddress": first["virtual_ipaddress"] != second["virtual_ipaddress"],
        "authentication": first["authentication"] != second["authentication"],
        # In version 3, a backup adopts the interval of its master.
        "advert_int": first["advert_int"] != second["advert_int"] and 2 in (first["version"], second["version"]),
    }
    return [name for name, is_different in differences.items() if is_different]


def is_same_segment(first: str, second: str) -> bool:
    """Return whether two addresses with prefix lengths are in one network."""
    networks = [ipaddress.ip_network(text, strict=False) for text in (first, second)]
    if any(network.num_addresses == 1 or network.is_link_local for network in networks):
        return False
    return networks[0].version == networks[1].version and networks[0].overlaps(networks[1])
