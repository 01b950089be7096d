# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lists the objects of a live CIB that a declaration may refer to."""

from __future__ import annotations

import re
from collections.abc import Collection, Iterable, Mapping
from dataclasses import dataclass, field, replace
from xml.etree.ElementTree import Element

from . import fencing
from .elements import (
    LINK_FENCE_DEVICE,
    LINK_ID_PREFIX,
    find_resources,
    find_secret_names,
    get_id,
    list_bundled_ids,
    list_section_sets,
    read_agent_name,
    read_pairs,
)
from .schema import RENAMED_IN, RENAMED_PROPERTIES

#: the id of the property maintenance-mode if a run of the role has set it
RUN_MAINTENANCE_ID = "steadfast-maintenance-mode"


@dataclass(frozen=True)
class ExistingObjects:
    """The names of what the cluster has already, declared or not."""

    nodes: Collection[str] = ()
    #: the nodes that need a fence device
    members: Collection[str] = ()
    resources: Collection[str] = ()
    #: the resources that are bundles which were made by hand, or in one
    bundled: Collection[str] = ()
    fence_devices: fencing.DeviceTargets = field(default_factory=dict)
    #: whether nodes self-fence with a watchdog
    watchdog: bool = False
    tags: Collection[str] = ()
    acl_roles: Collection[str] = ()
    #: resource or alert -> names of its secret parameters
    secrets: Mapping[str, Collection[str]] = field(default_factory=dict)
    properties: Mapping[str, str] = field(default_factory=dict)
    has_remote_nodes: bool = False
    #: the fence devices that have a delay
    delayed_devices: Collection[str] = ()
    #: constraint of a link monitor -> its resource
    link_constraints: Mapping[str, str] = field(default_factory=dict)

    def with_members(self, members: Collection[str]) -> ExistingObjects:
        """Return a copy with the nodes that are, or will be, members."""
        return replace(self, nodes=tuple(dict.fromkeys((*self.nodes, *members))), members=tuple(members))

    def for_full_scope(self) -> ExistingObjects:
        """Return only what stays when everything undeclared is removed: nodes, bundles and secrets."""
        return ExistingObjects(nodes=self.nodes, members=self.members, resources=self.bundled, secrets=self.secrets)


def find_existing_objects(cib: Element) -> ExistingObjects:
    """Return the names of the nodes, resources, fence devices, tags and ACL roles of a CIB."""
    resources = find_resources(cib)
    nodes = [node.get("uname", "") for node in cib.findall("configuration/nodes/node")]
    if nodes:
        nodes += find_remote_nodes(resources)
    devices = [resource for resource in resources if resource.get("class") == "stonith"]
    return ExistingObjects(
        nodes=tuple(dict.fromkeys(nodes)),
        resources=tuple(map(get_id, resources)),
        bundled=list_bundled_ids(cib),
        fence_devices={get_id(device): fencing.read_targets(device) for device in devices},
        watchdog=fencing.has_watchdog(read_properties(cib)),
        tags=tuple(map(get_id, cib.findall("configuration/tags/tag"))),
        acl_roles=tuple(map(get_id, cib.findall("configuration/acls/acl_role"))),
        secrets=find_secret_names(cib),
        properties=read_properties(cib),
        has_remote_nodes=bool(find_remote_nodes(resources)),
        delayed_devices=tuple(map(get_id, filter(fencing.has_own_delay, devices))),
        link_constraints={
            get_id(location): location.get("rsc", "")
            for location in cib.findall("configuration/constraints/rsc_location")
            if get_id(location).startswith(LINK_ID_PREFIX)
        },
    )


def read_properties(cib: Element) -> dict[str, str]:
    """Return the cluster properties of a CIB. See ``drop_ignored_properties``."""
    pairs = [pair for entry in list_section_sets(cib, "crm_config") for pair in entry.findall("nvpair")]
    return drop_ignored_properties({pair.get("name", ""): pair.get("value", "") for pair in reversed(pairs)})


def drop_ignored_properties(properties: Mapping[str, str]) -> dict[str, str]:
    """Return properties without the new names that the coordinator does not know, or else the old ones that lose."""
    version = re.match(r"(\d+)\.(\d+)\.(\d+)", properties.get("dc-version", ""))
    if version and tuple(map(int, version.groups())) < RENAMED_IN:
        ignored = set(RENAMED_PROPERTIES.values())
    else:
        ignored = {old for old, new in RENAMED_PROPERTIES.items() if new in properties}
    return {name: value for name, value in properties.items() if name not in ignored}


def is_in_run_maintenance(cib: Element) -> bool:
    """Return whether the cluster is in a maintenance mode that the next run of the role would end."""
    return cib.find(f"configuration/crm_config//nvpair[@id='{RUN_MAINTENANCE_ID}']") is not None


def find_remote_nodes(resources: Iterable[Element]) -> list[str]:
    """Return the names of the remote and guest nodes that these resources add to the cluster."""
    names = []
    for resource in resources:
        if read_agent_name(resource) == "ocf:pacemaker:remote":
            names.append(get_id(resource))
        guest = read_pairs(resource, "meta_attributes").get("remote-node")
        if guest:
            names.append(guest)
    return names


def uses_remote_key(cib: Element) -> bool:
    """Return whether a CIB has a remote node, a guest node, or a bundle that runs Pacemaker Remote."""
    has_bundled_agent = cib.find("configuration/resources/bundle/primitive") is not None
    return has_bundled_agent or bool(find_remote_nodes(find_resources(cib)))


def read_member_names(cib: Element) -> dict[str, str]:
    """Return node id -> name for the nodes of a CIB, without remote nodes."""
    nodes = [node for node in cib.findall("configuration/nodes/node") if node.get("type") != "remote"]
    return {get_id(node): node.get("uname", "") for node in nodes if get_id(node).isdigit()}


def list_fencing_ids(cib: Element) -> list[str]:
    """Return the ids of the fence devices, and of the fence levels that the role has not added by itself."""
    levels = cib.findall("configuration/fencing-topology/fencing-level")
    devices = cib.findall("configuration/resources//primitive[@class='stonith']")
    return [
        get_id(entry) for entry in (*devices, *levels) if LINK_FENCE_DEVICE not in entry.get("devices", "").split(",")
    ]


def find_unfenced_members(cib: Element) -> list[str]:
    """Return the members of a CIB that no fence device covers."""
    existing = find_existing_objects(cib)
    levels = cib.findall("configuration/fencing-topology/fencing-level")
    members = read_member_names(cib).values()
    return fencing.find_unfenced_nodes(members, existing.fence_devices, levels, watchdog=existing.watchdog)
