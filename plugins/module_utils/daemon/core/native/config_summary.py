# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The summary of a node's configuration. Peers use it to match groups and to report differences.

Every status carries the digest. The summary itself is sent periodically, and while a peer with another digest has
not confirmed it. Parsing never raises.
"""

from __future__ import annotations

import base64
import binascii
import hashlib
import json
import zlib
from dataclasses import dataclass
from typing import Any

from ...config.addresses import strip_derived_parts
from ...config.model import Address, Configuration, Group, Resource, Service

#: A summary that is longer after compression is not sent, because a status must fit into one datagram.
MAX_PACKED = 32 * 1024
MAX_UNPACKED = 1024 * 1024


@dataclass(frozen=True)
class ConfigSummary:
    """``groups`` in file order; ``settings``: directive -> value, of those that have to be the same on all nodes."""

    digest: str
    groups: tuple[Group, ...]
    settings: dict[str, str]
    packed: str = ""


def summarize_config(configuration: Configuration) -> ConfigSummary:
    """Build the summary of the local configuration."""
    settings = configuration.settings
    shared = {
        "node": " ".join(sorted(settings.nodes)),
        "keepalive": f"{settings.keepalive_ms}ms",
        "deadtime": f"{settings.deadtime_ms}ms",
        "initdead": f"{settings.initdead_ms}ms",
        "auto_failback": settings.auto_failback.value,
        "ping": " ".join(sorted(ping.name for ping in settings.pings)),
    }
    text = json.dumps(
        {"groups": [_encode_group(group) for group in configuration.groups], "settings": shared}, sort_keys=True
    )
    packed = base64.b64encode(zlib.compress(text.encode("utf-8", "surrogateescape"))).decode("ascii")
    digest = hashlib.sha256(text.encode("utf-8", "surrogateescape")).hexdigest()[:16]
    groups = tuple(_decode_group(_encode_group(group)) for group in configuration.groups)
    return ConfigSummary(digest, groups, shared, packed if len(packed) <= MAX_PACKED else "")


def parse_summary(digest: str, packed: str) -> ConfigSummary:
    """Parse a peer's compressed summary. Return an empty summary if it is invalid."""
    try:
        decompressor = zlib.decompressobj()
        json_bytes = decompressor.decompress(base64.b64decode(packed, validate=True), MAX_UNPACKED)
        encoded = json.loads(json_bytes.decode("utf-8", "surrogateescape"))
        groups = tuple(_decode_group(item) for item in encoded["groups"])
        settings = {str(name): str(value) for name, value in encoded["settings"].items()}
    except (binascii.Error, zlib.error, ValueError, LookupError, TypeError, AttributeError, RecursionError):
        return ConfigSummary(digest, (), {})
    return ConfigSummary(digest, groups, settings)


def _encode_group(group: Group) -> list[Any]:
    return [group.key, group.preferred, [_encode_resource(resource) for resource in group.resources]]


def _encode_resource(resource: Resource) -> Any:
    if not isinstance(resource, Address):
        return resource.text or resource.name
    address = strip_derived_parts(resource)
    return [address.ip, address.prefix, address.device]


def _decode_group(encoded: list[Any]) -> Group:
    key, preferred, resources = encoded
    return Group(str(key), str(preferred), tuple(_decode_resource(item) for item in resources))


def _decode_resource(encoded: Any) -> Address | Service:
    if not isinstance(encoded, list):
        return Service(str(encoded), text=str(encoded))
    ip, prefix, device = encoded
    return Address(str(ip), None if prefix is None else int(prefix), None if device is None else str(device))
