# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resolves the firewall openings that variables declare to ports and addresses, for the tool on the node."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Iterable, Mapping, Sequence

from ...pipeline.errors import ValidationError
from ..state_types import Opening, OpeningsFile, ResolvedOpening

#: The tool puts names into comments of nftables, between double quotes.
_NAME = re.compile(r"[A-Za-z0-9 ._-]{1,64}")
_PORT = re.compile(r"[0-9]{1,5}(-[0-9]{1,5})?")


def list_closed(content: OpeningsFile) -> list[ResolvedOpening]:
    """Return the openings whose ports are closed to other sources."""
    is_exclusive = content.get("is_exclusive", True)
    return [opening for opening in content.get("openings", ()) if is_exclusive or opening.get("is_closed")]


def list_about_closed_ports(openings: Sequence[ResolvedOpening]) -> list[ResolvedOpening]:
    """Return the openings that are marked as closed, and those that admit more sources to their ports."""
    closed = {port for opening in openings if opening.get("is_closed") for port in _expand_ports(opening)}
    return [opening for opening in openings if not closed.isdisjoint(_expand_ports(opening))]


def _expand_ports(opening: ResolvedOpening) -> set[tuple[str, int]]:
    ranges = [range(int(ports.split("-")[0]), int(ports.split("-")[-1]) + 1) for ports in opening["ports"]]
    return {(opening["protocol"], port) for ports in ranges for port in ports}


def drop_unknown_hosts(openings: Sequence[Opening], addresses: Mapping[str, Sequence[str]]) -> list[Opening]:
    """Return the openings without the hosts that have no known address, such as a member that is down."""
    return [
        {**opening, "from": [name for name in map(str, opening["from"]) if name in addresses or _is_network(name)]}
        for opening in openings
    ]


def _is_network(text: str) -> bool:
    """Return whether a source is meant as an address or a network, even if it is mistyped."""
    return bool(re.fullmatch(r"[0-9.]+|.*[:/].*", text))


def find_host_addresses(
    current: Mapping[str, list[str]], openings: Sequence[Opening], earlier: OpeningsFile
) -> dict[str, list[str]]:
    """Return host -> addresses for the hosts that the openings name: from this run, or else from an earlier one."""
    known = {**earlier.get("hosts", {}), **current}
    names = sorted({str(source) for opening in openings for source in opening["from"]})
    return {name: known[name] for name in names if name in known}


def resolve_openings(openings: Sequence[Opening], addresses: Mapping[str, Sequence[str]]) -> list[ResolvedOpening]:
    """Return each opening with its ports as text and its sources as sorted addresses.

    Raises ValidationError for an invalid name or port, and for a source that is neither an address, nor a network,
    nor a host in ``addresses``.
    """
    for name in (opening["name"] for opening in openings if not _NAME.fullmatch(opening["name"])):
        raise ValidationError(f"the name of an opening may have letters, digits, blanks and . _ -: {name!r}")
    return [
        {
            "name": opening["name"],
            "protocol": opening.get("protocol") or "udp",
            "ports": resolve_ports(opening),
            "sources": _resolve_sources(opening, addresses),
        }
        for opening in openings
    ]


def add_former_sources(openings: Sequence[ResolvedOpening], earlier: OpeningsFile) -> list[ResolvedOpening]:
    """Return the openings, open also to the sources that an earlier run has admitted.

    A member that leaves still talks to the others until it has been stopped. If it were shut out before that, it would
    be taken for dead, and two members would hold its addresses.
    """
    former: dict[str, list[str]] = {}
    for opening in earlier.get("openings", ()):
        former.setdefault(opening["name"], []).extend(opening["sources"])
    return [
        {**opening, "sources": _sort_sources({*opening["sources"], *former.get(opening["name"], ())})}
        for opening in openings
    ]


def add_former_ports(openings: Sequence[ResolvedOpening], earlier: OpeningsFile) -> list[ResolvedOpening]:
    """Return the openings, also with the ports of an earlier run. The daemons use these until they are restarted."""
    former = {(opening["name"], opening["protocol"]): opening["ports"] for opening in earlier.get("openings", ())}
    return [
        {**entry, "ports": list(dict.fromkeys([*entry["ports"], *former.get((entry["name"], entry["protocol"]), ())]))}
        for entry in openings
    ]


def keep_closed(
    current: Sequence[ResolvedOpening], earlier: OpeningsFile, systems: Sequence[str]
) -> list[ResolvedOpening]:
    """Return the openings, with the closed ones that these systems give up. A daemon uses them until its restart."""
    closed = [opening["name"] for opening in current if opening.get("is_closed")]
    kept = {
        opening["name"]: opening
        for opening in earlier.get("openings", ())
        if opening.get("is_closed") and opening["name"] not in closed
        if not set(systems).isdisjoint(opening.get("systems", ()))
    }
    return [*(opening for opening in current if opening["name"] not in kept), *kept.values()]


def find_other_systems_openings(
    earlier: OpeningsFile, current: Sequence[ResolvedOpening], systems: Sequence[str], removed: Sequence[str]
) -> list[ResolvedOpening]:
    """Return the earlier openings that stay, because they belong to systems that are not in this play."""
    names = [opening["name"] for opening in current]
    kept: list[ResolvedOpening] = []
    for opening in earlier.get("openings", ()):
        owners = opening.get("systems", systems or ["unknown"])
        rest = [owner for owner in owners if owner not in (*systems, *removed)]
        if opening["name"] not in names and rest:
            kept.append(opening if rest == owners else {**opening, "systems": rest})
    return kept


def leave_out_other_clusters(content: OpeningsFile, cluster_names: Mapping[str, str]) -> OpeningsFile:
    """Return a file without the openings of other clusters of these systems. They have the same names as ours."""

    def is_of_other(opening: ResolvedOpening) -> bool:
        names = [cluster_names[system] for system in opening.get("systems", ()) if system in cluster_names]
        return "cluster" in opening and bool(names) and opening["cluster"] not in names

    return {**content, "openings": [opening for opening in content.get("openings", ()) if not is_of_other(opening)]}


def list_covering(openings: Sequence[ResolvedOpening], port: int) -> list[ResolvedOpening]:
    """Return the openings of a TCP port."""
    return [
        opening
        for opening in openings
        for ports in opening["ports"]
        if opening["protocol"] == "tcp" and int(ports.split("-")[0]) <= port <= int(ports.split("-")[-1])
    ]


def find_blocking(openings: Sequence[ResolvedOpening], source: str, port: int) -> list[str]:
    """Return the names of the openings that close a TCP port to an address; none if any of them admits it."""
    covering = list_covering(openings, port)
    networks = [ipaddress.ip_network(text) for opening in covering for text in opening["sources"]]
    is_admitted = any(ipaddress.ip_address(source) in network for network in networks)
    return [] if is_admitted else [opening["name"] for opening in covering]


def find_newly_restricted(openings: Sequence[ResolvedOpening], earlier: OpeningsFile) -> list[str]:
    """Return the ports, such as ``tcp/80``, that get their first opening, and so are closed to all other sources."""
    return _format_ports(_list_restricted(openings) - _list_restricted(earlier.get("openings", ())))


def find_removed_sources(openings: Sequence[ResolvedOpening], earlier: OpeningsFile) -> list[str]:
    """Return the addresses and networks that an opening has admitted, and that none of its sources covers now."""
    networks = {opening["name"]: list(map(ipaddress.ip_network, opening["sources"])) for opening in openings}
    removed = set()
    for opening in earlier.get("openings", ()):
        if opening["name"] in networks:
            for source in opening["sources"]:
                former = ipaddress.ip_network(source)
                if not any(former[0] in network and former[-1] in network for network in networks[opening["name"]]):
                    removed.add(source)
    return _sort_sources(removed)


def _list_restricted(openings: Iterable[ResolvedOpening]) -> set[tuple[str, int]]:
    restricting = (opening for opening in openings if "0.0.0.0/0" not in opening["sources"])
    return {port for opening in restricting for port in _expand_ports(opening)}


def _format_ports(ports: set[tuple[str, int]]) -> list[str]:
    """Return ports as text, with neighbours joined: ``tcp/80``, ``tcp/7000-7002``."""
    texts = []
    for protocol, first in sorted(ports):
        if (protocol, first - 1) in ports:
            continue
        last = first
        while (protocol, last + 1) in ports:
            last += 1
        texts.append(f"{protocol}/{first}" if first == last else f"{protocol}/{first}-{last}")
    return texts


def resolve_ports(opening: Opening) -> list[str]:
    """Return the ports and ranges of an opening as text. Raises ValidationError."""
    if opening.get("protocol") in ("vrrp", "ah", "icmp", "igmp"):
        return []
    declared = opening.get("port")
    ports = [str(port) for port in declared] if isinstance(declared, list) else [str(declared)]
    for port in ports:
        numbers = [int(number) for number in port.split("-")] if _PORT.fullmatch(port) else [0]
        if not all(0 < number < 65536 for number in numbers) or numbers != sorted(numbers):
            raise ValidationError(f"opening {opening['name']}: {port!r} is neither a port nor a range of ports")
    return ports


def _resolve_sources(opening: Opening, addresses: Mapping[str, Sequence[str]]) -> list[str]:
    networks = set()
    for source in map(str, opening["from"]):
        try:
            networks |= {ipaddress.ip_network(address, strict=False) for address in addresses.get(source, [source])}
        except ValueError:
            raise ValidationError(
                f"opening {opening['name']}: {source} is neither an address nor a host whose addresses are known; "
                "run the role on it too, or give its address"
            ) from None
    return _sort_sources(str(network[0] if network.num_addresses == 1 else network) for network in networks)


def _sort_sources(sources: Iterable[str]) -> list[str]:
    return sorted(sources, key=lambda text: (":" in text, int(ipaddress.ip_network(text).network_address), text))
