# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds out which host a member means by a name or an address."""

from __future__ import annotations

import functools
import ipaddress
from collections.abc import Mapping, Sequence
from typing import Any

from .facts import Machine, Member


@functools.cache
def is_loopback(address: str) -> bool:
    """Return whether only the host itself can be reached at an address."""
    return ipaddress.ip_address(address).is_loopback


def index_hosts(machines: Mapping[str, Machine]) -> dict[str, str]:
    """Return each name and address -> its host."""
    hosts = {host.lower(): host for host in machines}
    for host, machine in machines.items():
        name = machine["hostname"].lower()
        addresses = [entry["address"] for entries in machine["interfaces"].values() for entry in entries]
        reachable = [address for address in addresses if not is_loopback(address)]
        hosts.update(dict.fromkeys([name, name.partition(".")[0], *reachable], host))
    return hosts


def find_peer_hosts(
    members: Sequence[Member[Any, Any]], machines: Mapping[str, Machine], hosts_by_name: Mapping[str, str]
) -> dict[str, str]:
    """Return ``Facts.peer_hosts`` for the members of one cluster. ``hosts_by_name`` comes from ``index_hosts``."""
    peer_hosts: dict[str, str] = {}
    aliases = {alias: member.host for member in members for alias in member.aliases}
    for member in members:
        for peer in member.peers:
            addresses = machines[member.host]["addresses"].get(peer, [])
            hosts = [hosts_by_name[word] for word in (peer.lower(), *addresses) if word in hosts_by_name]
            if any(map(is_loopback, addresses)):
                hosts.append(member.host)
            peer_hosts[peer] = aliases.get(peer) or peer_hosts.get(peer) or next(iter(hosts), "")
    return peer_hosts


def limit_keys(keys: Sequence[str], user: str, *, is_proven: bool) -> list[str]:
    """Return ``Member.keys`` for ids that any user can claim. ``is_proven``: root or a system unit runs the member.

    Without that, they connect it only with members of the same user.
    """
    user_keys = [f"{key} of {user}" for key in keys]
    return [*keys, *user_keys] if is_proven else user_keys
