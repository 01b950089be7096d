# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Expands the shortcuts for common resources (vip, service, filesystem, web server) to agents and parameters."""

from __future__ import annotations

import ipaddress
from collections.abc import Sequence
from dataclasses import dataclass, field

from .....pipeline.errors import ValidationError
from .checks import require_duration, require_id, require_one_of
from .types import Group, Operation, Pairs, Resource, Vip, WebServer

#: Clients notice a lost address or a dead service, so both are monitored more often than their agents recommend.
_VIP_OPERATIONS: list[Operation] = [{"action": "monitor", "interval": "5s", "timeout": "20s"}]
_SERVICE_OPERATIONS: list[Operation] = [
    {"action": "monitor", "interval": "10s", "timeout": "30s"},
    {"action": "start", "interval": "0s", "timeout": "100s"},
    {"action": "stop", "interval": "0s", "timeout": "100s"},
]
#: for a service with a health check
QUICK_MONITOR: Operation = {"action": "monitor", "interval": "2s", "timeout": "30s"}


@dataclass(frozen=True)
class Expansion:
    """An agent with the parameters and operations that a shortcut gives it. The user's own override them."""

    agent: str
    parameters: Pairs = field(default_factory=dict)
    operations: Sequence[Operation] = ()


def expand_resource(path: str, resource: Resource) -> Expansion:
    """Return the agent of a resource, whether it names one or uses a shortcut. Raises ValidationError."""
    agent = resource.get("agent")
    vip = resource.get("vip")
    service = resource.get("service")
    filesystem = resource.get("filesystem")
    require_one_of(path, agent=agent, vip=vip, service=service, filesystem=filesystem)
    if vip is not None:
        return _expand_vip(f"{path}.vip", vip)
    if service is not None:
        return Expansion(f"systemd:{service['unit'].removesuffix('.service')}", {}, _SERVICE_OPERATIONS)
    if filesystem is not None:
        parameters: Pairs = {
            "device": filesystem["device"],
            "directory": filesystem["directory"],
            "fstype": filesystem["type"],
            "options": filesystem.get("options"),
        }
        return Expansion("ocf:heartbeat:Filesystem", parameters)
    return Expansion(agent or "")


def _expand_vip(path: str, vip: Vip) -> Expansion:
    """Return the agent IPaddr2 with the parameters for a VIP. Raises ValidationError."""
    address, _slash, prefix = vip["address"].partition("/")
    try:
        max_prefix = ipaddress.ip_address(address).max_prefixlen
    except ValueError:
        raise ValidationError(f"{path}.address: invalid IP address {address!r}") from None
    if vip.get("prefix") is not None:
        prefix = str(vip["prefix"])
    if prefix and not (prefix.isdigit() and int(prefix) <= max_prefix):
        raise ValidationError(f"{path}.prefix: invalid prefix length {prefix!r} for {address}")
    parameters: Pairs = {"ip": address, "cidr_netmask": prefix or None, "nic": vip.get("device") or None}
    return Expansion("ocf:heartbeat:IPaddr2", parameters, _VIP_OPERATIONS)


def expand_web_server(path: str, server: WebServer) -> tuple[list[Resource], Group]:
    """Return the address and the service of a web server, and their group. Raises ValidationError."""
    name = require_id(f"{path}.name", server["name"])
    vip = Vip(address=server["address"], prefix=server.get("prefix"), device=server.get("device"))
    # checked here, so that an error has the path that the user wrote
    _expand_vip(path, vip)
    timeouts = {"start": server.get("start_timeout"), "stop": server.get("stop_timeout")}
    operations = [
        Operation(action=action, interval="0s", timeout=require_duration(f"{path}.{action}_timeout", timeout))
        for action, timeout in timeouts.items()
        if timeout is not None
    ]
    if server.get("health_checks"):
        operations.append(QUICK_MONITOR)
    members = [
        Resource(name=f"{name}-vip", vip=vip),
        Resource(name=f"{name}-server", service={"unit": server["unit"]}, operations=operations),
    ]
    group = Group(name=name, members=[member["name"] for member in members], meta=server.get("meta"))
    group["health_checks"] = server.get("health_checks") or []
    if server.get("cloud_address"):
        group["cloud_address"] = server["cloud_address"]
    return members, group
