# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a new haresources does to the services that run on a node.

The running daemon is asked, not its files: an operator may have edited them already.
"""

from __future__ import annotations

from ...daemon.config.model import Configuration, Group
from ...daemon.core.services.table import make_service_id
from ...daemon.protocol.labels import strip_arguments
from .status import GroupStatus, ServiceStatus, Status, list_addresses, list_held_groups


def find_ending_services(new: Configuration, status: Status) -> list[str]:
    """Return the services that run here, and that no group will have. They are named without their arguments."""
    names = {make_service_id(strip_arguments(service.label())) for group in new.groups for service in group.services()}
    running = [service["name"] for group in list_held_groups(status) for service in group.get("services", ())]
    return list(dict.fromkeys(name for name in map(strip_arguments, running) if make_service_id(name) not in names))


def find_starting_services(new: Configuration, status: Status) -> list[str]:
    """Return the services that the groups of this node get, and that no group has now."""
    known = {
        make_service_id(strip_arguments(service["name"]))
        for group in status["groups"]
        for service in group.get("services", ())
    }
    # A daemon of version 0.2.0 does not report its services.
    held = [group for group in list_held_groups(status) if "services" in group]
    staying = [group for group in new.groups if any(_is_same_group(group, old) for old in held)]
    names = [strip_arguments(service.label()) for group in staying for service in group.services()]
    return list(dict.fromkeys(name for name in names if make_service_id(name) not in known))


def find_restarted_services(new: Configuration, status: Status, *, is_restart: bool) -> list[str]:
    """Return the services that are stopped here and started again, here or on another node.

    ``is_restart``: the daemon restarts, so all its groups move.
    """
    held, ending = list_held_groups(status), find_ending_services(new, status)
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
