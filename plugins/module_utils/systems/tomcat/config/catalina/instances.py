# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out the names, routes, addresses and ports of instances."""

from __future__ import annotations

import hashlib
import re
from collections.abc import Mapping, Sequence

from .....pipeline.errors import ErrorMessage, ValidationError, suggest
from ..ports import is_wildcard
from .schema import check_name
from .types import Attributes, HostSettings, InstanceEntry, Ports, TomcatInstance

#: The ports of the first instance. The shutdown port is off, because every local user could stop Tomcat through it.
FIRST_PORTS: Mapping[str, int] = {"http": 8080, "ajp": 8009, "cluster": 4000, "shutdown": -1}
_NAME = re.compile(r"[a-z][a-z0-9-]{0,30}")
_ROUTE = re.compile(r"[A-Za-z0-9_-]{1,60}")


def compute_ports(position: int, first_ports: Attributes, step: int, entry: InstanceEntry) -> dict[str, int]:
    """Return kind -> port for the entry at this position of ``tomcat_instances``. Raises ValidationError."""
    where = f"instance {entry.get('name')}"
    first = {**FIRST_PORTS, **_parse_ports("tomcat_ports", first_ports)}
    ports = {kind: port + position * (step or 100) if port > 0 else -1 for kind, port in first.items()}
    ports.update(_parse_ports(f"{where}: ports", entry.get("ports") or {}))
    for kind, port in ports.items():
        if not (0 < port < 65536 or (port == -1 and kind in ("shutdown", "http"))):
            raise ValidationError(ErrorMessage(f"{where}: {kind} port {port} is outside 1-65535", "out-of-range"))
    return ports


def _parse_ports(where: str, ports: Attributes) -> dict[str, int]:
    for kind, port in ports.items():
        if not re.fullmatch(r"-?\d+", str(port)):
            raise ValidationError(ErrorMessage(f"{where}: {kind} must be a number, not {port!r}", "wrong-type"))
    return {check_name(where, kind, FIRST_PORTS): int(str(port)) for kind, port in ports.items()}


def _check_address(host: str, variable: str, address: str) -> str:
    if not address:
        raise ValidationError(f"{host}: its address is not known. It is down, or has no default route. Set {variable}")
    if is_wildcard(address) or not re.fullmatch(r"[A-Za-z0-9:][A-Za-z0-9_.:%-]*", address):
        raise ValidationError(
            f"{host}: {variable} must be one address at which other hosts reach this host, not {address}"
        )
    return address


def _compute_route(host: str, entry: InstanceEntry, is_only_instance: bool) -> str:
    """Return the jvmRoute of an instance: the user's, or one made of host and name. Raises ValidationError.

    A route has no dots: mod_jk reads them as separators in a worker's name, and in a session id.
    """
    if route := str(entry.get("route") or ""):
        if not _ROUTE.fullmatch(route):
            raise ValidationError(
                f"{host}: route {route!r} of instance {entry['name']} may have up to 60 letters, digits, - and _ only"
            )
        return route
    route = re.sub(r"[^A-Za-z0-9_-]", "-", host if is_only_instance else f"{host}-{entry['name']}")
    return route if len(route) <= 60 else f"{route[:51]}-{hashlib.sha256(route.encode()).hexdigest()[:8]}"


def _select_applications(host: str, entry: InstanceEntry, settings: HostSettings) -> list[str]:
    known = [application["name"] for application in settings["applications"]]
    names = entry.get("applications", known)
    for name in names:
        if name not in known:
            raise ValidationError(
                f"{host}: instance {entry['name']}: tomcat_applications has no {suggest(name, known)}"
            )
    return names


def list_instances(host: str, settings: HostSettings) -> list[TomcatInstance]:
    """Return the instances of one host. Raises ValidationError for invalid or duplicate names and ports."""
    entries = settings["instances"]
    if not entries:
        raise ValidationError(f"{host}: tomcat_instances is empty. To remove the host, take it out of the group")
    address = _check_address(host, "tomcat_address", settings["address"])
    cluster_address = _check_address(host, "tomcat_cluster_address", settings["cluster_address"] or address)
    instances: list[TomcatInstance] = []
    port_owners: dict[int, str] = {}
    for position, entry in enumerate(entries):
        name = str(entry.get("name") or "")
        if not _NAME.fullmatch(name):
            raise ValidationError(
                f"{host}: invalid instance name {name!r}. Use lower-case letters, digits and -, and start with a letter"
            )
        if name in (instance["name"] for instance in instances):
            raise ValidationError(f"{host}: two instances are called {name}. Rename one")
        ports = compute_ports(position, settings["ports"], settings["port_step"], entry)
        for kind, port in ports.items():
            owner = f"the {kind} port of {name}"
            if port > 0 and port_owners.setdefault(port, owner) != owner:
                raise ValidationError(f"{host}: {port_owners[port]} and {owner} are both {port}. Change one")
        instances.append(
            TomcatInstance(
                id=f"{host}/{name}",
                host=host,
                name=name,
                route=_compute_route(host, entry, len(entries) == 1),
                address=address,
                cluster_address=cluster_address,
                ports=Ports(http=ports["http"], ajp=ports["ajp"], cluster=ports["cluster"], shutdown=ports["shutdown"]),
                applications=_select_applications(host, entry, settings),
            )
        )
    return instances


def check_unique_instances(instances: Sequence[TomcatInstance]) -> None:
    """Raise ValidationError if two instances have the same route, or the same AJP address and port."""
    owners: dict[str, str] = {}
    for instance in instances:
        endpoint = f"{instance['address']}:{instance['ports']['ajp']}"
        for what in (f"the route {instance['route']}", f"the AJP address {endpoint}"):
            if owners.setdefault(what, instance["id"]) != instance["id"]:
                raise ValidationError(f"{owners[what]} and {instance['id']} both have {what}. Give each its own")


def compute_unique_id(route: str) -> str:
    """Return the ``uniqueId`` of a static member: 16 signed bytes in braces."""
    digest = hashlib.md5(f"steadfast/{route}".encode(), usedforsecurity=False).digest()
    return "{" + ",".join(str(byte - 256 if byte > 127 else byte) for byte in digest) + "}"
