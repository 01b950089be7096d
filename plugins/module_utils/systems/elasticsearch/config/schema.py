# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Versions, node roles, and the settings that are managed by the role, removed or misspelt."""

from __future__ import annotations

import re
from collections.abc import Iterable, Mapping

from ....pipeline.errors import ErrorMessage, ValidationError, find_nearest, suggest
from ....pipeline.types import Variables

Version = tuple[int, int, int]

#: what a node can be; an empty list is one that only coordinates
NODE_ROLES = frozenset(
    "master data ingest ml transform remote_cluster_client voting_only data_content data_hot data_warm data_cold "
    "data_frozen".split()
)

WIPE = re.compile(r"lose the data of (\S+?)(?:, (\S+))?")
#: first words of settings of the versions 7 to 9
ROOTS = frozenset(
    "action async_search azure bootstrap cache cluster discovery enrich gateway gcs http indices ingest logger monitor "
    "network node path plugin plugins processors readiness reindex repositories resource s3 script search searchable "
    "security slm stack telemetry thread_pool tracing transport xpack".split()
)
#: setting -> the variable that sets it
MANAGED = {
    "cluster.name": "elasticsearch_cluster_name",
    "node.name": "elasticsearch_node_name",
    "node.roles": "elasticsearch_node_roles",
    "node.attr.zone": "elasticsearch_zone",
    "network.host": "elasticsearch_bind",
    "network.bind_host": "elasticsearch_bind",
    "network.publish_host": "elasticsearch_address",
    "transport.host": "elasticsearch_transport_address",
    "transport.bind_host": "elasticsearch_transport_address",
    "transport.publish_host": "elasticsearch_transport_address",
    "http.port": "elasticsearch_http_port",
    "transport.port": "elasticsearch_transport_port",
    "discovery.seed_hosts": "elasticsearch_members",
    "path.data": "elasticsearch_data_dir",
    "path.logs": "elasticsearch_log_dir",
    "path.repo": "elasticsearch_repository_paths",
    "bootstrap.memory_lock": "elasticsearch_memory_lock_enabled",
    "cluster.fault_detection.follower_check.interval": "elasticsearch_fault_interval_ms",
    "cluster.fault_detection.follower_check.timeout": "elasticsearch_fault_timeout_ms",
    "cluster.fault_detection.follower_check.retry_count": "elasticsearch_fault_retries",
    "cluster.fault_detection.leader_check.interval": "elasticsearch_fault_interval_ms",
    "cluster.fault_detection.leader_check.timeout": "elasticsearch_fault_timeout_ms",
    "cluster.fault_detection.leader_check.retry_count": "elasticsearch_fault_retries",
    "cluster.publish.timeout": "elasticsearch_publish_timeout_ms",
}
REMOVED = {
    "node.master": "put 'master' into elasticsearch_node_roles, or leave it out",
    "node.data": "put 'data' into elasticsearch_node_roles, or leave it out",
    "node.ingest": "put 'ingest' into elasticsearch_node_roles, or leave it out",
    "node.ml": "put 'ml' into elasticsearch_node_roles, or leave it out",
    "node.voting_only": "put 'voting_only' into elasticsearch_node_roles, or leave it out",
    "transport.tcp.port": "its name is now transport.port. Set elasticsearch_transport_port",
    "discovery.zen.ping.unicast.hosts": "its name is now discovery.seed_hosts. It follows from elasticsearch_members",
    "discovery.zen.minimum_master_nodes": "remove it. The cluster manages its voting nodes itself",
    "cluster.initial_master_nodes": (
        "remove it. The role passes it to the first start of a new cluster, with all master-eligible members, and "
        "never again. With one name on one node and another on another, each of them forms a cluster of its own"
    ),
    "discovery.type": "with single-node a node never joins the others",
}


def parse_version(text: str) -> Version:
    """Return ``9.5.3`` as numbers. Raises ValidationError."""
    parts = str(text).split(".")
    if len(parts) != 3 or not all(part.isdigit() for part in parts):
        raise ValidationError(
            ErrorMessage(f"elasticsearch_version is {text!r}, has to be exact, such as 9.5.3", "wrong-format")
        )
    major, minor, patch = (int(part) for part in parts)
    if not 7 <= major <= 9:
        advice = "Upgrade an older cluster to 7.17 by hand first" if major < 7 else "Update the collection"
        if major <= 3:
            advice = "It does not build OpenSearch"
        raise ValidationError(
            ErrorMessage(
                f"elasticsearch_version is {text}: this role knows the versions 7 to 9. {advice}", "unsupported"
            )
        )
    return major, minor, patch


def to_list(value: object) -> list[str]:
    """Return a list, also from a text with commas, as Elasticsearch and Ansible read it."""
    if isinstance(value, (list, tuple)):
        return [str(item) for item in value]
    return [item.strip() for item in str(value or "").split(",") if item.strip()]


def _strip_punctuation(text: str) -> str:
    return text.replace(".", "").replace("_", "").lower()


def check_extra_settings(config: Variables) -> list[str]:
    """Return an error for each setting that does not belong into elasticsearch_config."""
    errors: list[str] = []
    unpunctuated = {_strip_punctuation(name): name for name in [*MANAGED, *REMOVED]}
    for name in config:
        key = str(name)
        if isinstance(config[name], Mapping):
            errors.append(
                ErrorMessage(
                    f"elasticsearch_config: {key} has settings below it; write each with its whole name, {key}.…",
                    "wrong-type",
                )
            )
        elif key in MANAGED:
            errors.append(
                ErrorMessage(
                    f"elasticsearch_config: {key} is set by the role. Remove it, and set {MANAGED[key]}", "conflict"
                )
            )
        elif key in REMOVED:
            errors.append(ErrorMessage(f"elasticsearch_config: {key}: {REMOVED[key]}", "unsupported"))
        elif key.startswith("index."):
            errors.append(
                ErrorMessage(
                    f"elasticsearch_config: {key} belongs to an index, not to a node. Put it into an index template",
                    "unsupported",
                )
            )
        elif (root := key.partition(".")[0]) not in ROOTS:
            # plugins have first words of their own: the test start judges those
            suggestion = unpunctuated.get(_strip_punctuation(key)) or find_nearest(root, ROOTS, cutoff=0.8)
            if suggestion:
                errors.append(
                    ErrorMessage(
                        f"elasticsearch_config: unknown setting {key}; did you mean {suggestion!r}?", "unknown-key"
                    )
                )
    return errors


def check_roles(roles: Iterable[str], version: Version) -> list[ErrorMessage]:
    """Return an error for each role that a node of this version cannot have."""
    names = [str(role) for role in roles]
    errors = [
        ErrorMessage(f"unknown role {suggest(role, sorted(NODE_ROLES))}", "unknown-value")
        for role in names
        if role not in NODE_ROLES
    ]
    if "voting_only" in names and "master" not in names:
        errors.append(ErrorMessage("the node role voting_only needs 'master' beside it. Add 'master'", "conflict"))
    if version < (7, 9, 0):
        name = ".".join(map(str, version))
        newer = sorted(set(names) & NODE_ROLES - {"master", "data", "ingest", "voting_only", "ml"})
        errors += [
            ErrorMessage(f"version {name} has no role {role!r}. Remove it, or upgrade", "unsupported") for role in newer
        ]
    return errors
