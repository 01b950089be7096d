# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a node was configured with, as it tells its peers: enough to know its groups again, and to say what differs.

An outline is known by its digest, which travels in every status. The outline itself travels while a peer with another
digest has not confirmed it, and now and then. Reading is total.
"""

from __future__ import annotations

import base64
import binascii
import hashlib
import json
import zlib
from dataclasses import dataclass
from typing import Any

from ...config.addresses import as_written
from ...config.model import Address, Configuration, Group, Resource, Service

#: An outline that is longer when packed is not sent: a status has to fit into one datagram.
MAX_PACKED = 32 * 1024
MAX_PLAIN = 1024 * 1024


@dataclass(frozen=True)
class Outline:
    """``groups`` in file order; ``settings``: directive -> value, of those that have to be the same on all nodes."""

    digest: str
    groups: tuple[Group, ...]
    settings: dict[str, str]
    packed: str = ""


def outline(configuration: Configuration) -> Outline:
    """Of our own configuration."""
    settings = configuration.settings
    shared = {
        "node": " ".join(sorted(settings.nodes)),
        "keepalive": f"{settings.keepalive_ms}ms",
        "deadtime": f"{settings.deadtime_ms}ms",
        "initdead": f"{settings.initdead_ms}ms",
        "auto_failback": settings.auto_failback.value,
        "ping": " ".join(sorted(ping.name for ping in settings.pings)),
    }
    text = json.dumps({"groups": [_told(group) for group in configuration.groups], "settings": shared}, sort_keys=True)
    packed = base64.b64encode(zlib.compress(text.encode("utf-8", "surrogateescape"))).decode("ascii")
    digest = hashlib.sha256(text.encode("utf-8", "surrogateescape")).hexdigest()[:16]
    groups = tuple(_group(_told(group)) for group in configuration.groups)
    return Outline(digest, groups, shared, packed if len(packed) <= MAX_PACKED else "")


def read(digest: str, packed: str) -> Outline:
    """What a peer told; without groups when it cannot be understood."""
    try:
        machine = zlib.decompressobj()
        plain = machine.decompress(base64.b64decode(packed, validate=True), MAX_PLAIN)
        told = json.loads(plain.decode("utf-8", "surrogateescape"))
        groups = tuple(_group(item) for item in told["groups"])
        settings = {str(name): str(value) for name, value in told["settings"].items()}
    except (binascii.Error, zlib.error, ValueError, LookupError, TypeError, AttributeError, RecursionError):
        return Outline(digest, (), {})
    return Outline(digest, groups, settings)


def _told(group: Group) -> list[Any]:
    return [group.key, group.preferred, [_written(resource) for resource in group.resources]]


def _written(resource: Resource) -> Any:
    if not isinstance(resource, Address):
        return resource.text or resource.name
    address = as_written(resource)
    return [address.ip, address.prefix, address.device]


def _group(told: list[Any]) -> Group:
    key, preferred, resources = told
    return Group(str(key), str(preferred), tuple(_resource(item) for item in resources))


def _resource(told: Any) -> Address | Service:
    if not isinstance(told, list):
        return Service(str(told), text=str(told))
    ip, prefix, device = told
    return Address(str(ip), None if prefix is None else int(prefix), None if device is None else str(device))
