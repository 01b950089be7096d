# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the nodes that the files describe: their roles, their addresses, and how they find each other."""

from __future__ import annotations

import re
from collections import Counter
from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding, NotChecked, Outcome
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Rule
from ..config.addresses import ANY_ADDRESS, format_transport, is_data_node, is_master_eligible, list_seeds
from ..config.files import get_settings, locate
from ..config.schema import to_list
from ..config.settings import SEED_HOSTS, TRANSPORT_HOSTS, get_first_setting, get_roles, get_transport_port
from ..types import ClusterNode, ElasticsearchFacts, ElasticsearchMember, ElasticsearchRule, Files

_SET_ZONE = ValueAdvice("Set elasticsearch_zone on all of them", "elasticsearch_zone")
_SAME_HOST = "cluster.routing.allocation.same_shard.host"
_BIND_HOSTS = ("transport.bind_host", "transport.host", "network.bind_host", "network.host")
_ADD_MACHINE = "Add a data node on another machine"


def list_configured(facts: ElasticsearchFacts) -> list[tuple[ElasticsearchMember, Files]]:
    """Return each member whose files are known, with them."""
    return [(member, member.files) for member in facts.members if member.files]


def describe_node(host: str, files: Files) -> ClusterNode:
    """Return a node as its files describe it. Its transport address is '' if that is not known."""
    settings = files["settings"]
    return {
        "host": host,
        "name": str(settings.get("node.name", "")),
        "roles": get_roles(settings),
        "transport": format_transport(files["address"], get_transport_port(settings)) if files["address"] else "",
        "zone": str(settings.get("node.attr.zone", "")),
    }


def _list_absent(facts: ElasticsearchFacts) -> list[ClusterNode]:
    return next((files["absent"] for files in facts.files.values()), [])


def list_nodes(facts: ElasticsearchFacts) -> list[ClusterNode]:
    """Return the nodes whose files are known, and in a plan also the absent ones."""
    return [*(describe_node(label, files) for label, files in facts.files.items()), *_list_absent(facts)]


def has_all_nodes(facts: ElasticsearchFacts) -> bool:
    """Return whether ``list_nodes`` is the whole cluster."""
    sizes = [len(state["members"]) for state in facts.runtimes.values()]
    return not facts.has_silent_hosts and len(list_nodes(facts)) >= max(
        [len(facts.members) + len(facts.absent), *sizes]
    )


def _check_unique(facts: ElasticsearchFacts) -> Iterator[Finding]:
    nodes = list_nodes(facts)
    for member, files in list_configured(facts):
        node = describe_node(member.label, files)
        for other in nodes:
            if other["host"] == node["host"]:
                continue
            hosts = " and ".join(sorted((node["host"], other["host"])))
            if node["name"] == other["name"] and node["name"] and "${" not in node["name"]:
                text = f"{hosts} both have {node['name']} as node.name"
                yield Finding(member.host, text, locate(files, "node.name"), "node.name", remedy="Rename one")
            if node["transport"] == other["transport"] and node["transport"]:
                text = f"{hosts} both have {node['transport']} as their transport address"
                yield Finding(member.host, text, locate(files, *TRANSPORT_HOSTS), "transport")


_MEMBERS_COLLIDE: ElasticsearchRule = Rule(
    "members-collide",
    "medium",
    "upkeep",
    needs=["files"],
    check=_check_unique,
    title="Two nodes have the same name or transport address",
    consequence="They cannot be told apart, so a drain or an election hits the wrong one",
    remedy="Give each node an address that the others can reach",
    source="Elasticsearch manual: Node name setting",
    refusal="always",
)


def _list_transports(facts: ElasticsearchFacts, member: ElasticsearchMember, files: Files) -> set[str]:
    """Return each ADDRESS:PORT at which a node can be reached."""
    hosts = [host.strip("[]") for host in to_list(get_first_setting(files["settings"], _BIND_HOSTS))]
    if not files["address"] or any(host in ANY_ADDRESS or not _is_address(host) for host in hosts):
        interfaces = facts.machines[member.host]["interfaces"]
        hosts += [entry["address"] for entries in interfaces.values() for entry in entries]
    return {format_transport(host, get_transport_port(files["settings"])) for host in (files["address"], *hosts)}


def _is_address(text: str) -> bool:
    return bool(re.fullmatch(r"[0-9.]+|.*:.*:.*", text))


def _check_seeds(facts: ElasticsearchFacts) -> Iterator[Outcome]:
    transports = {member.label: _list_transports(facts, member, files) for member, files in list_configured(facts)}
    transports.update({node["host"]: {node["transport"]} for node in _list_absent(facts)})
    eligible = [node for node in list_nodes(facts) if is_master_eligible(node)]
    for member, files in list_configured(facts):
        settings = files["settings"]
        resolved = facts.machines[member.host]["addresses"]
        seeds = {(name, port): resolved.get(name) or [name] for name, port in list_seeds(settings)}
        # Each host has 127.0.0.1.
        targets = {format_transport(address, port) for (_name, port), found in seeds.items() for address in found}
        targets -= transports[member.label]
        is_known = all(_is_address(address) or address == "localhost" for found in seeds.values() for address in found)
        is_elsewhere = any(
            "provider" in name or (name in SEED_HOSTS and "${" in str(value)) for name, value in settings.items()
        )
        place = locate(files, *SEED_HOSTS)
        for node in eligible:
            if node["host"] == member.label or not targets.isdisjoint(transports[node["host"]]):
                continue
            name = node["transport"] or node["host"]
            if is_known and not is_elsewhere:
                text = f"the seed hosts lack the master-eligible node {name}"
                yield Finding(member.host, text, place, node["host"], member.instance)
            else:
                yield NotChecked(f"{place}: the seed hosts cannot be resolved, and may not lead to {name}", member.host)


_SEED_HOSTS_INCOMPLETE: ElasticsearchRule = Rule(
    "seed-hosts-incomplete",
    "medium",
    "upkeep",
    needs=["files", "machine"],
    check=_check_seeds,
    title="The seed hosts lack a master-eligible node",
    consequence="After a restart, the node may not find the cluster while another one is down",
    remedy="List all master-eligible nodes in discovery.seed_hosts",
    source="Elasticsearch manual: Discovery",
    refusal="new",
)


def _check_master_count(facts: ElasticsearchFacts) -> Iterator[Finding]:
    count = sum(map(is_master_eligible, list_nodes(facts)))
    if not has_all_nodes(facts):
        return
    if count in (1, 2):
        text = "there is one master-eligible node" if count == 1 else "there are 2 master-eligible nodes"
        yield Finding("", f"{text}, so the loss of one stops the cluster")
    elif count > 2 and count % 2 == 0:
        text = f"{count} master-eligible nodes tolerate no more failures than {count - 1}"
        yield Finding("", text, level="advice", remedy="Use an odd number")


_MASTER_COUNT: ElasticsearchRule = Rule(
    "master-count",
    "medium",
    "failover",
    needs=["files"],
    check=_check_master_count,
    title="The number of master-eligible nodes is too low, or even",
    consequence="The cluster survives fewer losses than it seems",
    remedy="Run three; one may be voting_only",
    source="Elasticsearch manual: Resilience in small clusters",
)


def _check_shared_address(facts: ElasticsearchFacts) -> Iterator[Finding]:
    if all(get_settings(files).get(_SAME_HOST) == "true" for files in facts.files.values()):
        return
    counts = Counter(node["transport"].rpartition(":")[0] for node in list_nodes(facts) if is_data_node(node))
    for address, count in counts.items():
        if address and count > 1:
            text = f"several data nodes have the address {address}, so one machine can have all copies of a shard"
            yield Finding("", text, subject=address, remedy="" if counts.keys() - {address} else _ADD_MACHINE)


_NODES_SHARE_MACHINE: ElasticsearchRule = Rule(
    "nodes-share-machine",
    "medium",
    "failover",
    needs=["files"],
    check=_check_shared_address,
    title="Several data nodes have one address",
    consequence="One machine can get all copies of a shard",
    remedy=f"Set {_SAME_HOST}: true",
    source="elastic/elasticsearch#31453",
)


def _check_zones(facts: ElasticsearchFacts) -> Iterator[Finding]:
    data_nodes = [node for node in list_nodes(facts) if is_data_node(node)]
    lacking = [node["host"] for node in data_nodes if not node["zone"]]
    if 0 < len(lacking) < len(data_nodes):
        yield Finding("", f"some data nodes have no zone: {', '.join(lacking)}")


_ZONE_MISSING: ElasticsearchRule = Rule(
    "zone-missing",
    "medium",
    "failover",
    needs=["files"],
    check=_check_zones,
    title="Only some data nodes have a zone",
    consequence="With allocation awareness, the others get no shards",
    remedy=_SET_ZONE.text,
    advises=[_SET_ZONE],
    source="Elasticsearch manual: Shard allocation awareness",
)


RULES: Sequence[ElasticsearchRule] = (
    _MEMBERS_COLLIDE,
    _SEED_HOSTS_INCOMPLETE,
    _MASTER_COUNT,
    _NODES_SHARE_MACHINE,
    _ZONE_MISSING,
)
