# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Groups members into clusters by what they say, in time that grows linearly with their number."""

from __future__ import annotations

import functools
import ipaddress
import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from .rule import FoundCluster
from .types import DetailsT, Machine, Member

#: The name becomes that of a directory.
_MAX_NAME_LENGTH = 100


def find_clusters(
    system: str, members: Sequence[Member[DetailsT]], machines: Mapping[str, Machine], *, has_silent_hosts: bool = False
) -> list[FoundCluster[DetailsT]]:
    """Return the clusters of one system, in the order of their first members."""
    hosts_by_name = _index_hosts(machines)
    clusters = []
    names = Counter[str]()
    for group in _group_by_keys(members):
        title = next((member.cluster_name for member in group if member.cluster_name), group[0].host)
        name = re.sub(r"[^A-Za-z0-9_]+", "-", f"{system}-{title}")[:_MAX_NAME_LENGTH]
        names[name] += 1
        peer_hosts: dict[str, str] = {}
        aliases = {alias: member.host for member in group for alias in member.aliases}
        for member in group:
            for peer in member.peers:
                addresses = machines[member.host]["addresses"].get(peer, [])
                hosts = [hosts_by_name[word] for word in (peer.lower(), *addresses) if word in hosts_by_name]
                hosts += [member.host] * any(map(is_loopback, addresses))
                peer_hosts[peer] = aliases.get(peer) or peer_hosts.get(peer) or next(iter(hosts), "")
        name += f"-{names[name]}" if names[name] > 1 else ""
        clusters.append(FoundCluster(system, name, group, machines, peer_hosts, members, has_silent_hosts))
    return clusters


def limit_keys(keys: Sequence[str], user: str, *, is_proven: bool) -> list[str]:
    """Return ``Member.keys`` for ids that any user can claim. ``is_proven``: root or a system unit runs the member.

    Without that, they connect it only with members of the same user.
    """
    return [*(keys if is_proven else ()), *(f"{key} of {user}" for key in keys)]


@functools.cache
def is_loopback(address: str) -> bool:
    """Return whether only the host itself can be reached at an address."""
    return ipaddress.ip_address(address).is_loopback


def _index_hosts(machines: Mapping[str, Machine]) -> dict[str, str]:
    """Return each name and address -> its host."""
    hosts = {host.lower(): host for host in machines}
    for host, machine in machines.items():
        name = machine["hostname"].lower()
        addresses = [entry["address"] for entries in machine["interfaces"].values() for entry in entries]
        hosts.update(
            dict.fromkeys([name, name.partition(".")[0], *(own for own in addresses if not is_loopback(own))], host)
        )
    return hosts


def _group_by_keys(members: Sequence[Member[DetailsT]]) -> Iterator[list[Member[DetailsT]]]:
    numbers_by_key: dict[str, list[int]] = {}
    for number, member in enumerate(members):
        for key in member.keys:
            numbers_by_key.setdefault(key, []).append(number)
    seen: set[int] = set()
    for first in range(len(members)):
        group = []
        pending = [first]
        while pending:
            if (number := pending.pop()) not in seen:
                seen.add(number)
                group.append(number)
                pending += [other for key in members[number].keys for other in numbers_by_key.pop(key, ())]
        if group:
            yield [members[number] for number in sorted(group)]
