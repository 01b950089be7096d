# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Named rules for a CIB together with its corosync.conf. They need no variables, so they hold for any cluster."""

from __future__ import annotations

from collections.abc import Callable, Iterator
from dataclasses import dataclass
from typing import NamedTuple
from xml.etree.ElementTree import Element

from ..corosync import qdevice
from ..corosync.parser import Keys, get_number, list_nodes
from . import fencing
from .elements import Primitive, get_id, list_primitives, read_pairs
from .existing import is_in_run_maintenance, read_properties
from .link_monitors import LINK_AGENT
from .schema import parse_boolean, parse_duration_ms

_LOCAL_FILESYSTEMS = ("ext2", "ext3", "ext4", "xfs", "btrfs")


@dataclass(frozen=True)
class Setup:
    """A CIB and the settings of its corosync.conf: the input of the rules."""

    cib: Element
    #: the keys of corosync.conf
    keys: Keys

    @property
    def members(self) -> list[str]:
        """The node names in corosync.conf."""
        return [node.name for _id, node in list_nodes(self.keys)]

    @property
    def primitives(self) -> list[Primitive]:
        """All primitives, without fence devices."""
        primitives = list_primitives(self.cib.findall("configuration/resources/*"))
        return [primitive for primitive in primitives if not primitive.agent.startswith("stonith:")]

    @property
    def devices(self) -> list[Element]:
        """All fence devices."""
        return self.cib.findall("configuration/resources//primitive[@class='stonith']")

    @property
    def levels(self) -> list[Element]:
        """All fence levels."""
        return self.cib.findall("configuration/fencing-topology/fencing-level")

    def is_disabled(self, name: str) -> bool:
        """Return whether a cluster property is set to false."""
        properties = read_properties(self.cib)
        # Newer versions of Pacemaker have fencing-enabled for stonith-enabled.
        return parse_boolean(properties.get(name.replace("stonith-", "fencing-"), properties.get(name))) is False

    def read_defaults(self, section: str) -> dict[str, str]:
        """Return the pairs of rsc_defaults or op_defaults."""
        element = self.cib.find(f"configuration/{section}")
        return {} if element is None else read_pairs(element, "meta_attributes")


class Violation(NamedTuple):
    """A rule that does not hold."""

    rule: str
    message: str
    #: whether it can lose data, or let a resource run twice
    is_dangerous: bool


def do_both_halves_fence(keys: Keys, no_quorum_policy: str) -> bool:
    """Return whether the cluster has two nodes, and each of them fences the other after a split."""
    return len(list_nodes(keys)) == 2 and (bool(get_number(keys, "quorum.two_node")) or no_quorum_policy == "ignore")


def _check_fencing_enabled(setup: Setup) -> Iterator[str]:
    if setup.is_disabled("stonith-enabled"):
        yield (
            "fencing is off, so after a split or a hang two nodes can run the same resource. "
            "Declare pacemaker_fence_devices, and remove pacemaker_without_fencing"
        )


def _check_fence_coverage(setup: Setup) -> Iterator[str]:
    if setup.is_disabled("stonith-enabled"):
        return
    targets = {get_id(device): fencing.read_targets(device) for device in setup.devices}
    watchdog = fencing.has_watchdog(read_properties(setup.cib))
    for node in fencing.find_unfenced_nodes(setup.members, targets, setup.levels, watchdog=watchdog):
        yield f"no started fence device covers {node}, so the cluster blocks if it fails. Add or enable a device"


def _check_fence_race(setup: Setup) -> Iterator[str]:
    """Yield a message if both nodes of a pair have the same fence delay, and so can switch each other off."""
    properties = read_properties(setup.cib)
    if setup.is_disabled("stonith-enabled") or not do_both_halves_fence(
        setup.keys, properties.get("no-quorum-policy", "")
    ):
        return
    has_priorities = setup.cib.find("configuration//meta_attributes/nvpair[@name='priority']") is not None
    if fencing.has_priority_delay(properties) and has_priorities:
        return
    delays = set()
    for node in setup.members:
        devices = list(filter(fencing.is_power_device, fencing.list_first_devices(node, setup.devices, setup.levels)))
        if not devices or any(map(fencing.has_random_delay, devices)):
            return
        delays.add(max(fencing.read_delay_ms(device, node) for device in devices))
    if len(delays) == 1:
        first = min(setup.members)
        yield (
            f"after a split, {' and '.join(setup.members)} fence each other at the same time, and both may stay off. "
            f"Set 'pcmk_delay_base: {first}:10s' on the device of {first}, and no delay for the other node"
        )


def _check_watchdog_quorum(setup: Setup) -> Iterator[str]:
    properties = read_properties(setup.cib)
    has_other_device = any(device.get("type") != "fence_watchdog" for device in setup.devices)
    keeps_running = do_both_halves_fence(setup.keys, properties.get("no-quorum-policy", ""))
    if fencing.has_watchdog(properties) and keeps_running and not has_other_device:
        yield (
            "with the watchdog alone, both nodes go on after a split, and each takes the other for fenced. "
            "Add pacemaker_qdevice, a third node, or a fence device"
        )


def _check_quorum_policy(setup: Setup) -> Iterator[str]:
    has_majority = len(setup.members) > 2 or qdevice.has_device(setup.keys)
    if has_majority and read_properties(setup.cib).get("no-quorum-policy") == "ignore":
        yield (
            "no-quorum-policy is ignore, so a node that is cut off goes on alone, and can fence the majority. "
            "Set it to stop in pacemaker_properties"
        )


def _check_startup_fencing(setup: Setup) -> Iterator[str]:
    if setup.is_disabled("startup-fencing"):
        yield (
            "startup-fencing is off, so resources start while a node that was not seen may still run them. "
            "Set it to true in pacemaker_properties"
        )


def _holds_address_or_disk(primitive: Primitive) -> bool:
    return not primitive.is_cloned and bool(primitive.address or primitive.mount_point)


def _check_failed_stop(setup: Setup) -> Iterator[str]:
    default = setup.read_defaults("op_defaults").get("on-fail")
    for primitive in filter(_holds_address_or_disk, setup.primitives):
        stop = primitive.element.find("operations/op[@name='stop']")
        if (default if stop is None else stop.get("on-fail", default)) == "ignore":
            yield (
                f"a failed stop of {primitive.name} is ignored, so it could start on a second node. "
                "Remove on-fail: ignore from its stop operation, or from pacemaker_operation_defaults"
            )


def _check_start_before_fencing(setup: Setup) -> Iterator[str]:
    for primitive in filter(_holds_address_or_disk, setup.primitives):
        requires = {**setup.read_defaults("rsc_defaults"), **primitive.meta}.get("requires")
        if requires in ("nothing", "quorum") and not setup.is_disabled("stonith-enabled"):
            yield (
                f"{primitive.name} has 'requires: {requires}', so it starts elsewhere before a lost node is fenced. "
                "Remove that meta attribute"
            )


def _check_cloned_filesystem(setup: Setup) -> Iterator[str]:
    for primitive in setup.primitives:
        kind = primitive.parameters.get("fstype")
        is_forced = parse_boolean(primitive.parameters.get("force_clones"))
        if primitive.mount_point and primitive.is_cloned and kind in _LOCAL_FILESYSTEMS and not is_forced:
            yield (
                f"{primitive.name} is cloned, and {kind} is destroyed when two nodes mount it. "
                "Take it out of the clone. If each node has a disk of its own, set its parameter force_clones"
            )


def _check_duplicate_addresses(setup: Setup) -> Iterator[str]:
    owners = {
        address: f"the node {node.name}" for _id, node in list_nodes(setup.keys) for address in node.addresses.values()
    }
    for primitive in setup.primitives:
        if primitive.address in owners:
            yield (
                f"{primitive.name} has the address {primitive.address}, which belongs to {owners[primitive.address]}. "
                "Choose a free address"
            )
        elif primitive.address:
            owners[primitive.address] = f"the resource {primitive.name}"


def _check_duplicate_units(setup: Setup) -> Iterator[str]:
    owners: dict[str, str] = {}
    for primitive in setup.primitives:
        if not primitive.unit:
            continue
        if owners.setdefault(primitive.unit, primitive.name) != primitive.name:
            yield (
                f"{owners[primitive.unit]} and {primitive.name} both manage {primitive.unit}, so each stops the "
                "service of the other. For a second address of one service, add a vip to its group"
            )


def _check_monitors(setup: Setup) -> Iterator[str]:
    default = setup.read_defaults("op_defaults").get("enabled")
    for primitive in setup.primitives:
        is_monitored = any(
            parse_duration_ms(monitor.get("interval", "0")) != 0
            and parse_boolean(monitor.get("enabled", default)) is not False
            for monitor in primitive.element.findall("operations/op[@name='monitor']")
        )
        # a template may have the operations
        if not is_monitored and primitive.agent:
            yield f"{primitive.name} has no enabled monitor, so its failure goes unnoticed. Add or enable one"


def _get_link_attribute(primitive: Primitive) -> str:
    """Return the node attribute in which a resource reports the connection of its node, or ''."""
    defaults = {
        LINK_AGENT: f"{primitive.name}-down",
        "ocf:pacemaker:ping": "pingd",
        "ocf:heartbeat:ethmonitor": f"ethmonitor-{primitive.parameters.get('interface')}",
    }
    return primitive.parameters.get("name", defaults[primitive.agent]) if primitive.agent in defaults else ""


def _check_maintenance(setup: Setup) -> Iterator[str]:
    if parse_boolean(read_properties(setup.cib).get("maintenance-mode")) and not is_in_run_maintenance(setup.cib):
        yield "maintenance-mode is on after this run, so nothing is restarted or moved until it ends"


def _check_link_monitors(setup: Setup) -> Iterator[str]:
    """Yield a message for each VIP that would not leave a node whose cable is out.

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
            yield (
                f"{primitive.name} stays on a node whose cable is out. Declare it with the shortcut vip and "
                "pacemaker_link_monitor_enabled, or add a ping resource with a location rule"
            )


#: name -> the check, and whether a violation can lose data or let a resource run twice
RULES: dict[str, tuple[Callable[[Setup], Iterator[str]], bool]] = {
    "fencing-disabled": (_check_fencing_enabled, True),
    "node-without-fence-device": (_check_fence_coverage, False),
    "fence-race": (_check_fence_race, False),
    "watchdog-without-quorum": (_check_watchdog_quorum, True),
    "quorum-ignored": (_check_quorum_policy, True),
    "startup-fencing-disabled": (_check_startup_fencing, True),
    "failed-stop-ignored": (_check_failed_stop, True),
    "start-before-fencing": (_check_start_before_fencing, True),
    "cloned-local-filesystem": (_check_cloned_filesystem, True),
    "address-used-twice": (_check_duplicate_addresses, True),
    "unit-used-twice": (_check_duplicate_units, True),
    "maintenance-mode-on": (_check_maintenance, False),
    "resource-without-monitor": (_check_monitors, False),
    "address-without-link-monitor": (_check_link_monitors, False),
}


def find_violations(setup: Setup) -> list[Violation]:
    """Return each rule that does not hold, once for each resource or node that it concerns."""
    return [
        Violation(name, message, is_dangerous)
        for name, (check, is_dangerous) in RULES.items()
        for message in check(setup)
    ]


def check_change(before: Setup, after: Setup) -> tuple[list[str], list[str]]:
    """Return the errors and the warnings for a change.

    Only a danger that the change adds is an error, because the run may be the repair of something else.
    A cluster without fencing has the user's consent to lose data, so it gets only warnings.
    """
    old_violations = find_violations(before)
    errors: list[str] = []
    warnings: list[str] = []
    for violation in find_violations(after):
        is_new_danger = violation.is_dangerous and violation not in old_violations
        messages = errors if is_new_danger and not after.is_disabled("stonith-enabled") else warnings
        messages.append(f"{violation.message} (rule {violation.rule})")
    return errors, warnings
