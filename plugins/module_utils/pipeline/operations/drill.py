# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the systems have in common for drills."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import Any, Generic, TypeVar
from urllib.parse import urlsplit

from ...catalogue.clients import Declared, build_endpoint, find_page
from ...drill.probe.spec import ProbeOptions
from ...host.client import get_path
from ...host.listeners import Offer, is_listening_at
from ..errors import ValidationError

_StateT = TypeVar("_StateT")

_HTTP_PORTS = (80, 8080, 8000)
_HTTPS_PORTS = (443, 8443)
#: sshd and MySQL block a host that connects again and again without a login.
_UNSAFE_PORTS = (22, 3306)
_MOST_PORTS = 3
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
        if query.vip in ("", address) and not address.startswith("fe80:")
    ]
    if not candidates:
        raise ValidationError(f"No node has drill_vip {query.vip}" if query.vip else "The cluster has no VIP")
    holder, offer, address = min(candidates, key=lambda entry: (not entry[1]["listeners"], ":" in entry[2], entry[2]))
    ports, is_guessed = _list_ports(holder, offer, address, query)
    probes: list[ProbeOptions] = [{"name": "ping", "kind": "icmp", "target": address, "interval_ms": 10}]
    declared = {entry["port"]: entry for entry in query.client_ports or () if entry["address"] in ("", address)}
    for port in ports:
        page = find_page(offer, declared.get(port, build_endpoint(address, port)))
        probes.append(_build_probe(address, port, page, is_first=port == ports[0]))
    required = [] if is_guessed or not ports else [probes[1]["name"]]
    return VipService(
        holder, offer, address, probes, [probe["name"] for probe in probes if probe["name"] not in required]
    )


def _list_ports(holder: str, offer: Offer, address: str, query: DrillQuery[Any]) -> tuple[list[int], bool]:
    """Return the ports that clients use, web ports first; and whether they are only guessed."""
    web_ports = (*_HTTP_PORTS, *_HTTPS_PORTS)
    if query.client_ports is not None:
        ports = {entry["port"] for entry in query.client_ports if entry["address"] in ("", address)}
    else:
        listeners = [listener for of_service in offer["listeners"].values() for listener in of_service]
        ports = {entry["port"] for entry in listeners if entry["protocol"] == "tcp" and is_listening_at(entry, address)}
    is_guessed = not ports and query.client_ports is None
    if is_guessed:
        ports = _guess_web_ports(holder, offer, query)
    ordered = sorted(ports - set(_UNSAFE_PORTS), key=lambda port: (port not in web_ports, port))
    return ordered[:_MOST_PORTS], is_guessed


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
    probe: ProbeOptions = {"name": f"port-{port}", "kind": "tcp", "target": address, "port": port, "interval_ms": 20}
    url = urlsplit(page)
    if page:
        probe.update({"host": url.netloc, "path": get_path(page)})
    if page or port in (*_HTTP_PORTS, *_HTTPS_PORTS):
        probe.update({"name": "page" if is_first else f"page-{port}", "kind": "http", "expect_status": ANY_ANSWER})
    if url.scheme == "https" or (not page and port in _HTTPS_PORTS):
        # The certificate has a name, and the probe asks an address. It sends no secret.
        probe.update({"tls": True, "verify_tls": False, "interval_ms": 50})
    return probe
