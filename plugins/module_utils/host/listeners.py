# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads which services of this node listen on which ports."""

from __future__ import annotations

import ipaddress
import re
from collections.abc import Collection, Iterable, Sequence
from typing import TypedDict

from .process import Run
from .process_table import read_unit_name

#: A name can have quotes and line breaks. Only its length keeps it from posing as another process.
_PROCESS = re.compile(r'\("(.{0,15})",pid=(\d+),fd=\d+\)', re.DOTALL)
#: ss leaves it out for root.
_UID = re.compile(r" uid:(\d+)$")
#: The kernel keeps only so many characters of the name of a process.
_PROCESS_NAME_LENGTH = 15
#: SSH, rpcbind, pcsd, LLMNR and node_exporter: they belong to the node, not to a service of the cluster
NODE_PORTS = (22, 111, 2224, 5355, 9100)
#: Other ports get no request, unless a web server has them: databases log it as an attack, and printers print it.
WEB_PORTS = {80: "http", 8000: "http", 8080: "http", 443: "https", 8443: "https"}


class Listener(TypedDict):
    """A socket that waits for clients."""

    #: tcp or udp
    protocol: str
    #: 0.0.0.0 for all IPv4 addresses, :: for all IPv6 addresses, * for both
    address: str
    port: int
    #: the names of the processes that have it, and of their units without ``.service``
    owners: list[str]
    pids: list[int]
    #: the user that has opened it
    uid: int


class _Details(TypedDict, total=False):
    #: the URLs of the health checks. At the same port, verify and drill ask the VIP for the same page.
    pages: list[str]
    #: the units that the checks name, also those without a socket
    checked_units: list[str]
    #: offers with the same group move together
    group: str


class Offer(_Details):
    """What the holder of some VIPs offers to clients."""

    #: of the group, instance or resource
    name: str
    #: without prefix lengths
    addresses: list[str]
    #: whether any service or check belongs to these addresses
    has_services: bool
    #: service -> its sockets; without the services that have none
    listeners: dict[str, list[Listener]]
    #: other TCP sockets at these addresses, if they may belong to a service under a name that is not known
    other_listeners: list[Listener]
    #: the TCP ports of other sockets that are bound to other addresses
    ports_elsewhere: list[int]


def read_listeners(run: Run) -> list[Listener]:
    """Return the TCP and UDP sockets of this node that wait for clients. Without root, owners are missing."""
    output = run(["ss", "--no-header", "--listening", "--numeric", "--tcp", "--udp", "--processes", "--extended"])[1]
    pids = {pid for _name, pid in _PROCESS.findall(output)}
    return parse_listeners(output, {pid: read_unit_name(pid) for pid in pids})


def parse_listeners(output: str, units: dict[str, str]) -> list[Listener]:
    """Return the sockets in the output of ``ss -Hlntupe``. ``units``: process id -> the name of its unit."""
    listeners: list[Listener] = []
    for full_line in _PROCESS.sub(_clean_name, output).split("\n"):
        # The control group follows, whose name a user can choose, too.
        line = full_line.partition(" ino:")[0]
        fields = line.split()
        host, _colon, port = "".join(fields[4:5]).rpartition(":")
        if port.isdecimal():
            owners = {owner for name, pid in _PROCESS.findall(line) for owner in (name, units.get(pid, "")) if owner}
            address = _normalize_address(host.partition("%")[0].strip("[]"))
            pids = sorted({int(pid) for _name, pid in _PROCESS.findall(line)})
            uid = _UID.search(line)
            listeners.append(
                Listener(
                    protocol=fields[0],
                    address=address,
                    port=int(port),
                    owners=sorted(owners),
                    pids=pids,
                    uid=int(uid[1]) if uid else 0,
                )
            )
    return listeners


def _clean_name(process: re.Match[str]) -> str:
    name = re.sub(r"[^\w.:@+/-]", "_", process[1])
    return f'("{name}",pid={process[2]},fd=0)'


def read_tcp_listeners(run: Run) -> list[Listener]:
    """Return the TCP sockets of this node that wait for clients."""
    return [listener for listener in read_listeners(run) if listener["protocol"] == "tcp"]


def has_connections(run: Run, ports: Collection[int]) -> bool:
    """Return whether a client is connected to one of these TCP ports of this node."""
    output = run(["ss", "--no-header", "--numeric", "--tcp", "state", "established"])[1]
    return any(int(line.split()[2].rpartition(":")[2]) in ports for line in output.splitlines())


def list_own_addresses(listeners: Iterable[Listener], addresses: Sequence[str]) -> list[str]:
    """Return those of a node's ``addresses`` at which clients reach the sockets. For a wildcard, only IPv4 counts."""
    bound = {listener["address"] for listener in listeners}
    has_wildcard = not bound.isdisjoint(("*", "0.0.0.0"))  # noqa: S104 - compared, not bound
    return [address for address in addresses if address in bound or (has_wildcard and ":" not in address)]


def build_offer(
    name: str,
    addresses: Collection[str],
    services: Collection[str],
    sockets: Iterable[Listener],
    pages: Collection[str] = (),
) -> Offer:
    """Return the sockets that belong to some VIPs: those of ``services``, and those bound to one of the addresses.

    ``services`` are names of units or programs, such as ``nginx``, ``systemd:nginx.service`` or ``/usr/sbin/nginx``.
    """
    names = {service.rpartition(":")[2].rpartition("/")[2].removesuffix(".service") for service in services}
    listeners: dict[str, list[Listener]] = {}
    others: list[Listener] = []
    elsewhere: list[Listener] = []
    for listener in sockets:
        owners = [name for name in sorted(names) if {name, name[:_PROCESS_NAME_LENGTH]} & set(listener["owners"])]
        if not owners and listener["protocol"] == "tcp" and listener["address"] in addresses:
            owners = listener["owners"]
        if owners and listener not in listeners.get(owners[0], ()):
            listeners.setdefault(owners[0], []).append(listener)
        elif not owners and listener["protocol"] == "tcp" and listener["port"] not in NODE_PORTS:
            is_at_vip = any(is_listening_at(listener, address) for address in addresses)
            (others if is_at_vip else elsewhere).append(listener)
    return {
        "name": name,
        "addresses": list(addresses),
        "has_services": bool(services),
        "listeners": listeners,
        "pages": list(pages),
        "other_listeners": [] if names <= listeners.keys() else others,
        "ports_elsewhere": sorted({entry["port"] for entry in elsewhere} - {entry["port"] for entry in others}),
    }


def is_listening_at(listener: Listener, address: str) -> bool:
    """Return whether a client that asks for ``address`` arrives at this socket."""
    return listener["address"] in (address, "*", "::" if ":" in address else "0.0.0.0")  # noqa: S104 - compared, not bound


def _normalize_address(host: str) -> str:
    """Convert an IPv4-mapped address to IPv4. Java listens on IPv4 addresses as ``::ffff:192.0.2.10``."""
    return str(ipaddress.IPv6Address(host).ipv4_mapped or host) if ":" in host else host


def list_sockets_at_vips(offer: Offer) -> list[Listener]:
    """Return the sockets of the services that listen at a VIP."""
    sockets = [listener for listeners in offer["listeners"].values() for listener in listeners]
    return [entry for entry in sockets if any(is_listening_at(entry, vip) for vip in offer["addresses"])]


def list_web_sockets(offer: Offer) -> list[Listener]:
    """Return the web ports at the VIPs if no service has a socket there: a script is not called like its program."""
    others = [] if list_sockets_at_vips(offer) else offer["other_listeners"]
    return [entry for entry in others if entry["port"] in WEB_PORTS]
