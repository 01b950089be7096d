# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checksums of a configuration. They show whether the daemon runs what the files say, and whether the nodes agree.

All are SHA-256 (hex) of the parsed values, so spelling and comments have no effect. Secrets are left out, because
the status shows the checksums. The field names of ``model`` enter the checksum: do not rename them.
"""

from __future__ import annotations

import dataclasses
import enum
import hashlib
import json
from collections.abc import Mapping
from typing import Any

from .model import Configuration, Settings

#: raise when the normalised form changes its meaning
FORM = 1
#: what may rightly differ between the nodes of one cluster
_PER_NODE = (
    "media", "logging", "env", "respawns", "realtime", "rtprio", "watchdog", "fences", "serials", "health_checks",
    "cloud_commands",
)  # fmt: skip
#: Left out while they have their default. In an upgrade, daemons of two versions compare their checksums, so add
#: each new setting here, and remove none.
_OPTIONAL = (
    "take_used_addresses", "resource_timeout_ms", "watchdog", "fences", "serials", "monitor_interval_ms",
    "service_restarts", "reset_on_stop_failure", "network_answers_arp", "health_checks", "cloud_commands",
)  # fmt: skip
OPTIONAL_SHARED_SETTINGS = tuple(name for name in _OPTIONAL if name not in _PER_NODE)


def hash_configuration(configuration: Configuration) -> str:
    """Return the checksum of this node's whole configuration, except secrets."""
    return _hash_json(_normalize_configuration(configuration))


def hash_cluster_settings(configuration: Configuration) -> str:
    """Return the checksum of the settings that must be equal on all nodes.

    Links, logging, clients, scheduling and the order of the node lines are left out. The ports of the links count.
    """
    return _hash_json(select_cluster_settings(configuration))


def hash_files(configuration: Configuration) -> dict[str, str]:
    """Return a checksum of the cluster-wide settings for each of the three files."""
    shared = select_cluster_settings(configuration)
    parts = {"ha.cf": ("settings", "ports"), "authkeys": ("keys",), "haresources": ("groups",)}
    return {file: _hash_json({name: shared[name] for name in names}) for file, names in parts.items()}


def select_cluster_settings(configuration: Configuration) -> dict[str, Any]:
    """Return what must be equal on all nodes, as JSON values: ``settings``, ``ports``, ``keys`` and ``groups``."""
    normalized = _normalize_configuration(configuration)
    settings = normalized["settings"]
    normalized["ports"] = sorted({medium["port"] for medium in settings["media"]})
    for name in _PER_NODE:
        settings.pop(name, None)
    settings["nodes"] = sorted(settings["nodes"])
    return normalized


def _hash_json(normalized: Mapping[str, Any]) -> str:
    text = json.dumps({"form": FORM, **normalized}, sort_keys=True, separators=(",", ":"))
    return hashlib.sha256(text.encode("utf-8")).hexdigest()


def _normalize_configuration(configuration: Configuration) -> dict[str, Any]:
    settings = _to_json_value(configuration.settings)
    del settings["parameters"]  # the same values again, as they were spelt
    for name in _OPTIONAL:
        if getattr(configuration.settings, name) == getattr(Settings, name):
            del settings[name]
    for client in settings["respawns"]:
        if not client["vital"]:
            del client["vital"]
    for device in settings.get("fences", ()):
        del device["lines"]
    for medium, source in zip(settings["media"], configuration.settings.media):
        medium["kind"] = type(source).__name__.lower()
    ring = configuration.keyring
    return {
        "settings": settings,
        "keys": {
            "active": ring.active,
            "methods": sorted((key.id, key.method.value) for key in ring.keys if ring.key(key.id) is key),
        },
        "groups": [
            {
                "key": group.key,
                "preferred": group.preferred,
                "resources": [_to_json_value(item) for item in group.resources],
            }
            for group in configuration.groups
        ],
    }


def _to_json_value(item: Any) -> Any:
    if isinstance(item, enum.Enum):
        return item.value
    if dataclasses.is_dataclass(item) and not isinstance(item, type):
        return {field.name: _to_json_value(getattr(item, field.name)) for field in dataclasses.fields(item)}
    if isinstance(item, (tuple, list)):
        return [_to_json_value(part) for part in item]
    if isinstance(item, dict):
        return {str(key): _to_json_value(value) for key, value in item.items()}
    return item
