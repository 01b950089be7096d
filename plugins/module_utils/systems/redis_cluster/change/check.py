# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the rendered files of all hosts, also against each other. Pure."""

from __future__ import annotations

import ipaddress
from collections.abc import Mapping

from ....pipeline.errors import group_by_message, raise_errors
from ....pipeline.rendered_files import format_location
from ..config import memory
from ..config.directives import SHARED_COMMANDS
from ..config.hosts import check_foreign
from ..config.parser import Config, parse_config
from ..types import RedisCluster
from .instance.check import check_instance, format_errors, make_rename_error


def check_configs(cluster: RedisCluster) -> list[str]:
    """Check the rendered files of all hosts. Raises ValidationError. The node checks included files, in validate."""
    raise_errors(check_foreign(cluster))
    errors: dict[str, list[str]] = {}
    for host, node in cluster.nodes.items():
        errors[host] = [
            error for instance in node.config["instances"] for error in check_instance(node.config, instance)
        ]
        if not node.params["state"]:
            errors[host] += _check_node_memory(cluster, host)
    messages = group_by_message(errors)
    if cluster.shared_params["mode"] == "cluster":
        messages += _check_shared_commands(cluster)
        messages += _check_loopback_addresses({host: node.config["address"] for host, node in cluster.nodes.items()})
    raise_errors(messages)
    return []


def _check_loopback_addresses(addresses: Mapping[str, str]) -> list[str]:
    """Return an error if some members announce a loopback address and others do not. ``addresses``: host -> address."""
    hosts = [host for host, address in addresses.items() if ipaddress.ip_address(address).is_loopback]
    return [
        f"{host}: the other members cannot reach the loopback address {addresses[host]}. Set redis_cluster_address"
        for host in hosts
        if len(hosts) < len(addresses)
    ]


def _check_node_memory(cluster: RedisCluster, host: str) -> list[str]:
    """Return an error if the maxmemory of all instances of a host does not fit into its memory."""
    node = cluster.nodes[host]
    files = [instance["config"] for instance in node.config["instances"]]
    configs = [parse_config(file["text"]) for file in files]
    try:
        needed_bytes = sum(memory.parse_size(config.get("maxmemory", "0")) for config in configs)
    except ValueError:  # config-invalid reports it
        return []
    available = node.state["memory"]
    percent = node.params["memory_percent"]
    return [
        f"{format_location(files[0], configs[0].make_error('maxmemory', error).line)}: {error}"
        for error in memory.check_total_memory(available["bytes"], available["source"], percent, needed_bytes)
    ]


def _check_shared_commands(cluster: RedisCluster) -> list[str]:
    """Return an error for each command that the role sends to all instances, and that they rename differently."""
    configs = {
        f"{host}:{instance['port']}": parse_config(instance["config"]["text"], instance["config"]["path"])
        for host, node in cluster.nodes.items()
        for instance in node.config["instances"]
    }
    first_name, first = next(iter(configs.items()), ("", Config()))
    errors = []
    for host, node in cluster.nodes.items():
        for instance in node.config["instances"]:
            config = configs[f"{host}:{instance['port']}"]
            differing = [
                make_rename_error(
                    config,
                    command,
                    f"rename-command: {command} has another name than on {first_name}. "
                    f"{', '.join(SHARED_COMMANDS)} need the same names on all instances",
                )
                for command in SHARED_COMMANDS
                if config.renamed_commands.get(command) != first.renamed_commands.get(command)
            ]
            errors += [f"{host}: {message}" for message in format_errors(instance, differing)]
    return errors
