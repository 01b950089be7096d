# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Turns ``health_checks`` and ``cloud_address`` of the groups into resources of the role's agents.

A check is a clone beside its group, so that adding one restarts nothing, and a move waits for nothing.
"""

from __future__ import annotations

import math
import re
import shlex
from collections.abc import Collection, Iterator

from .....pipeline.errors import ValidationError, raise_errors
from .....pipeline.variables.cloud_address import CloudAddress, check_cloud_address
from .....pipeline.variables.health_checks import HealthCheck, build_command, check_health_checks
from .elements import CHECK_ID_PREFIX, CLOUD_ID_PREFIX, complete_unit_name
from .existing import ExistingObjects
from .link_monitors import make_ban, place_monitor
from .resources import list_groups, list_resources
from .shortcuts import QUICK_MONITOR, expand_resource
from .types import Clone, Configuration, Group, Operation, Pairs, Resource

CHECK_AGENT = "ocf:steadfast:check"
CLOUD_AGENT = "ocf:steadfast:cloud-address"
#: A group with only these agents manages no service.
_NO_SERVICES = ("IPaddr", "IPaddr2", "IPv6addr", "IPsrcaddr", "Route", "SendArp", "Filesystem", "LVM-activate")
_OWN_ID = re.compile(rf"{CHECK_ID_PREFIX}(.+)-\d+(?:-clone)?|{CLOUD_ID_PREFIX}(.+)")
_ACTION_TIMEOUT_S = 30


def check_group_agents(configuration: Configuration) -> Iterator[str]:
    """Yield the errors of both keys, and what Pacemaker cannot express."""
    cloned = {clone["resource"] for clone in configuration.get("clones") or ()}
    lists = {"pacemaker_groups": configuration.get("groups"), "pacemaker_web_servers": configuration.get("web_servers")}
    for variable, groups in lists.items():
        for index, group in enumerate(groups or ()):
            path = f"{variable}[{index}]"
            yield from check_health_checks(f"{path}.health_checks", group.get("health_checks") or ())
            if group.get("cloud_address"):
                yield from check_cloud_address(f"{path}.cloud_address", group["cloud_address"])
            if group["name"] in cloned and (group.get("health_checks") or group.get("cloud_address")):
                yield f"{path}: is cloned. Put health_checks and cloud_address into the group of the VIP"


def add_group_agents(configuration: Configuration, existing: ExistingObjects) -> Configuration:
    """Return the configuration with these resources and their constraints. Raises ValidationError."""
    raise_errors(check_group_agents(configuration))
    resources = list(configuration.get("resources") or ())
    clones = list(configuration.get("clones") or ())
    locations = list(configuration.get("locations") or ())
    for path, group in list_groups(configuration):
        if group.get("cloud_address"):
            resources.append(_build_cloud_address(group["name"], group["cloud_address"]))
        entries = enumerate(group.get("health_checks") or (), 1)
        checks = {f"{CHECK_ID_PREFIX}{group['name']}-{number}": check for number, check in entries}
        if checks:
            resources = [_monitor_quickly(entry, group) for entry in resources]
        for name, check in checks.items():
            # The VIP follows the primary even if another check fails there.
            required = [other for other in checks if checks[other]["primary_only"] or not check["primary_only"]]
            unit = "" if check["primary_only"] else _find_unit(path, group, configuration)
            placement: Pairs = {"group": group["name"], "checks": " ".join(required), "unit": unit or None}
            resources.append(_build_check(name, check, placement))
            clones.append(Clone(name=f"{name}-clone", resource=name))
            locations += [make_ban(f"{name}-ban", group["name"], name), *place_monitor(name, configuration, existing)]
    return {**configuration, "resources": resources, "clones": clones, "locations": locations}


def find_unused_agents(existing: ExistingObjects, declared: Collection[str], absent: Collection[str]) -> set[str]:
    """Return the ids of what the role has added for a key that is gone. An undeclared group keeps all."""
    unused = set()
    for name in existing.resources:
        match = _OWN_ID.fullmatch(name)
        if match and name not in declared and (match[1] or match[2]) in (*declared, *absent):
            unused |= {name, f"{name}-ban", f"{name}-on-members", f"{name}-not-remote"}
    return unused


def _find_unit(path: str, group: Group, configuration: Configuration) -> str:
    """Return the unit of the last service of a group, or '' without a service. Raises ValidationError."""
    agents = {entry["name"]: expand_resource(place, entry).agent for place, entry in list_resources(configuration)}
    for member in reversed(group.get("members") or []):
        kind, _colon, name = agents.get(member, "").rpartition(":")
        if kind == "systemd":
            return complete_unit_name(name)
        if name and name not in _NO_SERVICES:
            raise ValidationError(
                f"{path}.health_checks: a check can only restart a systemd unit, and the last service of the group is "
                f"{member} ({agents[member]}). Remove the check, and let the monitor of that agent ask the service"
            )
    return ""


def _monitor_quickly(resource: Resource, group: Group) -> Resource:
    """Pacemaker restarts a killed service only when its own monitor has seen that."""
    operations = resource.get("operations") or []
    is_unit = resource.get("service") or (resource.get("agent") or "").startswith("systemd:")
    has_monitor = any(operation["action"] == "monitor" for operation in operations)
    if resource["name"] in group["members"] and is_unit and not has_monitor:
        return {**resource, "operations": [*operations, QUICK_MONITOR]}
    return resource


def _build_check(name: str, check: HealthCheck, placement: Pairs) -> Resource:
    parameters: Pairs = {
        "command": shlex.join(build_command(check)),
        "url": check.get("url"),
        "user": check.get("user", "nobody"),
        "seconds": f"{check['timeout']:g}",
        "fall": check["fall"],
        "rise": check["rise"],
        "start_period": math.ceil(check["start_period"]),
        "primary_only": check["primary_only"],
        **placement,
    }
    operations = _list_operations(f"{round(check['interval'] * 1000)}ms", math.ceil(check["timeout"]))
    return Resource(name=name, agent=CHECK_AGENT, parameters=parameters, operations=operations)


def _build_cloud_address(group: str, address: CloudAddress) -> Resource:
    parameters: Pairs = {
        "assign_command": shlex.join(shlex.split(address["assign_command"])),
        "status_command": shlex.join(shlex.split(address.get("status_command", ""))) or None,
        "seconds": f"{address['timeout']:g}",
        "interval_seconds": str(address["interval"]),
    }
    operations = _list_operations("10s", 0)
    return Resource(name=CLOUD_ID_PREFIX + group, agent=CLOUD_AGENT, parameters=parameters, operations=operations)


def _list_operations(interval: str, try_s: int) -> list[Operation]:
    return [
        {"action": "monitor", "interval": interval, "timeout": f"{_ACTION_TIMEOUT_S + try_s}s"},
        {"action": "start", "interval": "0s", "timeout": f"{_ACTION_TIMEOUT_S}s"},
        # A failed stop would have the node fenced, and these agents hold no data.
        {"action": "stop", "interval": "0s", "timeout": f"{_ACTION_TIMEOUT_S}s", "on_fail": "ignore"},
    ]
