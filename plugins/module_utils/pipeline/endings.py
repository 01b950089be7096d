# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The gates for what a run takes away: a service from its clients, or a host from another cluster."""

from __future__ import annotations

from collections.abc import Iterable

from ..catalogue.finding import Finding
from ..catalogue.rule import Gate
from .types import OtherCluster

SERVICE_ENDS = Gate(
    "service-ends", "A VIP or service that serves now would be on no node", "Its clients are no longer served"
)
MEMBER_OF_OTHER_CLUSTER = Gate(
    "member-of-other-cluster",
    "The nodes know a member that the inventory has in another cluster",
    "The nodes forget that host, and it is not touched. If it still runs their configuration, both sides serve",
)
SHUTS_OUT_CLIENTS = Gate(
    "shuts-out-clients",
    "Clients would lose their address, port, login or rights",
    "Clients that stay as they are get no answer, or are refused",
    is_for_availability=True,
)
GATES = (SERVICE_ENDS, SHUTS_OUT_CLIENTS, MEMBER_OF_OTHER_CLUSTER)


def refuse_endings(source: str, names: Iterable[str]) -> list[Finding]:
    """Return a finding for each address or service that ends. ``source`` is where the user would declare it."""
    remedy = f"To keep it, check {source}. Ansible does not merge lists: one from another file or role replaces yours"
    return [
        SERVICE_ENDS.refuse("", f"{name} ends: it serves now, and would be on no node", remedy, subject=name)
        for name in dict.fromkeys(names)
    ]


def refuse_other_member(host: str, other: OtherCluster) -> Finding:
    """Return the finding for a host that running members know, and that the inventory has in another cluster."""
    text = f"nodes of {other.own_name} run with {host} as a member, but the inventory has {host} in {other.name}"
    remedy = (
        "Keep each host in one cluster. To move a host, leave it out of both groups, run the playbook for its old "
        f"cluster, and then add it to the new one. Accept this only if {host} no longer runs with these nodes: "
        "it is not stopped"
    )
    return MEMBER_OF_OTHER_CLUSTER.refuse("", text, remedy, subject=host)
