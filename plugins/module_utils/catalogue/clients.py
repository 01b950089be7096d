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

from ..host import mysql
from ..host.client import MYSQL, SERVER_ERROR, Answer, Endpoint
from ..host.listeners import WEB_PORTS, Listener, Offer, is_listening_at, list_sockets_at_vips, list_web_sockets
from .finding import Finding, Level, NotChecked, Outcome

VARIABLE = "ha_client_ports"
_WEB_SERVERS = frozenset(("apache2", "httpd", "lighttpd", "caddy", "varnishd"))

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


@dataclass(frozen=True)
class _Failure:
    """Why clients are not served at an endpoint."""

    text: str
    remedy: str
    is_server_error: bool = False


def build_endpoint(address: str, port: int, owners: Sequence[str] = ()) -> Endpoint:
    """Return what to ask at a port. ``owners`` are the programs that have it."""
    scheme = WEB_PORTS.get(port, "" if _WEB_SERVERS.isdisjoint(owners) else "http")
    endpoint = Endpoint(address=address, port=port)
    if port == mysql.PORT or not (mysql.PROGRAMS.isdisjoint(owners) or port in mysql.OTHER_PORTS):
        return {**endpoint, "url": MYSQL}
    return {**endpoint, "url": f"{scheme}:///"} if scheme else endpoint


def find_page(offer: Offer, endpoint: Endpoint) -> str:
    """Return the URL that the user has named for a port, or ''. ``ha_client_ports`` goes before a health check.

    A check at another port is not asked: that port may be closed to clients.
    """
    if urlsplit(endpoint.get("url", "")).netloc:
        return endpoint["url"]
    for page in offer.get("pages", ()):
        url = urlsplit(page)
        if (url.port or (443 if url.scheme == "https" else 80)) == endpoint["port"]:
            return page
    return ""


def is_mysql(offer: Offer, endpoint: Endpoint) -> bool:
    """Return whether MariaDB or MySQL answers at a port: by its number, its program, or ``ha_client_ports``."""
    sockets = [*offer["other_listeners"], *(entry for entries in offer["listeners"].values() for entry in entries)]
    owners = [owner for entry in sockets if entry["port"] == endpoint["port"] for owner in entry["owners"]]
    return endpoint.get("url", build_endpoint("", endpoint["port"], owners).get("url")) == MYSQL


def _add_page(offer: Offer, endpoint: Endpoint) -> Endpoint:
    page = MYSQL if is_mysql(offer, endpoint) else find_page(offer, endpoint)
    return {**endpoint, "url": page} if page else endpoint


def list_endpoints(host: str, offers: Offers, declared: Declared) -> list[Endpoint]:
    """Return the endpoints that a node has to test as a client."""
    services = [service for holder in offers for service in _list_services(holder, offers[holder], declared)]
    asked = [service for service in services if host in (service.holder, _choose_client(service.holder, offers))]
    return [endpoint for service in asked for endpoint in service.endpoints]


def find_service(offers: Offers, endpoint: Endpoint) -> str:
    """Return the name of the unit or resource that listens at an endpoint, or ''."""
    names = (
        name
        for held in offers.values()
        for offer in held
        if endpoint["address"] in offer["addresses"]
        for name, listeners in offer["listeners"].items()
        if any(listener["port"] == endpoint["port"] for listener in listeners)
    )
    return next(names, "")


def check_clients(offers: Offers, declared: Declared, answers: Mapping[str, Sequence[Answer]]) -> Iterator[Outcome]:
    """Yield a finding for each service that does not serve. ``answers``: node -> what it got."""
    for holder, held in offers.items():
        client = _choose_client(holder, offers)
        for service in _list_services(holder, held, declared):
            results = [_find_client_error(endpoint, service, client, answers) for endpoint in service.endpoints]
            failures = [failure for failure in results if failure]
            # A firewall may close a port on purpose. It never answers with an error page.
            is_down = len(failures) == len(results) or any(failure.is_server_error for failure in failures)
            summary = f"clients are not served by {service.name}" if is_down else f"{service.name} serves only in part"
            for failure in failures:
                level: Level = "high" if is_down else "medium"
                yield Finding("", f"{summary}: {failure.text}", "", service.name, level=level, remedy=failure.remedy)
        if declared is None:
            for offer in held:
                yield from _check_sockets(holder, offer)
    vips = {address for held in offers.values() for offer in held for address in offer["addresses"]}
    not_held = [entry for entry in declared or () if entry["address"] not in ("", *vips)]
    for entry in not_held:
        reason = (
            f"no node of this cluster holds the address of {format_endpoint(entry['address'], entry['port'])}. "
            f"If it is mistyped, correct {VARIABLE}"
        )
        # One variable may serve several clusters. But at least one entry has to be for this one.
        yield NotChecked(reason, hides_service=len(not_held) == len(declared or ()))


def are_all_served(offers: Offers, answers: Mapping[str, Sequence[Answer]]) -> bool:
    """Return whether each service at a VIP was asked, and has answered. Then none is still waiting for its VIP."""
    given = [answer for entries in answers.values() for answer in entries]
    asked = {answer["address"] for answer in given}
    services = [offer for held in offers.values() for offer in held if offer["has_services"]]
    is_each_asked = all(asked.intersection(offer["addresses"]) for offer in services)
    return bool(given) and is_each_asked and not any(answer["error"] for answer in given)


def _choose_client(holder: str, offers: Offers) -> str:
    return next((host for host in offers if host != holder), holder)


def _list_services(holder: str, offers: Sequence[Offer], declared: Declared) -> Iterator[_Service]:
    for offer in offers:
        # A link-local address cannot be asked without its interface.
        addresses = [address for address in offer["addresses"] if not ipaddress.ip_address(address).is_link_local]
        for entry in declared or ():
            for address in addresses:
                if entry["address"] in ("", address):
                    yield _Service(offer["name"], holder, [_add_page(offer, {**entry, "address": address})])
        if declared is None:
            for name, listeners in _choose_listeners(offer).items():
                endpoints = {
                    (address, listener["port"]): build_endpoint(address, listener["port"], listener["owners"])
                    for address in addresses
                    for listener in listeners
                    if listener["protocol"] == "tcp" and is_listening_at(listener, address)
                }
                if endpoints:
                    yield _Service(name, holder, [_add_page(offer, endpoints[key]) for key in sorted(endpoints)])


def _choose_listeners(offer: Offer) -> Mapping[str, Sequence[Listener]]:
    web_sockets = list_web_sockets(offer)
    return {offer["name"]: web_sockets} if web_sockets else offer["listeners"]


def _find_client_error(
    endpoint: Endpoint, service: _Service, client: str, answers: Mapping[str, Sequence[Answer]]
) -> Optional[_Failure]:
    """Return why clients are not served at an endpoint, or None."""

    def find_answer(host: str) -> Optional[Answer]:
        keys = "address", "port", "url"
        given = answers.get(host, ())
        return next((answer for answer in given if all(answer.get(key) == endpoint.get(key) for key in keys)), None)

    holder = service.holder
    place = format_endpoint(endpoint["address"], endpoint["port"])
    inside = find_answer(holder)
    outside = find_answer(client)
    if inside is None or outside is None:
        silent = client if outside is None else holder
        return _Failure(f"{silent} has not asked {place}", f"Set {VARIABLE} for all nodes alike")
    if outside["error"].startswith(SERVER_ERROR) and not (outside["is_local"] and client != holder):
        remedy = (
            f"Look at the service on {holder}, and at its backends. If clients use another host name or path, put "
            f"that URL into {VARIABLE}"
        )
        return _Failure(f"{place}: {outside['error']}", remedy, is_server_error=True)
    if inside["error"] and (outside["error"] or outside["is_local"]):
        is_server_error = inside["error"].startswith(SERVER_ERROR)
        return _Failure(f"{place}: {inside['error']}", f"Look at the service on {holder}", is_server_error)
    # With direct routing every node has the VIP on lo, and reaches only itself.
    if outside["error"] and not outside["is_local"]:
        return _Failure(
            f"{place} answers on {holder} itself, but {client} gets: {outside['error']}",
            f"Check the firewall of {holder}, and the cables of both. If other nodes must not reach this port, leave "
            f"it out of {VARIABLE}",
        )
    return None


def _check_sockets(holder: str, offer: Offer) -> Iterator[Outcome]:
    """Yield the outcome for the case that no port of the services can be asked."""
    if not offer["addresses"] or not offer["has_services"]:
        return
    vips = ", ".join(offer["addresses"])
    sockets = [(name, listener) for name, listeners in offer["listeners"].items() for listener in listeners]
    if any(_list_services(holder, [offer], None)):
        if ports := ", ".join(dict.fromkeys(str(entry["port"]) for entry in list_web_sockets(offer))):
            yield NotChecked(
                f"the port of the service at {vips} is not known, so the web server on port {ports} was asked. Put "
                f"the port that clients use into {VARIABLE}"
            )
    elif at_vips := list_sockets_at_vips(offer) or offer["other_listeners"]:
        ports = ", ".join(dict.fromkeys(f"{entry['port']}/{entry['protocol']}" for entry in at_vips))
        reason = (
            f"whether the service at {vips} answers clients. Open ports: {ports}. Put a TCP port that shows it into "
            f"{VARIABLE}. To do without this check, set it to []"
        )
        yield NotChecked(reason, hides_service=True)
    elif not sockets:
        reason = (
            f"{vips} has a service or a check, but on {holder} no port for clients was found at that address. If one "
            f"should be open, see where the service listens (ss -ltnp). Otherwise name the ports in {VARIABLE}, "
            "or set it to []"
        )
        yield NotChecked(reason, hides_service=True)
    else:
        places = ", ".join(f"{name} on {format_endpoint(entry['address'], entry['port'])}" for name, entry in sockets)
        yield Finding(
            holder,
            f"clients are not served at {vips}: the services listen only elsewhere ({places})",
            subject=offer["name"],
            remedy=f"Let one listen on that address, or on all. If clients need no port, set {VARIABLE} to []",
        )


def format_endpoint(address: str, port: int) -> str:
    """Return an address with its port, for messages."""
    return f"[{address}]:{port}" if ":" in address else f"{address}:{port}"
