# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out whether keepalived drops the packets for a VIP, as it does with vrrp_strict or no_accept."""

from __future__ import annotations

import socket
from collections.abc import Sequence
from typing import Optional

from ....host.listeners import NODE_PORTS, Listener, is_listening_at, read_listeners
from ....host.process import Run
from ..types import DropRule, State

#: NTP, BGP, NRPE and Zabbix's agent. A router has them too, and its VIP needs no answer.
_ROUTER_PORTS = (123, 179, 5666, 10050)
#: They only reserve a port. Its packets are forwarded to a container, and do not pass the rule.
_FORWARDERS = ("docker-proxy", "conmon")
_TIMEOUT_S = 0.5


def add_drop_rules(run: Run, state: State) -> None:
    """Fill ``drop_rules``."""
    instances = {name: instance for name, instance in state["instances"].items() if instance["drops_packets"]}
    sockets = read_listeners(run) if instances else []
    servers = [service["server"] for service in state["virtual_services"]]
    for name, instance in instances.items():
        addresses = [address for address in instance["addresses"] if "fe80:" not in address]
        offers = [offer for offer in (*state["offers"], *state["standby_offers"]) if offer["name"] == name]
        checked = {service for offer in offers for service in offer["listeners"]}
        services = [
            f"{''.join(entry['owners'][:1]) or 'a program'} ({entry['protocol']}/{entry['port']})"
            for entry in sockets
            if _is_service(entry, addresses, is_checked=not checked.isdisjoint(entry["owners"]))
        ]
        services += [f"the virtual server {server['name']}" for server in servers if server["address"] in addresses]
        is_in_force = is_dropped(addresses[0]) if addresses and name in state["held_here"] else None
        state["drop_rules"][name] = DropRule(services=list(dict.fromkeys(services)), is_in_force=is_in_force)


def _is_service(listener: Listener, addresses: Sequence[str], *, is_checked: bool) -> bool:
    """Clients of DHCP and DNS also have UDP sockets at all addresses. Of the servers, only DNS is known by its port."""
    if not any(is_listening_at(listener, address) for address in addresses):
        return False
    if listener["port"] in (*NODE_PORTS, *_ROUTER_PORTS) or set(_FORWARDERS) & set(listener["owners"]):
        return False
    return listener["protocol"] == "tcp" or is_checked or listener["address"] in addresses or listener["port"] == 53


def is_dropped(address: str) -> Optional[bool]:
    """Return whether a datagram from this node to its own address is lost; None if that cannot be tried.

    This works alike with nftables, iptables and ipset, needs none of their programs, and disturbs no service.
    """
    try:
        with socket.socket(socket.AF_INET6 if ":" in address else socket.AF_INET, socket.SOCK_DGRAM) as probe:
            probe.settimeout(_TIMEOUT_S)
            probe.bind((address, 0))
            probe.sendto(b"steadfast.ha", probe.getsockname())
            probe.recv(1)
    except (PermissionError, socket.timeout):  # by the output chain, or by the input chain
        return True
    except OSError:
        return None
    return False
