# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares the old and the new configuration of a node: risks of a split brain, and effects on its services."""

from __future__ import annotations

import math
import re
from collections import Counter
from typing import Optional

from ....daemon.config.model import Configuration, Failback, Group, KeyRing, Mcast, Medium, Ucast
from ....daemon.protocol.labels import make_service_id, strip_arguments
from ..config.status import (
    GroupStatus,
    ServiceStatus,
    Status,
    get_holders,
    list_active_peers,
    list_addresses,
    list_held_groups,
)


def find_split_brain_risks(old: Configuration, new: Configuration) -> list[str]:
    """Return why nodes with the old and with the new configuration would not understand each other.

    During a rolling change, both configurations run. If they cannot talk, each side takes the other for dead, and both
    take the addresses.
    """
    return [*_check_keys(old.keyring, new.keyring), *_check_links(old, new)]


def revokes_key(old: Configuration, new: Configuration) -> bool:
    """Return whether the new authkeys lacks a secret of the old one."""
    return not {key.secret for key in old.keyring.keys} <= {key.secret for key in new.keyring.keys}


def changes_interface(old: Configuration, new: Configuration) -> bool:
    """Return whether an address that stays gets another interface."""
    before, after = (
        {address.bare_ip(): address.device for group in entry.groups for address in group.addresses()}
        for entry in (old, new)
    )
    return any(before[address] != after[address] for address in before.keys() & after.keys())


def compute_trial_s(old: Configuration, new: Configuration) -> int:
    """Return the seconds in which a node looks healthy although a changed check, link, timer or service is wrong."""
    before, after = old.settings, new.settings
    times_ms = [
        check.fall * max(check.interval_ms, check.timeout_ms) + check.timeout_ms
        for check in after.health_checks
        if check not in before.health_checks
    ]
    if (before.media, before.serials, before.keepalive_ms) != (after.media, after.serials, after.keepalive_ms):
        times_ms.append(max(before.deadtime_ms, after.deadtime_ms))
    if (before.pings, before.ipfail) != (after.pings, after.ipfail):
        times_ms.append(after.deadping_ms)
    known = {service.label() for group in old.groups for service in group.services()}
    if any(service.label() not in known for group in new.groups for service in group.services()):
        times_ms.append(after.monitor_interval_ms)
    return math.ceil(max(times_ms, default=0) / 1000)


def list_new_targets(old: Configuration, new: Configuration) -> list[str]:
    """Return the IP addresses that a node will send to, if these are its only links and none of them is in use now."""
    targets = [medium.address for medium in new.settings.media if isinstance(medium, Ucast)]
    present = [medium.address for medium in old.settings.media if isinstance(medium, Ucast)]
    has_other_link = len(targets) < len(new.settings.media) or new.settings.serials or set(targets) & set(present)
    return [] if has_other_link or not all(re.fullmatch(r"[\d.]+|.*:.*", target) for target in targets) else targets


def find_moving_addresses(
    new: Configuration, status: Status, running: Optional[Configuration] = None
) -> dict[str, str]:
    """Return each address of this node that the new configuration puts elsewhere -> that node or interface.

    An address that returns, because the run clears a failure of its group here, has this node.
    ``running`` is what the daemon runs now, if that is known.
    """
    held = [entry.split() for group in list_held_groups(status) for entry in group["addresses"]]
    devices = {words[0].partition("/")[0]: words[-1] if "dev" in words else "" for words in held}
    moving = dict.fromkeys(_list_returning_addresses(new, status), status["node"])
    for group in new.groups:
        holder = get_holders(status).get(group.key) or status["node"]
        stays = new.settings.auto_failback is Failback.OFF or _was_moved_by_hand(group, status, running)
        follows_primary = any(
            check.primary_only and group.has_name(check.group) for check in new.settings.health_checks
        )
        node = holder if stays or follows_primary else group.preferred
        for address in group.addresses():
            if address.bare_ip() not in devices:
                continue
            if node != status["node"]:
                moving[address.bare_ip()] = node
            elif address.device and devices[address.bare_ip()] not in ("", address.device):
                moving[address.bare_ip()] = address.device
    return moving


def _list_returning_addresses(new: Configuration, status: Status) -> list[str]:
    if new.settings.auto_failback is Failback.OFF:
        return []
    failed = {group["key"] for group in status["groups"] if group["state"] == "failed" and group.get("holder")}
    groups = [group for group in new.groups if group.key in failed and group.preferred == status["node"]]
    return [address.bare_ip() for group in groups for address in group.addresses()]


def _was_moved_by_hand(group: Group, status: Status, running: Optional[Configuration]) -> bool:
    """Return whether a group is away from its preferred node although it could fail back. A reload keeps it there."""
    if running is None or running.settings.auto_failback is Failback.OFF:
        return False
    has_same_preferred = any((old.key, old.preferred) == (group.key, group.preferred) for old in running.groups)
    has_problem = any(entry["group"] == group.key for entry in status.get("problems", ()))
    return has_same_preferred and not has_problem and group.preferred in list_active_peers(status)


def _check_keys(old: KeyRing, new: KeyRing) -> list[str]:
    risks = []
    old_key = old.signing_key()
    new_key = new.signing_key()
    if new.key(old.active) != old_key:
        risks.append(
            f"the cluster signs with key {old.active} ({old_key.method.value}), which the new authkeys does not "
            "contain: replace it with steadfast.ha.heartbeat_rotate"
        )
    if old.key(new.active) != new_key:
        risks.append(
            f"the new authkeys signs with key {new.active} ({new_key.method.value}), which the cluster does "
            "not know yet: change the key with steadfast.ha.heartbeat_rotate"
        )
    return risks


def _check_links(old: Configuration, new: Configuration) -> list[str]:
    common_links = set(map(_identify_link, old.settings.media)) & set(map(_identify_link, new.settings.media))
    if common_links or set(old.settings.serials) & set(new.settings.serials):
        return []
    return [
        "no link stays as it is (kind, device, port or group): add the new link beside the old one in a first run "
        "and remove the old one in a second"
    ]


def _identify_link(medium: Medium) -> tuple[str, bool, str, int, str]:
    """Return what must be equal at both ends of a link: kind, IP version, device, port and multicast group."""
    is_ipv6 = isinstance(medium, Ucast) and ":" in medium.address
    return type(medium).__name__, is_ipv6, medium.device, medium.port, medium.group if isinstance(medium, Mcast) else ""


def _list_groups_at_stake(new: Configuration, status: Status) -> list[GroupStatus]:
    """Return the groups of this node, and those of former members, which no run asks."""
    members = (status["node"], *new.settings.nodes)
    of_former = [group for group in status["groups"] if group.get("holder") and group["holder"] not in members]
    return [*list_held_groups(status), *of_former]


def find_removed_addresses(new: Configuration, status: Status) -> list[str]:
    """Return the addresses that are up here or on a former member, and that no group will have."""
    remaining = {address.bare_ip() for group in new.groups for address in group.addresses()}
    held = [address for group in _list_groups_at_stake(new, status) for address in list_addresses(group)]
    return [address for address in held if address not in remaining]


def find_ending_services(new: Configuration, status: Status) -> list[str]:
    """Return the same for services, named without their arguments.

    Other arguments are a restart, unless fewer services of that name remain: one of two filesystems, for example.
    """
    labels = [service.label() for group in new.groups for service in group.services()]
    known = [service["name"] for group in status["groups"] for service in group.get("services", ())]
    before, after = (Counter(make_service_id(strip_arguments(name)) for name in names) for names in (known, labels))
    changed = [
        strip_arguments(service["name"])
        for group in _list_groups_at_stake(new, status)
        for service in group.get("services", ())
        if not any(_has_label(service, label) for label in labels)
    ]
    return [name for name in dict.fromkeys(changed) if make_service_id(name) in before - after]


def find_starting_services(new: Configuration, status: Status) -> list[str]:
    """Return the services that the groups of this node get, and that no group has now."""
    known = {
        make_service_id(strip_arguments(service["name"]))
        for group in status["groups"]
        for service in group.get("services", ())
    }
    held = list_held_groups(status)
    staying = [group for group in new.groups if any(_is_same_group(group, old) for old in held)]
    names = [strip_arguments(service.label()) for group in staying for service in group.services()]
    return list(dict.fromkeys(name for name in names if make_service_id(name) not in known))


def find_restarted_services(new: Configuration, status: Status, *, is_restart: bool) -> list[str]:
    """Return the services that are stopped here and started again, here or on another node.

    ``is_restart``: the daemon restarts, so all its groups move.
    """
    held = list_held_groups(status)
    ending = find_ending_services(new, status)
    staying = [] if is_restart else [group for group in new.groups if any(_is_same_group(group, old) for old in held)]
    labels = [service.label() for group in staying for service in group.services()]
    stopped = [
        strip_arguments(service["name"])
        for group in held
        for service in group.get("services", ())
        if not any(_has_label(service, label) for label in labels)
    ]
    return list(dict.fromkeys(name for name in stopped if name not in ending))


def _is_same_group(new: Group, old: GroupStatus) -> bool:
    return new.key == old["key"] or any(address.bare_ip() in list_addresses(old) for address in new.addresses())


def _has_label(service: ServiceStatus, label: str) -> bool:
    return service["name"] == strip_arguments(label) and service["id"] == make_service_id(label)
