# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for elasticsearch.yml of all nodes, and for the cluster settings. They hold for any template."""

from __future__ import annotations

import re
from collections.abc import Iterator, Sequence
from dataclasses import replace
from functools import partial

from ....catalogue.finding import Finding, NotChecked, Outcome
from ....catalogue.rule import Rule
from ..config.addresses import is_data_node, is_master_eligible
from ..config.files import get_settings, locate
from ..config.schema import to_list
from ..config.settings import ALLOCATION, EXCLUDED, LIMIT, get_roles
from ..types import ElasticsearchFacts, ElasticsearchMember, ElasticsearchRule, Files
from . import layout
from .layout import list_configured, list_nodes

_MINIMUM_MASTERS = "discovery.zen.minimum_master_nodes"


def _cite(member: ElasticsearchMember, files: Files, name: str, text: str) -> Finding:
    if name in files["cluster_settings"]:
        # No run of the role adds it.
        return Finding("", text, "GET _cluster/settings", name, refusal="never")
    return Finding(member.host, text, locate(files, name), name, member.instance)


def _find_settings(pattern: str, harmless: str, facts: ElasticsearchFacts) -> Iterator[Finding]:
    for member, files in list_configured(facts):
        for name, value in get_settings(files).items():
            if re.fullmatch(pattern, name) and value.lower() not in ("", harmless):
                yield _cite(member, files, name, f"{name} is {value}")


_DEMO_CERTIFICATES: ElasticsearchRule = Rule(
    "demo-certificates",
    "high",
    "access",
    needs=["files"],
    check=partial(_find_settings, r".*\.allow_unsafe_democertificates", "false"),
    title="The demo certificates of OpenSearch are allowed",
    consequence="Anyone has their keys, and can join or administer the cluster",
    remedy="Install your own certificates, and remove the setting",
    source="OpenSearch manual: Demo configuration",
)


_INITIAL_MASTERS_SET: ElasticsearchRule = Rule(
    "initial-masters-set",
    "medium",
    "upkeep",
    needs=["files"],
    check=partial(_find_settings, r"cluster\.initial_\w+_nodes", ""),
    title="cluster.initial_master_nodes is still set",
    consequence="A node with an empty disk can form a second cluster",
    remedy="Remove it, so that no second cluster can form. The role gives it to the first start only",
    source="apecloud/kubeblocks-addons#1253",
    refusal="always",
)


def _check_allocation(facts: ElasticsearchFacts) -> Iterator[Finding]:
    """An operator or a run has set this. New indices then get no replica, and a node that returns gets none back."""
    for finding in _find_settings(ALLOCATION, "all", facts):
        remedy = "A run was interrupted. Run the playbook again" if finding.text.endswith(LIMIT) else ""
        yield replace(finding, is_intended=True, remedy=remedy)


_ALLOCATION_OFF: ElasticsearchRule = Rule(
    "allocation-off",
    "high",
    "failover",
    needs=["files"],
    check=_check_allocation,
    title="Shard allocation is limited",
    consequence="Lost copies are not rebuilt",
    remedy="Set it to null, so that lost copies are rebuilt",
    source="elastic/elasticsearch#28747",
)


def _check_filters(facts: ElasticsearchFacts) -> Iterator[Finding]:
    for finding in _find_settings(r"cluster\.routing\.allocation\.(exclude|include|require)\..*", "", facts):
        remedy = "To end a drain, run steadfast.ha.elasticsearch_undrain" if finding.subject == EXCLUDED else ""
        yield replace(finding, remedy=remedy)


_ALLOCATION_FILTER: ElasticsearchRule = Rule(
    "allocation-filter",
    "medium",
    "failover",
    needs=["files"],
    check=_check_filters,
    title="A filter keeps shards off some nodes",
    consequence="These nodes cannot take over lost copies",
    remedy="If the maintenance is over, set it to null",
    source="Elasticsearch manual: Shard allocation filtering",
)


def _check_overridden(facts: ElasticsearchFacts) -> Iterator[Finding]:
    for member, files in list_configured(facts):
        for name in files["overridden"]:
            text = f"{name} has no effect, because _cluster/settings has another value for it"
            yield Finding(member.host, text, locate(files, name), name, member.instance)


_SETTING_OVERRIDDEN: ElasticsearchRule = Rule(
    "setting-overridden",
    "medium",
    "upkeep",
    needs=["files"],
    check=_check_overridden,
    title="A cluster setting overrides elasticsearch.yml",
    consequence="The file says something that is not in force",
    remedy="Remove one of them",
    source="Elasticsearch manual: Order of precedence",
)


def _check_minimum_masters(facts: ElasticsearchFacts) -> Iterator[Outcome]:
    count = sum(map(is_master_eligible, list_nodes(facts)))
    count = max([count, *(len(state["eligible"]) for state in facts.runtimes.values())])
    for member, files in list_configured(facts):
        if "master" not in get_roles(files["settings"]) or not re.match(r"[1-6]\.", files["version"]):
            continue
        value = get_settings(files).get(_MINIMUM_MASTERS, "1")
        if not value.isdecimal():
            yield NotChecked(f"{_MINIMUM_MASTERS} is no number", member.label)
        elif 2 * int(value) <= count:
            yield _cite(member, files, _MINIMUM_MASTERS, f"it is {value}, with {count} master-eligible nodes")


_MINIMUM_MASTERS_LOW: ElasticsearchRule = Rule(
    "minimum-masters-low",
    "high",
    "data",
    needs=["files"],
    check=_check_minimum_masters,
    title="minimum_master_nodes is not a majority",
    consequence="A cut network gives two masters, and writes are lost",
    remedy="Set discovery.zen.minimum_master_nodes to more than half of the master-eligible nodes",
    source="Elasticsearch 6 manual: Zen discovery",
)


def _check_recovery(facts: ElasticsearchFacts) -> Iterator[Outcome]:
    """After all nodes were down, the cluster opens its indices only when it has so many."""
    nodes = list_nodes(facts)
    counts = {
        "gateway.recover_after_nodes": sum(is_data_node(node) or is_master_eligible(node) for node in nodes),
        "gateway.recover_after_data_nodes": sum(map(is_data_node, nodes)),
        "gateway.recover_after_master_nodes": sum(map(is_master_eligible, nodes)),
    }
    is_complete = layout.has_all_nodes(facts)
    for member, files in list_configured(facts):
        for name, count in counts.items():
            needed = str(files["settings"].get(name))
            if not needed.isdecimal():
                continue
            finding = _cite(member, files, name, f"{name} is {needed}, and the cluster has {count} such nodes")
            if not is_complete:
                yield NotChecked(f"{name} is set, and not all nodes were read")
            elif int(needed) > count:
                remedy = "After a power cut, it would never serve again. Lower this setting"
                yield replace(finding, refusal="always", remedy=remedy)
            elif int(needed) == count > 1:
                yield finding


_RECOVERY_NEEDS_ALL: ElasticsearchRule = Rule(
    "recovery-needs-all",
    "high",
    "upkeep",
    needs=["files"],
    check=_check_recovery,
    title="After a full stop, the cluster waits for every node",
    consequence="If one does not come back from a power cut, no index is served",
    remedy="Lower it, so that the cluster serves after a power cut without its last node",
    source="Elasticsearch manual: Local gateway",
)


def _check_repository_paths(facts: ElasticsearchFacts) -> Iterator[Finding]:
    def list_paths(files: Files) -> set[str]:
        return {path.rstrip("/") for path in to_list(files["settings"].get("path.repo"))}

    all_paths = {path for files in facts.files.values() for path in list_paths(files)}
    for member, files in list_configured(facts):
        missing = sorted(all_paths - list_paths(files))
        if missing and any(role.startswith(("master", "data")) for role in get_roles(files["settings"])):
            yield _cite(member, files, "path.repo", f"path.repo lacks {', '.join(missing)}")


_REPOSITORY_PATH_MISSING: ElasticsearchRule = Rule(
    "repository-path-missing",
    "medium",
    "upkeep",
    needs=["files"],
    check=_check_repository_paths,
    title="path.repo differs between the nodes",
    consequence="Snapshots of the shards on that node fail",
    remedy="Set the same path.repo on all master and data nodes",
    source="Elasticsearch manual: Shared file system repository",
)


def _check_data_dirs(facts: ElasticsearchFacts) -> Iterator[Finding]:
    for member, files in list_configured(facts):
        for path in files["in_memory"]:
            yield Finding(member.host, f"{path} is in RAM", locate(files, "path.data"), path, member.instance)


_DATA_IN_MEMORY: ElasticsearchRule = Rule(
    "data-in-memory",
    "high",
    "data",
    needs=["files"],
    check=_check_data_dirs,
    title="A data directory is in RAM",
    consequence="A power cut deletes it",
    remedy="Choose a directory on a disk (elasticsearch_data_dir)",
    source="tmpfs(5)",
)


RULES: Sequence[ElasticsearchRule] = (
    *layout.RULES,
    _MINIMUM_MASTERS_LOW,
    _ALLOCATION_OFF,
    _RECOVERY_NEEDS_ALL,
    _DATA_IN_MEMORY,
    _DEMO_CERTIFICATES,
    _REPOSITORY_PATH_MISSING,
    _INITIAL_MASTERS_SET,
    _ALLOCATION_FILTER,
    _SETTING_OVERRIDDEN,
)
