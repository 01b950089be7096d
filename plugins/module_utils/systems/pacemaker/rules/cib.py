# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the resources and properties of the CIB. It has secrets, so their checks run on a node."""

from __future__ import annotations

from collections.abc import Iterator, Sequence

from ....catalogue.finding import Finding
from ....catalogue.remedy import ValueAdvice
from ....catalogue.rule import Rule
from ..config.cib.elements import Primitive, get_id
from ..config.cib.link_monitors import LINK_AGENT
from ..config.cib.schema import parse_boolean, parse_duration_ms
from ..config.cib.setup import Setup
from ..config.corosync.parser import list_nodes
from ..types import PacemakerRule
from .files import MANUAL, InCib

_MONITOR_LINK = ValueAdvice(
    "The shortcut needs pacemaker_link_monitor_enabled: true",
    "pacemaker_link_monitor_enabled",
    value=True,
    instead="It counts only for addresses of the shortcut",
)
_LOCAL_FILESYSTEMS = ("ext2", "ext3", "ext4", "xfs", "btrfs")


def _check_cloned_filesystem(setup: Setup) -> Iterator[Finding]:
    for primitive in setup.primitives:
        kind = primitive.parameters.get("fstype")
        is_forced = parse_boolean(primitive.parameters.get("force_clones"))
        if primitive.mount_point and primitive.is_cloned and kind in _LOCAL_FILESYSTEMS and not is_forced:
            yield Finding(
                "",
                f"{primitive.name} is cloned, and {kind} is destroyed when two nodes mount it",
                subject=primitive.name,
                stake="data",
                remedy="Take it out of the clone. If each node has a disk of its own, set its parameter force_clones",
            )


def _check_duplicate_addresses(setup: Setup) -> Iterator[Finding]:
    owners = {
        address: f"the node {node.name}" for _id, node in list_nodes(setup.keys) for address in node.addresses.values()
    }
    for primitive in setup.primitives:
        if primitive.address in owners:
            text = f"{primitive.name} has the address {primitive.address}, which belongs to {owners[primitive.address]}"
            yield Finding("", text, subject=f"{primitive.name}/{primitive.address}", remedy="Choose a free address")
        elif primitive.address:
            owners[primitive.address] = f"the resource {primitive.name}"


def _check_duplicate_units(setup: Setup) -> Iterator[Finding]:
    owners: dict[str, str] = {}
    for primitive in setup.primitives:
        if primitive.unit and owners.setdefault(primitive.unit, primitive.name) != primitive.name:
            yield Finding(
                "",
                f"{owners[primitive.unit]} and {primitive.name} both manage {primitive.unit}, so each stops the "
                "service of the other",
                subject=f"{primitive.name}/{primitive.unit}",
                remedy="For a second address of one service, add a vip to its group",
            )


_RESOURCE_CONFLICT: PacemakerRule = Rule(
    "resource-conflict",
    "high",
    "failover",
    needs=["files"],
    check=InCib([_check_cloned_filesystem, _check_duplicate_addresses, _check_duplicate_units]),
    title="An address, a unit or a disk is used twice",
    consequence="The resources stop each other, or destroy the filesystem",
    remedy="Give each address, unit and local filesystem to one resource",
    source=MANUAL,
)


def _check_monitors(setup: Setup) -> Iterator[Finding]:
    default = setup.read_defaults("op_defaults").get("enabled")
    for primitive in setup.primitives:
        operations = primitive.element.findall("operations/op[@name='monitor']")
        monitors = [monitor for monitor in operations if parse_duration_ms(monitor.get("interval", "0")) != 0]
        is_monitored = any(parse_boolean(monitor.get("enabled", default)) is not False for monitor in monitors)
        # a template may have the operations
        if not is_monitored and primitive.agent:
            yield Finding(
                "",
                f"{primitive.name} has no enabled monitor, so its failure goes unnoticed",
                subject=primitive.name,
                # An operator pauses a monitor for some work.
                is_intended=bool(monitors),
                # The loss of a machine is noticed without it.
                critical_hosts=(),
            )


_RESOURCE_WITHOUT_MONITOR: PacemakerRule = Rule(
    "resource-without-monitor",
    "high",
    "failover",
    needs=["files"],
    check=InCib([_check_monitors]),
    title="A resource has no monitor",
    consequence="Its failure goes unnoticed",
    remedy="Add a monitor operation, or enable it",
    source=MANUAL,
)


def _get_link_attribute(primitive: Primitive) -> str:
    """Return the node attribute in which a resource reports the connection of its node, or ''."""
    defaults = {
        LINK_AGENT: f"{primitive.name}-down",
        "ocf:pacemaker:ping": "pingd",
        "ocf:heartbeat:ethmonitor": f"ethmonitor-{primitive.parameters.get('interface')}",
    }
    return primitive.parameters.get("name", defaults[primitive.agent]) if primitive.agent in defaults else ""


def _check_link_monitors(setup: Setup) -> Iterator[Finding]:
    """Yield each VIP that would not leave a node whose cable is out.

    With one link, the node loses its membership together with its cable.
    """
    if all(len(node.addresses) < 2 for _id, node in list_nodes(setup.keys)):
        return
    attributes = set(map(_get_link_attribute, setup.primitives)) - {""}
    rules = [
        location
        for location in setup.cib.findall("configuration/constraints/rsc_location[rule]")
        if any(entry.get("attribute", entry.get("score-attribute")) in attributes for entry in location.iter())
    ]
    with_rule = {name for rule in rules for name in (rule.get("rsc"), *map(get_id, rule.iter("resource_ref")))}
    for primitive in setup.primitives:
        if primitive.address and with_rule.isdisjoint(primitive.containers):
            yield Finding(
                "",
                f"{primitive.name} stays on a node whose cable is out",
                subject=primitive.name,
                remedy="Add a ping resource with a location rule, or declare it with the shortcut vip. "
                f"{_MONITOR_LINK.text}",
            )


_ADDRESS_WITHOUT_LINK_MONITOR: PacemakerRule = Rule(
    "address-without-link-monitor",
    "medium",
    "failover",
    needs=["files"],
    check=InCib([_check_link_monitors]),
    title="An address does not follow the loss of its network",
    consequence="The other link keeps the node in the cluster, and clients get no answer",
    remedy="Add a ping or ethmonitor resource with a location rule",
    advises=[_MONITOR_LINK],
    source=MANUAL,
)


RULES: Sequence[PacemakerRule] = (
    _RESOURCE_CONFLICT,
    _RESOURCE_WITHOUT_MONITOR,
    _ADDRESS_WITHOUT_LINK_MONITOR,
)
