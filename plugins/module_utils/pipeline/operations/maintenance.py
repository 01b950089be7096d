# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans a patch night: the order of the nodes, and the stages that each one goes through."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Literal, TypedDict

from ..errors import ValidationError, raise_errors, suggest
from ..plan import Row

#: The order in which a node is drained: first the addresses, so that no new client arrives.
DRAIN_ORDER = ("keepalived", "heartbeat", "pacemaker", "tomcat", "redis_cluster", "elasticsearch")
#: the variables of one host that name members: each a list of hosts, or the name of a group
MemberLists = Mapping[str, Sequence[str]]
#: the task files of the role maintain
StageName = Literal["verify", "mark", "drain", "work", "undrain", "unmark"]


class Members(TypedDict):
    """One cluster."""

    system: str
    #: without the absent ones
    hosts: list[str]


class Status(TypedDict):
    """What one system does on one host."""

    #: the number of its VIPs, masters or instances
    served: int
    is_drained: bool
    #: see ``System.list_disabled_units``
    disabled_units: list[str]


class Stage(Members):
    """A task file, and the hosts that run it. All hosts finish a stage before the next one begins."""

    name: StageName
    #: the node whose turn it is; empty before the first turn
    node: str
    #: for mark: the systems that this run drains on the node
    drained: list[str]
    #: what the operator has to know if the stage fails
    advice: str


def find_clusters(hostvars: Mapping[str, MemberLists], groups: Mapping[str, Sequence[str]]) -> list[Members]:
    """Return the clusters that these hosts are members of, as the defaults of the roles find them."""
    clusters: list[Members] = []
    for system in DRAIN_ORDER:
        for host, variables in hostvars.items():
            members = _list_members(system, variables, groups)
            absent = variables.get(f"{system}_absent_members", [])
            if system == "tomcat":
                group = variables.get("tomcat_balancer_group")
                balancers = groups.get(str(group), []) if group else _list_members("mod_jk", variables, groups)
                members += variables.get("tomcat_balancers", balancers)
                absent = [*absent, *variables.get("mod_jk_absent_members", [])]
            hosts = {*members} - {*absent, *variables.get(f"{system}_leaving", [])}
            if host not in hosts:
                continue
            # Several groups of Tomcats can share their balancers.
            for other in [other for other in clusters if other["system"] == system and hosts & {*other["hosts"]}]:
                hosts.update(other["hosts"])
                clusters.remove(other)
            clusters.append({"system": system, "hosts": sorted(hosts)})
    return clusters


def _list_members(role: str, variables: MemberLists, groups: Mapping[str, Sequence[str]]) -> list[str]:
    return list(variables.get(f"{role}_members", groups.get(str(variables.get(f"{role}_group", role)), [])))


def select_clusters(clusters: Sequence[Members], play_hosts: Sequence[str], node: str) -> list[Members]:
    """Return the clusters of ``node``, or all. Raises ValidationError if there is none, or one is incomplete."""
    hosts = sorted({host for cluster in clusters for host in cluster["hosts"]})
    if not hosts:
        raise ValidationError(
            f"no host is in one of the groups {', '.join(DRAIN_ORDER)}. If your group has another name, set "
            "SYSTEM_group, for example -e keepalived_group=web"
        )
    if node and node not in hosts:
        raise ValidationError(f"ha_node: no cluster has the node {suggest(node, hosts)}")
    selected = [cluster for cluster in clusters if not node or node in cluster["hosts"]]
    raise_errors(
        f"{host} is a member of a {cluster['system']} cluster, but --limit or target leaves it out. "
        "To work on one node only, use -e ha_node=NAME"
        for cluster in selected
        for host in cluster["hosts"]
        if host not in play_hosts
    )
    return selected


def check_none_absent(inventories: Sequence[MemberLists]) -> list[str]:
    """Return an error for each absent member. A drained node still votes, but one that reboots does not."""
    return [
        f"{name}: {host} is down. If another node reboots, the cluster may lose its quorum. Bring {host} back. "
        "If enough members are left, add -e ha_confirm=yes"
        for variables in inventories
        for name, hosts in variables.items()
        if name.endswith("_absent_members")
        for host in hosts
    ]


def list_first_checks(clusters: Sequence[Members]) -> list[Stage]:
    """Return the stages that verify each cluster before any node is touched."""
    advice = "Nothing was changed. Each cluster has to be healthy before a node is taken out."
    return [{**cluster, "name": "verify", "node": "", "drained": [], "advice": advice} for cluster in clusters]


def plan_maintenance(
    clusters: Sequence[Members],
    statuses: Mapping[str, Mapping[str, Status]],
    marks: Mapping[str, Sequence[str]],
    work: str,
) -> tuple[list[Row], list[Stage]]:
    """Return the printed plan and its stages, for the hosts in ``statuses`` (host -> system -> status).

    ``marks``: host -> the systems that an unfinished run has drained there. Any other drain is the operator's own,
    and stays. ``work`` describes what is done on a drained node.
    """
    served = {host: sum(status["served"] for status in by_system.values()) for host, by_system in statuses.items()}
    order = sorted(statuses, key=lambda host: (not marks[host], served[host]))
    steps: list[Row] = []
    stages: list[Stage] = []
    for number, node in enumerate(order):
        node_clusters = [cluster for cluster in clusters if node in cluster["hosts"]]
        kept = [name for name, status in statuses[node].items() if status["is_drained"] and name not in marks[node]]
        drained = [cluster["system"] for cluster in node_clusters if cluster["system"] not in kept]
        alone: list[Members] = [{"system": "", "hosts": [node]}]
        turn: dict[StageName, Sequence[Members]] = {
            "mark": alone,
            "drain": node_clusters,
            "work": alone,
            "verify": node_clusters,
            "undrain": [cluster for cluster in reversed(node_clusters) if cluster["system"] in drained],
            "unmark": alone,
        }
        advice = (
            f"{node} may still be drained. Done: {', '.join(order[:number]) or 'none'}. "
            f"Not touched: {', '.join(order[number + 1 :]) or 'none'}. Fix the cause, and run this again: "
            f"it begins with {node}. To work on one node only, add -e ha_node=NAME."
        )
        stages += [
            {**cluster, "name": name, "node": node, "drained": drained, "advice": advice}
            for name, members in turn.items()
            for cluster in members
        ]
        reason = "an earlier run has stopped here" if marks[node] else "it serves" if served[node] else "it is idle"
        reason += f"; you have drained {', '.join(kept)}, which stays so" if kept else ""
        action = f"drain {' and '.join(drained)}, {work}, verify, undrain" if drained else f"{work}, verify"
        steps.append(Row(node, action, reason, "at most a move" if served[node] else "nothing"))
    return steps, stages
