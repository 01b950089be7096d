# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the systems have in common for drills."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Generic, TypeVar
from urllib.parse import urlsplit

from ...catalogue.clients import Declared, build_endpoint, find_page, is_mysql
from ...drill.probe.spec import ProbeOptions
from ...host import mysql
from ...host.client import get_path
from ...host.listeners import Offer, is_listening_at
from ..errors import ValidationError

_StateT = TypeVar("_StateT")

_HTTP_PORTS = (80, 8080, 8000)
_HTTPS_PORTS = (443, 8443)
#: sshd and fail2ban block a host that connects again and again without a login.
_SSH_PORT = 22
#: for each service whose ports the user has not named
_MOST_PORTS = 3
#: for a service that is not known. PostgreSQL and many others start a process for each connection.
_CONNECTION_INTERVAL_MS = 100
_ADVICE = "Name its TCP port in ha_client_ports, or ask it by a command in drill_probes"
#: A page that is forbidden or missing is an answer of the service, too.
ANY_ANSWER = list(range(200, 500))
#: fence_ipmilan switches off and on, waits two seconds after each (``power_wait``), and asks for the state.
FENCING_MS = 6000
FENCE_WARNING = "A node that is cut off or loses its power is fenced."


@dataclass(frozen=True)
class DrillQuery(Generic[_StateT]):
    """What a system gets in order to describe a drill. The cluster is healthy."""

    states: Mapping[str, _StateT]
    #: node -> the TCP ports that are open on all its addresses
    open_ports: Mapping[str, Sequence[int]]
    #: ``drill_vip``, or ''
    vip: str
    #: ``ha_client_ports``
    client_ports: Declared
    #: Returns a variable of the inventory, or None: ``get_variable(host, name)``.
    get_variable: Callable[[str, str], Any]
    #: whether ``drill_probes`` is set, so that no port has to be guessed
    has_own_probes: bool = False


@dataclass(frozen=True)
class VipService:
    """The address that a drill watches, and how."""

    holder: str
    offer: Offer
    address: str
    probes: Sequence[ProbeOptions]
    optional_probes: Sequence[str]
    #: see ``Profile``
    service_probes: Sequence[str]
    unasked: Mapping[str, str]
    other_vips: Sequence[str]

    @property
    def summary(self) -> str:
        """Who serves what."""
        return f"{self.holder} has {self.address}."


def format_timer(name: str, milliseconds: float) -> str:
    """Return a part of a cause, such as ``heartbeat_deadtime is 5 s``."""
    return f"{name} is {milliseconds:g} ms" if milliseconds < 1000 else f"{name} is {milliseconds / 1000:g} s"


def choose_vip(offers: Mapping[str, Sequence[Offer]], query: DrillQuery[Any]) -> VipService:
    """Return ``drill_vip``, or the first address that has a service. Raises ValidationError."""
    candidates = [
        (holder, offer, address)
        for holder, held in offers.items()
        for offer in held
        for address in offer["addresses"]
        if not address.startswith("fe80:")
    ]
    candidates.sort(key=lambda entry: (not entry[1]["listeners"], ":" in entry[2], entry[2]))
    chosen = [entry for entry in candidates if query.vip in ("", entry[2])]
    if not chosen:
        raise ValidationError(f"No node has drill_vip {query.vip}" if query.vip else "The cluster has no VIP")
    holder, offer, address = chosen[0]
    first_addresses = {offer.get("group", offer["name"]): address}
    for _holder, candidate, vip in candidates:
        first_addresses.setdefault(candidate.get("group", candidate["name"]), vip)
    ports, is_guessed = _list_ports(holder, offer, address, query)
    probes: list[ProbeOptions] = [{"name": "ping", "kind": "icmp", "target": address, "interval_ms": 10}]
    declared = {entry["port"]: entry for entry in query.client_ports or () if entry["address"] in ("", address)}
    for port in ports:
        endpoint = declared.get(port, build_endpoint(address, port))
        if is_mysql(offer, endpoint):
            probes.append({"name": f"mysql-{port}", "kind": "mysql", "target": address, "port": port})
        else:
            probes.append(_build_probe(address, port, find_page(offer, endpoint), is_first=port == ports[0]))
    required = [] if is_guessed or not ports else [probes[1]["name"]]
    optional = [probe["name"] for probe in probes if probe["name"] not in required]
    others = [entry for held in offers.values() for entry in held if entry is not offer]
    unasked = {
        **_list_unasked_services(offer, others, ports, query),
        **_list_unasked_ports(offer, others, ports, query),
    }
    if query.client_ports is not None or (is_guessed and offer["has_services"]):
        main_ports = ports[:1] if is_guessed else ports
    else:
        opened = [{entry["port"] for entry in sockets}.intersection(ports) for sockets in offer["listeners"].values()]
        main_ports = [_sort_ports(of_service)[0] for of_service in opened if of_service]
    service_probes = [probe["name"] for probe in probes if probe.get("port") in main_ports]
    return VipService(
        holder, offer, address, probes, optional, service_probes, unasked, list(first_addresses.values())[1:]
    )


def _list_unasked_services(
    offer: Offer, others: Sequence[Offer], ports: Sequence[int], query: DrillQuery[Any]
) -> dict[str, str]:
    """Return the services of the cluster that have none of the ``ports`` at the address of ``offer``."""
    unasked = {}
    asked = {name for name, sockets in offer["listeners"].items() if any(entry["port"] in ports for entry in sockets)}
    # Who names the ports says that clients use no others: the rest may be the backend of a proxy.
    if not (ports and query.client_ports):
        for name, sockets in offer["listeners"].items():
            is_reachable = any(is_listening_at(entry, vip) for entry in sockets for vip in offer["addresses"])
            if name not in asked and (is_reachable or not ports):
                unasked[name] = f"no probe has asked it. {_ADVICE}"
    if offer["has_services"] and not (ports or unasked):
        unasked[offer["name"]] = f"no probe has asked its service. {_ADVICE}"
    for other in others:
        names = other["listeners"] or ([other["name"]] if other["has_services"] and offer["listeners"] else [])
        for name in names:
            if other["addresses"] and name not in (*asked, *unasked):
                unasked[name] = _advise_other_vip(other["addresses"][0])
    return unasked


def _list_unasked_ports(
    offer: Offer, others: Sequence[Offer], ports: Sequence[int], query: DrillQuery[Any]
) -> dict[str, str]:
    """Return the entries of ``ha_client_ports`` for this cluster that have no probe."""
    vips = {address for entry in (offer, *others) for address in entry["addresses"]}
    unasked = {}
    for entry in query.client_ports or ():
        if entry["port"] == _SSH_PORT and entry["address"] in ("", *vips):
            unasked["port 22"] = "sshd may block a client that never logs in. Ask it by a command in drill_probes"
        elif entry["address"] in vips and not (entry["address"] in offer["addresses"] and entry["port"] in ports):
            unasked[f"port {entry['port']} at {entry['address']}"] = _advise_other_vip(entry["address"])
    return unasked


def _advise_other_vip(address: str) -> str:
    return f"it is at another address. Drill it with -e drill_vip={address}"


def _list_ports(holder: str, offer: Offer, address: str, query: DrillQuery[Any]) -> tuple[list[int], bool]:
    """Return the ports that clients use, web ports first; and whether they are only guessed."""
    if query.client_ports is not None:
        return _sort_ports({entry["port"] for entry in query.client_ports if entry["address"] in ("", address)}), False
    ports = set()
    for sockets in offer["listeners"].values():
        of_service = {
            entry["port"] for entry in sockets if entry["protocol"] == "tcp" and is_listening_at(entry, address)
        }
        ports.update(_sort_ports(of_service.difference(mysql.OTHER_PORTS))[:_MOST_PORTS])
    return _sort_ports(ports or _guess_web_ports(holder, offer, query)), not ports


def _sort_ports(ports: set[int]) -> list[int]:
    return sorted(ports - {_SSH_PORT}, key=lambda port: (port not in (*_HTTP_PORTS, *_HTTPS_PORTS), port))


def _guess_web_ports(holder: str, offer: Offer, query: DrillQuery[Any]) -> set[int]:
    """A web server that runs on all nodes needs no entry in the cluster's configuration. Raises ValidationError."""
    web_ports = {*_HTTP_PORTS, *_HTTPS_PORTS}
    if offer["has_services"] or query.has_own_probes:
        return web_ports.intersection(query.open_ports.get(holder, ()))
    ports = web_ports.intersection(port for node_ports in query.open_ports.values() for port in node_ports)
    for port in sorted(ports):
        if closed := [node for node, node_ports in query.open_ports.items() if port not in node_ports]:
            opened = [node for node in query.open_ports if node not in closed]
            raise ValidationError(
                f"Port {port} is open on {', '.join(opened)}, but not on {', '.join(closed)}. Clients are not served "
                "while the address is there. Start the service there. If clients do not use this port, name those "
                "that they use in ha_client_ports"
            )
    return ports


def _build_probe(address: str, port: int, page: str, is_first: bool) -> ProbeOptions:
    probe: ProbeOptions = {"name": f"port-{port}", "kind": "tcp", "target": address, "port": port}
    probe["interval_ms"] = 20 if page or port in (*_HTTP_PORTS, *_HTTPS_PORTS) else _CONNECTION_INTERVAL_MS
    url = urlsplit(page)
    if page:
        probe.update({"host": url.netloc, "path": get_path(page)})
    if page or port in (*_HTTP_PORTS, *_HTTPS_PORTS):
        probe.update({"name": "page" if is_first else f"page-{port}", "kind": "http", "expect_status": ANY_ANSWER})
    if url.scheme == "https" or (not page and port in _HTTPS_PORTS):
        # The certificate has a name, and the probe asks an address. It sends no secret.
        probe.update({"tls": True, "verify_tls": False, "interval_ms": 50})
    return probe
