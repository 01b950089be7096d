# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists what limits the keys of the instances, beside their ``maxmemory``. Pure."""

from __future__ import annotations

import contextlib
from collections.abc import Callable, Iterator

from ..types import RedisCluster
from .memory import Space, parse_size, parse_unit_limit
from .parser import parse_config


def list_spaces(cluster: RedisCluster, name_instance: Callable[[str, str], str]) -> list[Space]:
    """Return the disks and the memory of the hosts. ``name_instance`` gets a host and a port."""
    spaces: list[Space] = []
    for host in cluster.nodes:
        with contextlib.suppress(ValueError):  # config-invalid reports it
            for space in _list_of_host(cluster, host):
                spaces.append({**space, "instances": [name_instance(host, port) for port in space["instances"]]})
    return spaces


def _list_of_host(cluster: RedisCluster, host: str) -> Iterator[Space]:
    node = cluster.nodes[host]
    state = node.state
    free = state["free_space"]
    if free is None:
        return
    configs = {str(item["port"]): parse_config(item["config"]["text"]) for item in node.config["instances"]}
    for disk in free["disks"]:
        saving = [port for port, config in configs.items() if port in disk["instances"] and not config.is_volatile]
        yield Space(name=f"the disk of {host}:{disk['name']}", free_bytes=disk["free_bytes"], instances=saving)
    # The plan has checked that the limits of the others fit into the machine and the unit.
    unlimited = [port for port, config in configs.items() if not parse_size(config.get("maxmemory", "0"))]
    if unlimited:
        yield Space(name=f"the memory of {host}", free_bytes=free["memory_bytes"], instances=list(configs))
    if unit_limit := parse_unit_limit(node.params["memory_max"], state["memory"]["bytes"]):
        for port in unlimited:
            left = unit_limit - free["resident_bytes"][port]
            yield Space(name=f"the unit of {host}:{port} (redis_cluster_memory_max)", free_bytes=left, instances=[port])
