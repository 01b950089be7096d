# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decides whether the sessions of a cluster are encrypted, and with which key."""

from __future__ import annotations

import secrets
from typing import Optional

from ....pipeline.errors import ValidationError
from ..types import TomcatCluster
from .catalina.encryption import KEY_BYTES, is_encrypted
from .states import collect_instances


def get_switch(cluster: TomcatCluster) -> Optional[bool]:
    """Return ``tomcat_encryption_enabled``; None if no host sets it. Raises ValidationError."""
    tomcats = [node.params["tomcat"] for node in cluster.nodes.values() if node.params["tomcat"]]
    switches = {tomcat["encryption_enabled"] for tomcat in tomcats} - {None}
    if len(switches) > 1:
        raise ValidationError("the hosts disagree on tomcat_encryption_enabled. Set it for the whole group")
    return next(iter(switches), None)


def choose_replication_key(cluster: TomcatCluster) -> str:
    """Return the key that the nodes have, or a new one. Return '' for no encryption. Raises ValidationError."""
    tomcats = {host: node.params["tomcat"] for host, node in cluster.nodes.items() if node.params["tomcat"]}
    hosts_by_key = {tomcat["stored_key"]: host for host, tomcat in tomcats.items() if tomcat["stored_key"]}
    is_enabled = get_switch(cluster)
    if is_enabled is None:
        is_enabled = bool(hosts_by_key) or _follows_with_encryption(cluster)
    if not is_enabled:
        return ""
    # A new key ends all sessions, so a rotation makes one only if it is named.
    is_rotated = cluster.request.verb == "rotate" and "replication" in cluster.request.secrets
    if is_rotated or not hosts_by_key:
        return secrets.token_hex(KEY_BYTES)
    if len(hosts_by_key) > 1:
        raise ValidationError(
            f"{' and '.join(sorted(hosts_by_key.values()))} have different keys for their sessions. Run "
            "steadfast.ha.tomcat_rotate -e ha_secrets=replication"
        )
    return next(iter(hosts_by_key))


def _follows_with_encryption(cluster: TomcatCluster) -> bool:
    """Return whether the Tomcats encrypt now, or have never shared a session."""
    instances = collect_instances(cluster.states)
    if any(instance["replication"] for instance in instances.values()):
        return any(is_encrypted(instance["replication"]) for instance in instances.values())
    # One that is down or masked may replicate without encryption.
    recorded = {name for state in cluster.states.values() for name in state["tomcats"]}
    return all(name in instances and instances[name]["port"] for name in recorded)
