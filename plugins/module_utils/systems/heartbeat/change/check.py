# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the rendered files against the variables. The rules judge the files themselves."""

from __future__ import annotations

from collections.abc import Collection, Iterator

from ....pipeline.errors import group_by_message, raise_errors
from ..rules.files import locate_links
from ..types import Files, HeartbeatCluster


def check_configs(cluster: HeartbeatCluster) -> list[str]:
    """Raise ValidationError if the firewall of the role would not open the port of a link. It has no warnings."""
    errors = {}
    for host, node in cluster.nodes.items():
        open_ports = node.params["open_ports"]
        if node.validation["files"] and node.config["rendered"] and open_ports is not None:
            errors[host] = list(_check_firewall(node.validation["files"], open_ports))
    raise_errors(group_by_message(errors))
    return []


def _check_firewall(files: Files, open_ports: Collection[str]) -> Iterator[str]:
    ranges = [[int(number) for number in port.split("-") if number.isdigit()] for port in open_ports]
    for port in files["ports"]:
        if not any(numbers and numbers[0] <= port <= numbers[-1] for numbers in ranges):
            yield (
                f"{locate_links(files)}: a link uses UDP port {port}, which the firewall does not open. Set "
                f"heartbeat_udpport to {port}, or add the port to heartbeat_firewall_openings"
            )
