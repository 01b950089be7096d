# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the former action cluster_plan has to know of the role node. Goes away with that action."""

from __future__ import annotations

import dataclasses
from collections.abc import Mapping
from typing import Any

from ..module_utils.common.cluster import Cluster
from ..module_utils.systems.node.prerequisites.networks import predict_interfaces
from .cluster import plain
from .play import list_systems

_PRECONDITIONS = ("network", "watchdog", "disks", "packages", "services")


def unmet_needs(system: str, needs: Mapping[str, Any], play: Any, variables: Mapping[str, Any]) -> list[str]:
    """Return a warning if a system needs something of the role node, and that role does not see the system."""
    wanted = [name for name, value in needs.items() if value and name != "addresses"]
    if not wanted or ("__node_plan" in variables and system in dict(list_systems(play))):
        return []
    return [
        f"{system} needs settings that this play does not make: {', '.join(wanted)}. "
        f"List steadfast.ha.node and then steadfast.ha.{system} under 'roles:', or make these settings yourself"
    ]


def _details(variables: Mapping[str, Any]) -> Any:
    return plain((variables.get("__node_plan") or {}).get("details", {"pending": [], "new_networks": {}}))


def ends_after_draft(variables: Mapping[str, Any], is_check_mode: bool) -> bool:
    """Tell whether a system only has its variables checked, because the role node has not prepared the nodes yet."""
    if variables.get("__node_is_checking"):
        return True
    return is_check_mode and any(name in _details(variables)["pending"] for name in _PRECONDITIONS)


def prepared(known: Cluster, variables: Mapping[str, Any]) -> Cluster:
    """Return the cluster with the interfaces that the role node is going to configure."""
    states = dict(known.states)
    for host, networks in _details(variables)["new_networks"].items():
        if host in states:
            interfaces, default = predict_interfaces(states[host].get("interfaces") or {}, networks)
            states[host] = {
                **states[host],
                "interfaces": interfaces,
                **({"default_interface": default} if default else {}),
            }
    return dataclasses.replace(known, states=states)
