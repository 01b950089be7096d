# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The CIB variables of the role, without the prefix ``pacemaker_``.

The role's argument specs document each key, and check keys, types and choices before this package sees them.
An option that is not set is missing or None.
"""

from __future__ import annotations

from typing import Optional, TypedDict, Union

from .....pipeline.variables.cloud_address import CloudAddress
from .....pipeline.variables.health_checks import HealthCheck

Scalar = Union[str, int, float, bool]
#: name-value pairs whose names Pacemaker or an agent defines
Pairs = dict[str, Optional[Scalar]]
#: resource or alert -> its secret parameters. None removes a secret.
Secrets = dict[str, Pairs]


class Operation(TypedDict, total=False):
    """An entry of ``operations``."""

    action: str
    interval: Optional[str]
    timeout: Optional[str]
    role: Optional[str]
    on_fail: Optional[str]
    start_delay: Optional[str]
    enabled: Optional[bool]
    parameters: Optional[Pairs]


class Vip(TypedDict, total=False):
    """The shortcut for ocf:heartbeat:IPaddr2."""

    address: str
    prefix: Optional[int]
    device: Optional[str]


class Service(TypedDict):
    """The shortcut for a systemd unit."""

    unit: str


class Filesystem(TypedDict, total=False):
    """The shortcut for ocf:heartbeat:Filesystem."""

    device: str
    directory: str
    type: str
    options: Optional[str]


class Named(TypedDict, total=False):
    """An entry whose name becomes an id in the CIB."""

    name: str
    description: Optional[str]


class Primitive(Named, total=False):
    """The options that resources and fence devices have in common."""

    agent: Optional[str]
    parameters: Optional[Pairs]
    meta: Optional[Pairs]
    utilization: Optional[Pairs]
    operations: Optional[list[Operation]]
    recommended_operations: Optional[bool]


class Resource(Primitive, total=False):
    """An entry of ``resources``."""

    vip: Optional[Vip]
    service: Optional[Service]
    filesystem: Optional[Filesystem]


class FenceDevice(Primitive, total=False):
    """An entry of ``fence_devices``."""

    nodes: Optional[list[str]]
    ports: Optional[Pairs]


class GroupAgents(TypedDict, total=False):
    """The keys of a group or web server for which the role adds agents of its own."""

    health_checks: list[HealthCheck]
    cloud_address: CloudAddress


class WebServer(Vip, GroupAgents, total=False):
    """An entry of ``web_servers``."""

    name: str
    unit: str
    start_timeout: Optional[str]
    stop_timeout: Optional[str]
    meta: Optional[Pairs]


class Group(Named, GroupAgents, total=False):
    """An entry of ``groups``."""

    members: list[str]
    meta: Optional[Pairs]


class Clone(Named, total=False):
    """An entry of ``clones``."""

    resource: str
    promotable: Optional[bool]
    meta: Optional[Pairs]


class DateExpression(TypedDict, total=False):
    """A condition on the time."""

    operation: str
    start: Optional[str]
    end: Optional[str]
    duration: Optional[Pairs]
    date_spec: Optional[Pairs]


class Expression(TypedDict, total=False):
    """A condition of a rule: on a node attribute, on the time, or another rule."""

    attribute: Optional[str]
    operation: Optional[str]
    value: Optional[Scalar]
    type: Optional[str]
    value_source: Optional[str]
    date: Optional[DateExpression]
    rule: Optional[CibRule]


class CibRule(TypedDict, total=False):
    """The rule of a location constraint."""

    score: Optional[str]
    score_attribute: Optional[str]
    role: Optional[str]
    operator: Optional[str]
    expressions: list[Expression]


class ResourceSet(TypedDict, total=False):
    """An entry of ``sets``."""

    resources: list[str]
    sequential: Optional[bool]
    require_all: Optional[bool]
    action: Optional[str]
    role: Optional[str]


class Location(TypedDict, total=False):
    """An entry of ``locations``."""

    name: Optional[str]
    resource: Optional[str]
    resources: Optional[list[str]]
    pattern: Optional[str]
    node: Optional[str]
    score: Optional[str]
    role: Optional[str]
    discovery: Optional[str]
    rule: Optional[CibRule]


#: An entry of ``colocations``. 'with' is a keyword, so this cannot be a class.
Colocation = TypedDict(
    "Colocation",
    {
        "name": Optional[str],
        "resource": Optional[str],
        "with": Optional[str],
        "score": Optional[str],
        "role": Optional[str],
        "with_role": Optional[str],
        "node_attribute": Optional[str],
        "influence": Optional[bool],
        "sets": Optional[list[ResourceSet]],
    },
    total=False,
)


class Order(TypedDict, total=False):
    """An entry of ``orders``."""

    name: Optional[str]
    first: Optional[str]
    then: Optional[str]
    first_action: Optional[str]
    then_action: Optional[str]
    kind: Optional[str]
    symmetrical: Optional[bool]
    sets: Optional[list[ResourceSet]]


class NodeAttribute(TypedDict):
    """Selects the nodes of a fence level."""

    name: str
    value: str


class FenceLevel(TypedDict, total=False):
    """An entry of ``fence_levels``."""

    node: Optional[str]
    pattern: Optional[str]
    attribute: Optional[NodeAttribute]
    level: int
    devices: list[str]


class Recipient(Named, total=False):
    """An entry of ``recipients``. Its name is optional."""

    value: str
    options: Optional[Pairs]
    meta: Optional[Pairs]


class Alert(Named, total=False):
    """An entry of ``alerts``."""

    path: str
    options: Optional[Pairs]
    meta: Optional[Pairs]
    select: Optional[list[str]]
    attributes: Optional[list[str]]
    recipients: Optional[list[Recipient]]


class Permission(TypedDict, total=False):
    """An entry of ``permissions``."""

    kind: str
    xpath: Optional[str]
    reference: Optional[str]
    object_type: Optional[str]
    attribute: Optional[str]
    description: Optional[str]


class AclRole(Named, total=False):
    """An entry of ``acl_roles``."""

    permissions: Optional[list[Permission]]


class AclSubject(TypedDict):
    """An entry of ``acl_users`` or ``acl_groups``."""

    name: str
    roles: list[str]


class Tag(TypedDict):
    """An entry of ``tags``."""

    name: str
    members: list[str]


class Configuration(TypedDict, total=False):
    """All variables that describe the CIB."""

    without_fencing: str
    properties: Pairs
    default_properties: Pairs
    resource_defaults: Pairs
    default_resource_defaults: Pairs
    operation_defaults: Pairs
    node_attributes: dict[str, Pairs]
    node_utilization: dict[str, Pairs]
    web_servers: list[WebServer]
    resources: list[Resource]
    groups: list[Group]
    clones: list[Clone]
    locations: list[Location]
    colocations: list[Colocation]
    orders: list[Order]
    fence_devices: list[FenceDevice]
    fence_levels: list[FenceLevel]
    fence_delay: int
    link_monitor_enabled: bool
    alerts: list[Alert]
    acl_roles: list[AclRole]
    acl_users: list[AclSubject]
    acl_groups: list[AclSubject]
    tags: list[Tag]
    absent: list[str]


CONFIGURATION_KEYS = tuple(Configuration.__annotations__)
