# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the addresses that instances announce. Clients and the other instances connect to these."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

from .parser import Config, FileError
from .topology.desired import BUS_OFFSET


def _list_ports(config: Config) -> Iterator[tuple[str, str, str]]:
    """Yield the directive that announces a port, the port on which the instance listens, and the announced one."""
    plain, tls, bus = (config.get(name, "0") for name in ("port", "tls-port", "cluster-port"))
    base = tls if config.get("tls-cluster") == "yes" else plain
    bus = str(int(base) + BUS_OFFSET) if bus == "0" and base.isdigit() else bus
    for kind, port in (("port", plain), ("tls-port", tls), ("bus-port", bus)):
        announced = config.get(f"cluster-announce-{kind}", "0")
        if config.get("cluster-enabled") == "yes" and port != "0":
            yield f"cluster-announce-{kind}", port, port if announced == "0" else announced


def check_announcements(config: Config, by_port: Mapping[int, Config]) -> Iterator[FileError]:
    """Yield an error for each announcement that cannot lead to this instance. ``by_port`` has all of its node."""
    for name, port, announced in _list_ports(config):
        others = [
            other_port
            for other_port, other in by_port.items()
            for other_name, *ports in _list_ports(other)
            if announced in ports and (other is not config or other_name != name)
        ]
        if announced != port and others:
            yield config.make_error(
                name, f"{name} {announced} leads to the instance {others[0]}, or to its bus. Remove it, or write {port}"
            )
    if config.get("cluster-preferred-endpoint-type") == "hostname" and not config.get("cluster-announce-hostname"):
        message = "clients would be sent to the host '?'. Set cluster-announce-hostname"
        yield config.make_error("cluster-preferred-endpoint-type", message)


def find_unchecked_announcements(config: Config) -> Iterator[FileError]:
    """Yield a warning for each announcement that depends on the network or on DNS."""
    for name, port, announced in _list_ports(config):
        if announced != port:
            message = f"not checked: {name} works only if the network forwards port {announced} to port {port}"
            yield config.make_error(name, message)
    if config.get("cluster-preferred-endpoint-type") == "hostname":
        message = "not checked: clients must resolve cluster-announce-hostname to the address of this node"
        yield config.make_error("cluster-announce-hostname", message)
