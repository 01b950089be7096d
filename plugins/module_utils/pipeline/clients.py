# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides who asks which service at the VIPs as a client would, and judges the answers.

The holder asks, and so does one other node. The answer of the other node counts. That of the holder shows the cause.
"""

from __future__ import annotations

import ipaddress
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass
from typing import Optional
from urllib.parse import urlsplit

from ..host.client import SERVER_ERROR, Answer, Endpoint
from ..host.listeners import Listener, Offer, is_listening_at
from .errors import ValidationError
from .types import Findings

VARIABLE = "ha_client_ports"
#: MySQL and MariaDB block a host after 100 connections without a login (``max_connect_errors``).
_MYSQL_PORT = 3306
#: Other ports get no request, unless a web server has them: databases log it as an attack, and printers print it.
_WEB_PORTS = {80: "http", 8000: "http", 8080: "http", 443: "https", 8443: "https"}
_WEB_SERVERS = frozenset(("apache2", "httpd", "lighttpd", "caddy", "varnishd"))
_DEFAULT_PORTS = {"http": 80, "https": 443, "tcp": 0}

#: running node -> what it offers
Offers = Mapping[str, Sequence[Offer]]
#: The entries of ``ha_client_ports``. An empty address means every VIP. None if the variable is not set.
Declared = Optional[Sequence[Endpoint]]


@dataclass(frozen=True)
class _Service:
    """A service at a VIP. One endpoint that answers is enough: a firewall may close those for administrators."""

    name: str
    holder: str
    endpoints: Sequence[Endpoint]


def parse_client_ports(value: object) -> Declared:
    """Return the entries of ``ha_client_ports``, such as 443, ``192.0.2.10:5432`` or a URL. Raises ValidationError."""
    if value is None:
        return None
    example = "such as [80, '192.0.2.10:5432', 'https://www.example.com/health']"
    if not isinstance(value, list):
        raise ValidationError(f"{VARIABLE}: write a list, {example}")
    endpoints: list[Endpoint] = []
    for entry in value:
        try:
            endpoints.append(_parse_url(entry) if "://" in str(entry) else _parse_port(str(entry)))
            is_valid = 0 < endpoints[-1]["port"] < 65536
        except (ValueError, KeyError):
            is_valid = False
        if not is_valid:
            raise ValidationError(f"{VARIABLE}: '{entry}' is not a port, ADDRESS:PORT or URL. Write a list, {example}")
    return endpoints


def _parse_port(text: str) -> Endpoint:
    host, _colon, port = text.rpartition(":")
    return _build_endpoint(host and str(ipaddress.ip_address(host.strip("[]"))), int(port))


def _parse_url(entry: object) -> Endpoint:
    """Return the endpoint of a URL. A host name is asked at every VIP. ``tcp://`` sends nothing."""
    url = urlsplit(str(entry))
    default_port = _DEFAULT_PORTS[url.scheme]
    if url.username is not None or len(str(entry).split()) > 1:
        raise ValueError(entry)
    try:
        address = str(ipaddress.ip_address(url.hostname or ""))
    except ValueError:
        address = ""
    endpoint = Endpoint(address=address, port=url.port or default_port)
    return endpoint if url.scheme == "tcp" else {**endpoint, "url": url.geturl()}


def _build_endpoint(address: str, port: int, owners: Sequence[str] = ()) -> Endpoint:
    scheme = _WEB_PORTS.get(port, "" if _WEB_SERVERS.isdisjoint(owners) else "http")
    endpoint = Endpoint(address=address, port=port)
    return {**endpoint, "url": f"{scheme}:///"} if scheme else endpoint


def list_endpoints(host: str, offers: Offers, declared: Declared) -> list[Endpoint]:
    """Return the endpoints that a node has to test as a client."""
    services = [service for holder in offers for service in _list_services(holder, offers[holder], declared)]
    asked_services = [
        service for service in services if host in (service.holder, _choose_client(service.holder, offers))
    ]
    return [endpoint for service in asked_services for endpoint in service.endpoints]


def check_clients(offers: Offers, declared: Declared, answers: Mapping[str, Sequence[Answer]]) -> Findings:
    """Return an error for each service that does not serve. ``answers``: node -> what it got."""
    errors = []
    warnings = []
    unverified = list[str]()
    for holder, held in offers.items():
        for service in _list_services(holder, held, declared):
            client = _choose_client(holder, offers)
            failures = list(
                filter(None, (_find_client_error(point, service, client, answers) for point in service.endpoints))
            )
            # A firewall may close a port on purpose. It never answers with an error page.
            if len(failures) == len(service.endpoints) or any(SERVER_ERROR in failure for failure in failures):
                errors += [f"clients are not served by {service.name}: {failure}" for failure in failures]
            else:
                warnings += [f"{service.name} serves, but not everywhere: {failure}" for failure in failures]
        if declared is None:
            for offer in held:
                findings = _check_sockets(holder, offer)
                errors += findings.errors
                warnings += findings.warnings
                unverified += findings.unverified
    vips = {address for held in offers.values() for offer in held for address in offer["addresses"]}
    not_held = [
        f"not checked: {_format_endpoint(entry['address'], entry['port'])}, because no node of this cluster holds that "
        f"address. If it is mistyped, correct {VARIABLE}"
        for entry in declared or ()
        if entry["address"] not in ("", *vips)
    ]
    # One variable may serve several clusters. But at least one entry has to be for this one.
    unverified += not_held if len(not_held) == len(declared or ()) else []
    return Findings(errors, [*warnings, *not_held], unverified)


def _choose_client(holder: str, offers: Offers) -> str:
    return next((host for host in offers if host != holder), holder)


def _list_services(holder: str, offers: Sequence[Offer], declared: Declared) -> Iterator[_Service]:
    for offer in offers:
        # A link-local address cannot be asked without its interface.
        addresses = [address for address in offer["addresses"] if not ipaddress.ip_address(address).is_link_local]
        for entry in declared or ():
            for address in addresses:
                if entry["address"] in ("", address):
                    yield _Service(offer["name"], holder, [{**entry, "address": address}])
        if declared is None:
            for name, listeners in _choose_listeners(offer).items():
                endpoints = {
                    (address, listener["port"]): _build_endpoint(address, listener["port"], listener["owners"])
                    for address in addresses
                    for listener in listeners
                    if _can_probe(listener) and is_listening_at(listener, address)
                }
                if endpoints:
                    yield _Service(name, holder, [endpoints[key] for key in sorted(endpoints)])


def _list_sockets_at_vips(offer: Offer) -> list[Listener]:
    sockets = [listener for listeners in offer["listeners"].values() for listener in listeners]
    return [entry for entry in sockets if any(is_listening_at(entry, vip) for vip in offer["addresses"])]


def list_web_sockets(offer: Offer) -> list[Listener]:
    """Return the web ports at the VIPs if no service has a socket there: a script is not called like its program."""
    others = [] if _list_sockets_at_vips(offer) else offer["other_listeners"]
    return [entry for entry in others if entry["port"] in _WEB_PORTS]


def _choose_listeners(offer: Offer) -> Mapping[str, Sequence[Listener]]:
    web_sockets = list_web_sockets(offer)
    return {offer["name"]: web_sockets} if web_sockets else offer["listeners"]


def _can_probe(listener: Listener) -> bool:
    return listener["protocol"] == "tcp" and listener["port"] != _MYSQL_PORT


def _find_client_error(
    endpoint: Endpoint, service: _Service, client: str, answers: Mapping[str, Sequence[Answer]]
) -> str:
    """Return why clients are not served at an endpoint, or ''."""

    def find_answer(host: str) -> Optional[Answer]:
        keys = "address", "port", "url"
        host_answers = answers.get(host, ())
        return next(
            (answer for answer in host_answers if all(answer.get(key) == endpoint.get(key) for key in keys)), None
        )

    holder = service.holder
    place = _format_endpoint(endpoint["address"], endpoint["port"])
    inside = find_answer(holder)
    outside = find_answer(client)
    if inside is None or outside is None:
        silent = client if outside is None else holder
        return f"not checked: {silent} has not asked {place}. Set {VARIABLE} for all nodes alike"
    if outside["error"].startswith(SERVER_ERROR) and not (outside["is_local"] and client != holder):
        return (
            f"{place}: {outside['error']}. Look at the service on {holder}, and at its backends. If clients use "
            f"another host name or path, put that URL into {VARIABLE}"
        )
    if inside["error"] and (outside["error"] or outside["is_local"]):
        return f"{place}: {inside['error']}. Look at the service on {holder}"
    # With direct routing every node has the VIP on lo, and reaches only itself.
    if outside["error"] and not outside["is_local"]:
        return (
            f"{place} answers on {holder} itself, but {client} gets: {outside['error']}. Check the firewall of "
            f"{holder}, and the cables of both. If other nodes must not reach this port, leave it out of {VARIABLE}"
        )
    return ""


def _check_sockets(holder: str, offer: Offer) -> Findings:
    """Return the errors and warnings for the case that no port of the services can be asked."""
    if not offer["addresses"] or not offer["has_services"]:
        return Findings()
    vips = ", ".join(offer["addresses"])
    if any(_list_services(holder, [offer], None)):
        ports = ", ".join(dict.fromkeys(str(entry["port"]) for entry in list_web_sockets(offer)))
        message = (
            f"the port of the service at {vips} is not known, so the web server on port {ports} was asked. Put the "
            f"port that clients use into {VARIABLE}"
        )
        return Findings(warnings=[message] if ports else [])
    sockets = [(name, listener) for name, listeners in offer["listeners"].items() for listener in listeners]
    if at_vips := _list_sockets_at_vips(offer) or offer["other_listeners"]:
        ports = ", ".join(dict.fromkeys(f"{entry['port']}/{entry['protocol']}" for entry in at_vips))
        is_mysql = any(entry["port"] == _MYSQL_PORT for entry in at_vips)
        caution = " MySQL blocks a host after 100 connections without a login, so prefer the port of a health check."
        message = (
            f"not checked whether the service at {vips} answers clients. Open ports: {ports}. Put a TCP port that "
            f"shows it into {VARIABLE}.{caution if is_mysql else ''} To do without this check, set it to []"
        )
        return Findings(warnings=[message], unverified=[message])
    if not sockets:
        message = (
            f"{vips} has a service or a check, but on {holder} no port for clients was found at that address. If one "
            f"should be open, see where the service listens (ss -ltnp). Otherwise name the ports in {VARIABLE}, "
            "or set it to []"
        )
        return Findings(warnings=[message], unverified=[message])
    places = ", ".join(f"{name} on {_format_endpoint(entry['address'], entry['port'])}" for name, entry in sockets)
    return Findings(
        errors=[
            f"clients are not served at {vips}: on {holder}, the services listen only elsewhere ({places}). Let one "
            f"listen on that address, or on all. If clients need no port, set {VARIABLE} to []"
        ]
    )


def _format_endpoint(address: str, port: int) -> str:
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"
