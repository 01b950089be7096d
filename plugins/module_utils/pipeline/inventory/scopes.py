# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Sorts the hosts that run a role into their clusters. A play can have several, parts of one, and other hosts."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping, Sequence
from typing import TypedDict


class Membership(TypedDict):
    """What the variables of one host say about its cluster of one system."""

    group: str
    #: ``SYSTEM_members``. The host need not be one of them.
    members: list[str]
    #: All hosts that are planned with it: for Tomcat also the balancers. Empty if the host is not a member.
    partners: list[str]
    absent: list[str]
    #: Clusters whose units have different names can share a host.
    service_name: str


class Scope(TypedDict):
    """The hosts that go through the pipeline together."""

    #: for messages: the inventory group
    name: str
    hosts: list[str]
    #: the members that do not run the role now, and are not declared as absent
    others: list[str]
    #: why the role cannot work with these hosts
    errors: list[str]


def find_scopes(system: str, running: Mapping[str, Membership], outside: Iterable[Membership]) -> list[Scope]:
    """Return the clusters of the hosts in ``running``, in their order. ``outside`` is what other hosts say."""
    claims = {frozenset(entry["members"]): entry for entry in (*outside, *running.values()) if entry["partners"]}
    scopes = []
    for partners in _merge_overlapping(entry["partners"] for entry in running.values() if entry["partners"]):
        hosts = [host for host in running if host in partners]
        entries = [running[host] for host in hosts if running[host]["partners"]]
        absent = {host for entry in entries for host in entry["absent"]}
        scopes.append(
            Scope(
                name=", ".join(dict.fromkeys(entry["group"] for entry in entries)),
                hosts=hosts,
                others=sorted(partners - absent - set(hosts)),
                errors=_check_overlaps(system, entries, claims.values()),
            )
        )
    order = list(running)
    return sorted(scopes, key=lambda scope: order.index(scope["hosts"][0]))


def _merge_overlapping(lists: Iterable[Sequence[str]]) -> list[set[str]]:
    """Several groups of Tomcats can share their balancers. They have one plan."""
    merged: list[set[str]] = []
    for hosts in dict.fromkeys(map(frozenset, lists)):
        touching = [other for other in merged if other & hosts]
        merged = [other for other in merged if not other & hosts]
        merged.append(set(hosts).union(*touching))
    return merged


def _check_overlaps(system: str, entries: Sequence[Membership], claims: Collection[Membership]) -> list[str]:
    errors = {check_overlap(system, entry, claim) for entry in entries for claim in claims}
    return sorted(errors - {""})


def check_overlap(system: str, first: Membership, second: Membership) -> str:
    """Return an error if two different clusters need the same daemon of a host. Otherwise ''."""
    shared = sorted(set(first["members"]) & set(second["members"]))
    if not shared or set(first["members"]) == set(second["members"]) or first["service_name"] != second["service_name"]:
        return ""
    names = sorted(f"'{entry['group']}' ({', '.join(sorted(entry['members']))})" for entry in (first, second))
    return (
        f"{', '.join(shared)}: a member of two {system} clusters, {' and '.join(names)}. Each would replace the "
        f"configuration of the other. Keep each host in one cluster, and give all its members the same {system}_group"
    )
