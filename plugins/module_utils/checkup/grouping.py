# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Groups members into clusters by what they say, in time that grows linearly with their number."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Mapping, Sequence

from ..catalogue.facts import NODE_PARTS, Facts, FilesT, Machine, Member, RuntimeT
from ..catalogue.peers import find_peer_hosts, index_hosts

#: The name becomes that of a directory.
_MAX_NAME_LENGTH = 100


def find_clusters(
    system: str,
    members: Sequence[Member[FilesT, RuntimeT]],
    machines: Mapping[str, Machine],
    *,
    has_silent_hosts: bool = False,
) -> list[Facts[FilesT, RuntimeT]]:
    """Return the clusters of one system, in the order of their first members."""
    hosts_by_name = index_hosts(machines)
    clusters = []
    names: set[str] = set()
    counts = Counter[str]()
    for group in _group_by_keys(members):
        title = next((member.cluster_name for member in group if member.cluster_name), group[0].host)
        base = re.sub(r"[^A-Za-z0-9_]+", "-", f"{system}-{title}")[:_MAX_NAME_LENGTH]
        name = base
        # A user can give a cluster the name that another one gets with its number.
        while name in names:
            counts[base] += 1
            name = f"{base}-{counts[base] + 1}"
        names.add(name)
        facts = Facts(
            system,
            NODE_PARTS,
            group,
            machines,
            find_peer_hosts(group, machines, hosts_by_name),
            name=name,
            all_members=members,
            has_silent_hosts=has_silent_hosts,
        )
        clusters.append(facts)
    return clusters


def _group_by_keys(members: Sequence[Member[FilesT, RuntimeT]]) -> Iterator[list[Member[FilesT, RuntimeT]]]:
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
