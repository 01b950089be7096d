# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what the role itself relies on in the rendered files. The rules judge the cluster that they describe."""

from __future__ import annotations

import re
from collections.abc import Sequence
from typing import Optional

from ....pipeline.errors import group_by_message, raise_errors
from ....pipeline.rendered_files import format_location
from ..config import heap
from ..config.addresses import is_master_eligible
from ..config.built_in import STACK_TEMPLATES, check_names
from ..config.files import has_security
from ..config.render import CONFIG
from ..config.schema import check_roles, parse_version, to_list
from ..config.service import Service
from ..config.settings import (
    SECURITY,
    TLS,
    get_roles,
)
from ..config.upgrade import check_old_indices, check_upgrade_path
from ..config.values import check_foreign
from ..rules.layout import describe_node
from ..types import ApiObject, ClusterNode, Config, ElasticsearchCluster, State

_TRANSPORT_KEYS = ("xpack.security.transport.ssl.key", "xpack.security.transport.ssl.keystore.path")


def list_members(cluster: ElasticsearchCluster) -> list[ClusterNode]:
    """Return all members as their rendered files describe them, and absent ones as the inventory does."""
    members = {member["host"]: member for member in next(iter(cluster.nodes.values())).values["absent_members"]}
    members.update({host: describe_node(host, node.config["planned"]) for host, node in cluster.nodes.items()})
    return [members[host] for host in cluster.members]


def check_configs(cluster: ElasticsearchCluster) -> list[str]:
    """Raise ValidationError if the role cannot run a node with its files. Return warnings."""
    errors = {
        host: [
            *check_node(node.config),
            *check_unit(node.config),
            *check_firewall(node.config, node.params["open_ports"]),
            *check_upgrade(node.config, node.state),
            *check_objects(node.config, node.state),
            *check_foreign(node.params, node.state),
        ]
        for host, node in cluster.nodes.items()
    }
    raise_errors(group_by_message(errors) + check_majority(list_members(cluster), cluster.shared_params["leaving"]))
    return check_policies(cluster.shared_params["objects"])


def check_policies(objects: Sequence[ApiObject]) -> list[str]:
    """Return a warning for each snapshot policy whose patterns remove the backing indices of all data streams."""
    return [
        f"elasticsearch_snapshot_policies: {entry['name']} leaves out every data stream, because the server applies "
        "the pattern -.* to their indices, too. Remove that pattern"
        for entry in objects
        if entry["kind"] == "snapshot_policy"
        if "-.*" in to_list((entry["body"].get("config") or {}).get("indices"))
    ]


def locate_setting(config: Config, *names: str) -> str:
    """Return the file, and the line of the first of these settings that it has."""
    return format_location(config["yml"], next((config["lines"][name] for name in names if name in config["lines"]), 0))


def check_node(config: Config) -> list[str]:
    """Return the errors that one elasticsearch.yml has on its own."""
    settings = config["settings"]
    version = parse_version(config["version"])
    errors = []
    if settings.get("discovery.type") == "single-node":
        errors.append(
            f"{locate_setting(config, 'discovery.type')}: remove discovery.type. Such a node never joins the others"
        )
    if "node.roles" in settings:
        errors += [
            f"{locate_setting(config, 'node.roles')}: {error}" for error in check_roles(get_roles(settings), version)
        ]
    if is_secured(config) and settings.get(TLS) != "true":
        errors.append(
            f"{locate_setting(config, SECURITY)}: security is on (the default from version 8), and needs TLS "
            "between nodes. "
            f"Set {TLS}: true, or {SECURITY}: false"
        )
    if is_secured(config) and not (config["password"] or config["generation"]["has_password"]):
        errors.append(f"{locate_setting(config, SECURITY)}: security is on, so the role needs elasticsearch_password")
    if is_secured(config) and config["yml"]["template"] == CONFIG.name and settings.keys().isdisjoint(_TRANSPORT_KEYS):
        errors.append(
            "this cluster has security, and the inventory does not name its certificates. Set elasticsearch_ca_dir or "
            "elasticsearch_transport_tls. To switch security off, set elasticsearch_security_enabled: false"
        )
    return errors + [
        f"{locate_setting(config, name)}: {name} has to be in {config['config_dir']}: the server reads it nowhere else"
        for name, value in settings.items()
        if re.fullmatch(r"xpack\.security\.\w+\.ssl\.(key|certificate|certificate_authorities|\w+store\.path)", name)
        for path in to_list(value)
        if path.startswith("/") and not path.startswith(f"{config['config_dir']}/")
    ]


def check_unit(config: Config) -> list[str]:
    """Return an error for each line that the role needs and the unit lacks, and for one that sets the heap.

    The role finds the node by its unit, and passes the arguments of the first start through it.
    """
    unit = config["unit"]
    lines = {number: line for number, line in enumerate(unit["text"].splitlines(), 1) if not re.match(r"\s*[#;]", line)}
    words = re.split(r"[\s\"']+|(?<=Environment)=", " ".join(lines.values()))
    needed = (
        f"ES_HOME={config['home']}",
        f"ES_PATH_CONF={config['config_dir']}",
        f"EnvironmentFile=-{Service.from_options(config).arguments_file}",
        f"User={config['service_user']}",
        "$ELASTICSEARCH_FORMING",
    )
    errors = [
        f"{format_location(unit)}: {word} is missing. Copy its line from the role's template"
        for word in needed
        if word not in words
    ]
    # Before version 7.7 there is no jvm.options.d, so the JVM options are in the unit.
    has_options_file = any(path.endswith(".options") for path in config["files"])
    return errors + [
        f"{format_location(unit, number)}: this overrides the heap. Remove it, and set elasticsearch_heap"
        for number, line in lines.items()
        if has_options_file and heap.OPTION.search(line)
    ]


def check_firewall(config: Config, open_ports: Optional[Sequence[str]]) -> list[str]:
    """Return an error if the role manages the firewall, and does not open the HTTP or the transport port."""
    if open_ports is None:
        return []
    return [
        f"{locate_setting(config, f'{kind}.port')}: the firewall does not open port {port}. "
        f"Set elasticsearch_{kind}_port to {port}"
        for kind, port in zip(("http", "transport"), config["ports"])
        if not is_port_open(port, open_ports)
    ]


def is_port_open(port: int, open_ports: Sequence[str]) -> bool:
    """Return whether a port is among ports and ranges such as ``9200-9299``."""
    ranges = [[int(number) for number in entry.split("-") if number.isdigit()] for entry in open_ports]
    return any(numbers and numbers[0] <= port <= numbers[-1] for numbers in ranges)


def check_majority(members: Sequence[ClusterNode], leaving: Sequence[str]) -> list[str]:
    """Return an error if too few master-eligible nodes would stay."""
    if any(is_master_eligible(member) and member["host"] not in leaving for member in members):
        return []
    return ["node.roles (elasticsearch_node_roles): the cluster needs a node with the role 'master' that stays"]


def check_upgrade(config: Config, state: State) -> list[str]:
    """Return why a node cannot get the new version."""
    errors = check_upgrade_path(config["version"], state["version"]) if state["master"] else []
    return errors or check_old_indices(config["version"], state["index_versions"])


def check_objects(config: Config, state: State) -> list[str]:
    """Return an error for each declared object that the server would replace or refuse."""
    settings = {**config["settings"], **state["cluster_settings"]}
    return check_names(config["objects"], parse_version(config["version"]), settings.get(STACK_TEMPLATES) != "false")


def is_secured(config: Config) -> bool:
    """Return whether the node is to have users."""
    return has_security(config["settings"], config["version"])
