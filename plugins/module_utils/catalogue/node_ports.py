# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""For systems in which each node serves at its own addresses: another node asks its ports as a client would.

A node's own request passes no firewall and no cable, so it does not show that clients are served.
"""

from __future__ import annotations

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from ..host.client import Answer, Endpoint
from .clients import VARIABLE, Declared
from .finding import Finding, NotChecked, Outcome

#: running node -> where it waits for clients, without loopback
Ports = Mapping[str, Sequence[Endpoint]]


def read_preceding_ports(host: str, hosts: Iterable[str], read_ports: Callable[[str], Ports]) -> Ports:
    """Return as much of the sorted ports of all hosts as ``list_endpoints`` needs for one of them.

    That ends with the second serving node before it. If each node read all, the work would grow with their square.
    """
    ports = dict(read_ports(host))
    for other in sorted(set(hosts) - {host}, key=lambda name: (name < host, name), reverse=True):
        ports.update(read_ports(other))
        if sum(bool(endpoints) for name, endpoints in ports.items() if name != host) > 1:
            break
    return {name: ports[name] for name in sorted(ports)}


def list_endpoints(host: str, ports: Ports, declared: Declared) -> list[Endpoint]:
    """Return the endpoints that a node has to test as a client."""
    servers = [server for server in ports if _choose_client(server, ports) == host]
    return [endpoint for server in servers for endpoint in _select_declared(ports[server], declared)]


def check_ports(ports: Ports, declared: Declared, answers: Mapping[str, Sequence[Answer]]) -> Iterator[Outcome]:
    """Yield a finding for each port that does not answer at an address. ``answers``: node -> what it got."""
    for server, endpoints in ports.items():
        client = _choose_client(server, ports)
        if not client:
            continue
        selected = _select_declared(endpoints, declared)
        if declared and endpoints and not selected:
            yield NotChecked(f"whether other nodes reach it: {VARIABLE} has none of its ports", server)
        for port in sorted({endpoint["port"] for endpoint in selected}):
            addresses = [endpoint["address"] for endpoint in selected if endpoint["port"] == port]
            results = _list_results(addresses, port, answers.get(client, ()))
            failures = ", ".join(f"{address} ({error})" for address, error in results.items() if error)
            text = f"{client} does not reach port {port} of {server} at {failures}"
            if failures and all(results.values()):
                remedy = (
                    f"Check the firewall and the cable of {server}. If other nodes must not reach this port, set "
                    f"{VARIABLE} to the other ports, or to []"
                )
                yield Finding("", f"clients are not served: {text}", subject=f"{server}:{port}", remedy=remedy)
            elif failures:
                remedy = f"If no client uses that address, name the others in {VARIABLE}"
                yield Finding("", text, subject=f"{server}:{port}", level="medium", remedy=remedy)


def _list_results(addresses: Sequence[str], port: int, answers: Sequence[Answer]) -> dict[str, str]:
    """Return address -> error or ''. An address that the client has too, such as that of a bridge, shows nothing."""
    by_address = {answer["address"]: answer for answer in answers if answer["port"] == port}
    return {
        address: by_address[address]["error"] if address in by_address else "not asked"
        for address in addresses
        if address not in by_address or not by_address[address]["is_local"]
    }


def _choose_client(server: str, ports: Ports) -> str:
    """Return the next node that serves too, because it is in the same networks. Or else any other node, or ''."""
    hosts = list(ports)
    position = hosts.index(server)
    others = [*hosts[position + 1 :], *hosts[:position]]
    return next((host for host in others if ports[host]), next(iter(others), ""))


def _select_declared(endpoints: Sequence[Endpoint], declared: Declared) -> list[Endpoint]:
    return [
        endpoint
        for endpoint in endpoints
        if declared is None
        or any(
            entry["port"] == endpoint["port"] and entry["address"] in ("", endpoint["address"]) for entry in declared
        )
    ]
