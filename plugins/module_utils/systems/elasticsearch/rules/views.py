# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the rules need of the nodes' views of their cluster."""

from __future__ import annotations

from collections.abc import Iterable

from ..types import ElasticsearchFacts, NodeState


def list_joined(facts: ElasticsearchFacts) -> list[NodeState]:
    """Return the nodes that have a master."""
    return [state for state in facts.runtimes.values() if state["master"]]


def list_best_view(facts: ElasticsearchFacts) -> list[NodeState]:
    """Return one node of the largest cluster; if possible, its master. Nothing if no node has a master."""
    joined = list_joined(facts)
    return sorted(joined, key=lambda state: (-len(state["members"]), state["name"] != state["master"]))[:1]


def list_hosts(facts: ElasticsearchFacts, names: Iterable[str]) -> list[str]:
    """Return the hosts of the nodes with these names."""
    wanted = set(names)
    return [member.host for member in facts.members if member.runtime and member.runtime["name"] in wanted]


def is_down_on_purpose(facts: ElasticsearchFacts) -> bool:
    """Return whether a member is absent, or was stopped by hand. Then replicas and votes may be missing."""
    return bool(facts.absent) or any(member.manual_stop for member in facts.members)
