# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What will hurt an Elasticsearch cluster on a bad day. Pure."""

from __future__ import annotations

import re
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence

from ....catalogue.facts import Member
from ....catalogue.rule import Evidence, FoundCluster, NotChecked, Outcome, Rule
from ....pipeline.plan import shorten_reasons
from .. import health, types
from ..allocation import ALLOCATION
from ..rules import list_recovery_limits
from ..schema import to_list
from ..settings import SEED_HOSTS, get_roles
from ..shards import MOVING
from .read import Details

Cluster = FoundCluster[Details]
Node = Member[Details]
_LOW_WATERMARK = "cluster.routing.allocation.disk.watermark.low"
_MINIMUM_MASTERS = "discovery.zen.minimum_master_nodes"
_OLDEST_BACKUP_DAYS = 7


def _ask_master(
    check: Callable[[Cluster, Node], Iterable[Outcome]], needs: str = ""
) -> Callable[[Cluster], Iterable[Outcome]]:
    """Return a check that judges the answers of one node of the largest cluster; if possible, of its master."""

    def check_cluster(cluster: Cluster) -> Iterable[Outcome]:
        joined = [node for node in cluster.members if node.details["view"]["master"]]
        if not joined:
            return [NotChecked("no node that has a master can be asked")]
        node = max(joined, key=lambda own: (len(own.details["view"]["members"]), own.role == "elected master"))
        return [NotChecked(node.details["unread"][needs])] if needs in node.details["unread"] else check(cluster, node)

    return check_cluster


def _cite(node: Node, text: str, *names: str) -> Evidence:
    """Return evidence at the first of these settings that is set. A cluster setting wins over the file."""
    details = node.details
    if names[0] in details["view"]["cluster_settings"]:
        return Evidence("", text, "GET _cluster/settings")
    line = next((f":{details['lines'][name]}" for name in names if name in details["lines"]), "")
    return Evidence(node.host, text, details["file"] + line)


def _get_settings(node: Node) -> dict[str, str]:
    written = {name: ",".join(to_list(value)) for name, value in node.details["settings"].items()}
    return {**written, **node.details["view"]["cluster_settings"]}


def _find_settings(cluster: Cluster, pattern: str, *harmless: str) -> list[Evidence]:
    evidence = [
        _cite(node, f"{name} is {value}", name)
        for node in cluster.members
        for name, value in _get_settings(node).items()
        if re.fullmatch(pattern, name) and value.lower() not in ("", *harmless)
    ]
    return list(dict.fromkeys(evidence))


def _check_split(cluster: Cluster) -> Iterator[Outcome]:
    uuids = [(node.host, uuid) for node in cluster.members if (uuid := node.details["view"]["cluster_uuid"])]
    if len({uuid for _host, uuid in uuids}) > 1:
        yield from (Evidence(host, f"cluster_uuid is {uuid}", "GET /") for host, uuid in uuids)
    yield from (
        NotChecked(f"{node.label} cannot be asked") for node in cluster.running if node.details["view"]["error"]
    )


def _check_joined(cluster: Cluster) -> Iterator[Outcome]:
    for node in cluster.running:
        if node.details["view"]["name"] and not node.details["view"]["master"]:
            yield Evidence(node.host, "it runs, and has no master", "GET _cat/master")


def _check_quorum(_cluster: Cluster, node: Node) -> Iterator[Outcome]:
    view = node.details["view"]
    if needed := [name for name in view["members"] if health.is_needed_for_quorum(view, name)]:
        text = f"master-eligible: {', '.join(view['eligible'])}. No master is elected without {' or '.join(needed)}"
        yield Evidence("", text, "GET _cluster/state/metadata")


def _check_minimum_masters(cluster: Cluster) -> Iterator[Outcome]:
    eligible = [node for node in cluster.members if "master" in get_roles(node.details["settings"])]
    for node in eligible:
        if not re.match(r"[1-6]\.", node.version):
            continue
        count = max(len(eligible), len(node.details["view"]["eligible"]))
        value = _get_settings(node).get(_MINIMUM_MASTERS, "1")
        if not value.isdecimal():
            yield NotChecked(f"{_MINIMUM_MASTERS} is no number on {node.label}")
        elif 2 * int(value) <= count:
            yield _cite(node, f"it is {value}, with {count} master-eligible nodes", _MINIMUM_MASTERS)


def _group_copies(node: Node) -> Mapping[tuple[str, str], Sequence[str]]:
    """Return (index, shard) -> the node of each copy; '' for one that is unassigned."""
    copies: dict[tuple[str, str], list[str]] = {}
    for row in node.details["shards"]:
        copies.setdefault((row["index"], row["shard"]), []).append((row["node"] or "").partition(" -> ")[0])
    return copies


def _check_replicas(_cluster: Cluster, node: Node) -> Iterator[Outcome]:
    if indices := sorted({index for (index, _shard), names in _group_copies(node).items() if len(names) == 1}):
        yield Evidence("", f"number_of_replicas is 0 for {shorten_reasons(indices)}", "GET _cat/indices")


def _check_placement(cluster: Cluster, node: Node) -> Iterator[Outcome]:
    machines = {name: address.rpartition(":")[0] for name, address in node.details["view"]["transports"].items()}
    machines.update({own.details["view"]["name"]: cluster.get_failure_domain(own.host) for own in cluster.members})
    shards: dict[str, list[str]] = {}
    for (index, shard), names in _group_copies(node).items():
        places = [machines.get(name, name) for name in names if name]
        if len(places) > len(set(places)) == 1:
            shards.setdefault(places[0], []).append(f"{index}[{shard}]")
    for machine, own in shards.items():
        yield Evidence("", f"all copies of {shorten_reasons(own)} are on {machine}", "GET _cat/shards")


def _check_unassigned(_cluster: Cluster, node: Node) -> Iterator[Outcome]:
    for text in health.describe_unassigned(
        shard for shard in node.details["view"]["unassigned"] if shard["kind"] != MOVING
    ):
        yield Evidence("", text, "GET _cluster/allocation/explain")


def _check_blocks(_cluster: Cluster, node: Node) -> Iterator[Outcome]:
    for text in health.check_write_blocks(node.details["view"]):
        yield Evidence("", text, "GET _cluster/state/blocks")


def compute_reserve(watermark: str, total: int) -> float:
    """Return the bytes of a disk that have to stay free. Raises ValueError."""
    if size := re.fullmatch(r"([\d.]+)\s*(b|[kmgtp])b?", watermark.lower()):
        return float(size[1]) * (1 << 10 * "bkmgtp".index(size[2]))
    return total * (1 - (float(watermark[:-1]) / 100 if watermark.endswith("%") else float(watermark)))


def _check_room(_cluster: Cluster, node: Node) -> Iterator[Outcome]:
    watermark = _get_settings(node).get(_LOW_WATERMARK, "85%")
    rows = {row["node"]: row for row in node.details["disks"] if row.get("disk.total")}
    try:
        room = {
            name: max(0, int(row["disk.avail"]) - compute_reserve(watermark, int(row["disk.total"])))
            for name, row in rows.items()
        }
    except ValueError:
        yield NotChecked(f"{_LOW_WATERMARK} is {watermark}")
        return
    for name, row in rows.items():
        size = int(row["disk.indices"] or 0)
        free = int(sum(room.values()) - room[name])
        if len(rows) > 1 and size > free:
            text = f"{name} has {size / 2**20:.1f} MB; the others have {free >> 20} MB up to the low watermark"
            yield Evidence("", text, "GET _cat/allocation")


def _check_voters(_cluster: Cluster, node: Node) -> Iterator[Outcome]:
    for name in node.details["view"]["excluded_voters"]:
        yield Evidence("", f"{name} is in voting_config_exclusions", "GET _cluster/state/metadata")


def _check_seeds(cluster: Cluster) -> Iterator[Outcome]:
    eligible = [node for node in cluster.members if "master" in get_roles(node.details["settings"])]
    for node in cluster.members:
        settings = node.details["settings"]
        missing = [
            other.label
            for other in eligible
            if other is not node
            # Each host has 127.0.0.1.
            if not set(other.details["transports"])
            .difference(node.details["transports"])
            .intersection(node.details["seeds"])
        ]
        if missing and any(
            "provider" in name or (name in SEED_HOSTS and "${" in str(value)) for name, value in settings.items()
        ):
            yield NotChecked(f"the seed hosts of {node.label} are not in its file")
        elif missing:
            yield _cite(node, f"the seed hosts lack {', '.join(missing)}", *SEED_HOSTS)


def _check_recovery(cluster: Cluster, master: Node) -> Iterator[Outcome]:
    roles = [
        *master.details["nodes"].values(),
        *(get_roles(node.details["settings"]) for node in cluster.members if not node.pid),
    ]
    members = [types.Member(host="", name="", roles=own, transport="", zone="") for own in roles]
    for node in cluster.members:
        for name, needed, count in list_recovery_limits(node.details["settings"], members):
            yield _cite(node, f"{name} is {needed}, and the cluster has {count} such nodes", name)


def _check_backup(_cluster: Cluster, node: Node) -> Iterator[Outcome]:
    faults = []
    for backup in node.details["backups"]:
        if backup["error"]:
            faults.append(f"the server cannot read {backup['name']}: {backup['error']}")
        elif not 0 <= backup["age_days"] <= _OLDEST_BACKUP_DAYS:
            faults.append(f"{backup['name']} has no complete snapshot of the last {_OLDEST_BACKUP_DAYS} days")
        elif backup["beside_data"]:
            faults.append(f"{backup['beside_data']} is on the file system of the data")
        else:
            return
    yield from (Evidence("", text, "GET _snapshot") for text in faults or ["there is no snapshot repository"])


def _check_repository_paths(cluster: Cluster) -> Iterator[Outcome]:
    paths = [
        (node, {path.rstrip("/") for path in to_list(node.details["settings"].get("path.repo"))})
        for node in cluster.members
    ]
    for node, own in paths:
        missing = sorted({path for _other, others in paths for path in others} - own)
        if missing and any(role.startswith(("master", "data")) for role in get_roles(node.details["settings"])):
            yield _cite(node, f"path.repo lacks {', '.join(missing)}", "path.repo")


def _check_swap(cluster: Cluster) -> Iterator[Outcome]:
    for node in cluster.running:
        if node.details["can_swap"]:
            yield _cite(node, "the host has swap, and the memory of the server is not locked", "bootstrap.memory_lock")


def _check_data_dirs(cluster: Cluster) -> Iterator[Outcome]:
    for node in cluster.members:
        yield from (_cite(node, f"{path} is in RAM", "path.data") for path in node.details["in_memory"])


def _check_keystores(cluster: Cluster) -> Iterator[Outcome]:
    for node in cluster.running:
        if reason := node.details["view"]["error"] or node.details["unread"].get("expiring"):
            yield NotChecked(reason)
        yield from (Evidence(node.host, text, "GET _ssl/certificates") for text in node.details["expiring"])


def _check_deprecations(_cluster: Cluster, node: Node) -> Iterator[Outcome]:
    return (Evidence("", text, "GET _migration/deprecations") for text in node.details["deprecations"])


RULES: Sequence[Rule[Details]] = (
    Rule(
        "two-clusters",
        "high",
        "The nodes have formed several clusters",
        "Clients write to both, and the data cannot be merged",
        "Export the data of the smaller one, empty its nodes, and let them join",
        "elastic/elasticsearch#26301",
        _check_split,
    ),
    Rule(
        "no-master",
        "high",
        "A node is in no cluster",
        "It serves no client, and has no vote",
        "Read its log. Check its seed hosts, cluster.name and the firewall",
        "Elasticsearch manual: Troubleshooting discovery",
        _check_joined,
        is_transient=True,
    ),
    Rule(
        "no-spare-vote",
        "high",
        "One node is needed for every election",
        "Without it the cluster has no master, and takes no writes",
        "Run three master-eligible nodes that may vote",
        "elastic/elasticsearch#102509",
        _ask_master(_check_quorum),
        is_transient=True,
    ),
    Rule(
        "minimum-masters-low",
        "high",
        "minimum_master_nodes is not a majority",
        "A cut network gives two masters, and writes are lost",
        "Set discovery.zen.minimum_master_nodes to more than half of the master-eligible nodes",
        "Elasticsearch 6 manual: Zen discovery",
        _check_minimum_masters,
    ),
    Rule(
        "allocation-off",
        "high",
        "Shard allocation is limited",
        "Lost copies are not rebuilt",
        "Set cluster.routing.allocation.enable to null",
        "elastic/elasticsearch#28747",
        lambda cluster: _find_settings(cluster, ALLOCATION, "all"),
    ),
    Rule(
        "no-replica",
        "high",
        "An index has no replica",
        "With one node, its data is lost",
        "Set number_of_replicas to 1",
        "Elasticsearch manual: Resilience",
        _ask_master(_check_replicas, "shards"),
    ),
    Rule(
        "copies-on-one-machine",
        "high",
        "All copies of a shard are on one machine",
        "With that machine, the data is lost",
        "Set cluster.routing.allocation.same_shard.host, or allocation awareness",
        "elastic/elasticsearch#31453",
        _ask_master(_check_placement, "shards"),
    ),
    Rule(
        "shards-unassigned",
        "high",
        "A copy of a shard is on no node",
        "There are fewer copies than planned, or none",
        "Remove the cause that the evidence names",
        "Elasticsearch manual: Red or yellow cluster status",
        _ask_master(_check_unassigned),
        is_transient=True,
    ),
    Rule(
        "writes-blocked",
        "high",
        "The cluster or an index refuses writes",
        "Clients get errors, although the cluster may be green",
        "Make room, and remove the block",
        "Elasticsearch manual: Index blocks",
        _ask_master(_check_blocks),
    ),
    Rule(
        "no-room-for-lost-node",
        "high",
        "The other disks cannot hold the shards of a node",
        "Its copies are not rebuilt, and a full disk makes indices read-only",
        "Delete indices, or add disks",
        "elastic/elasticsearch#25541",
        _ask_master(_check_room, "disks"),
    ),
    Rule(
        "recovery-needs-all",
        "high",
        "After a full stop, the cluster waits for every node",
        "If one does not come back from a power cut, no index is served",
        "Lower gateway.recover_after_data_nodes",
        "Elasticsearch manual: Local gateway",
        _ask_master(_check_recovery, "nodes"),
    ),
    Rule(
        "data-in-memory",
        "high",
        "A data directory is in RAM",
        "A power cut deletes it",
        "Move path.data to a disk",
        "tmpfs(5)",
        _check_data_dirs,
    ),
    Rule(
        "demo-certificates",
        "high",
        "The demo certificates of OpenSearch are allowed",
        "Anyone has their keys, and can join or administer the cluster",
        "Install your own certificates, and remove the setting",
        "OpenSearch manual: Demo configuration",
        lambda cluster: _find_settings(cluster, r".*\.allow_unsafe_democertificates", "false"),
    ),
    Rule(
        "keystore-expires",
        "high",
        "A certificate in a PKCS#12 file expires soon",
        "After that, a node that restarts cannot join",
        "Renew it",
        "Elasticsearch manual: SSL certificate API",
        _check_keystores,
    ),
    Rule(
        "no-backup",
        "high",
        "There is no recent snapshot in another place",
        "A deletion reaches all replicas at once",
        "Add a repository on other storage, and run steadfast.ha.elasticsearch_backup regularly",
        "Elasticsearch manual: Snapshot and restore",
        _ask_master(_check_backup, "backups"),
    ),
    Rule(
        "repository-path-missing",
        "medium",
        "path.repo differs between the nodes",
        "Snapshots of the shards on that node fail",
        "Set the same path.repo on all master and data nodes",
        "Elasticsearch manual: Shared file system repository",
        _check_repository_paths,
    ),
    Rule(
        "initial-masters-set",
        "medium",
        "cluster.initial_master_nodes is still set",
        "A node with an empty disk can form a second cluster",
        "Delete the line",
        "apecloud/kubeblocks-addons#1253",
        lambda cluster: _find_settings(cluster, r"cluster\.initial_\w+_nodes"),
    ),
    Rule(
        "seed-hosts-incomplete",
        "medium",
        "The seed hosts lack a master-eligible node",
        "After a restart, the node may not find the cluster while another one is down",
        "List all master-eligible nodes in discovery.seed_hosts",
        "Elasticsearch manual: Discovery",
        _check_seeds,
    ),
    Rule(
        "voting-exclusions",
        "medium",
        "A node is excluded from elections",
        "The cluster has fewer votes than it seems",
        "Send DELETE _cluster/voting_config_exclusions?wait_for_removal=false",
        "Elasticsearch manual: Voting configurations",
        _ask_master(_check_voters),
    ),
    Rule(
        "allocation-filter",
        "medium",
        "A filter keeps shards off some nodes",
        "These nodes cannot take over lost copies",
        "If the maintenance is over, set it to null",
        "Elasticsearch manual: Shard allocation filtering",
        lambda cluster: _find_settings(cluster, r"cluster\.routing\.allocation\.(exclude|include|require)\..*"),
    ),
    Rule(
        "heap-can-swap",
        "medium",
        "The heap can be swapped out",
        "The node pauses for long, and is thrown out of the cluster",
        "Set bootstrap.memory_lock with LimitMEMLOCK=infinity, or switch swap off",
        "Elasticsearch manual: Disable swapping",
        _check_swap,
    ),
    Rule(
        "deprecated",
        "medium",
        "The cluster uses what the next version refuses",
        "A node does not start after its upgrade",
        "Correct what the evidence names",
        "Elasticsearch manual: Deprecation info API",
        _ask_master(_check_deprecations, "deprecations"),
    ),
)
