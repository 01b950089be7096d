# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares two configurations of one node: would nodes with the old and nodes with the new one hear each other?"""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Optional

from ..heartbeat.settings.model import Configuration


def hazards(
    running: Configuration, wanted: Configuration, status: Optional[Mapping[str, Any]] = None
) -> tuple[str, ...]:
    """Return why nodes with the running and with the wanted configuration would not understand each other.

    While a change goes through the nodes one at a time, some run the old configuration and some the new one. If these
    two can't talk, each side takes the other for dead, and both take its addresses. ``status``: the running daemon's
    answer.
    """
    found = [*_key_hazards(running.keyring, wanted.keyring), *_link_hazards(running, wanted)]
    if status is not None and "differences" not in status:  # version 0.1 knows a group by how its line begins
        found += _name_hazards(running, wanted)
    return tuple(found)


def _key_hazards(old: Any, new: Any) -> list[str]:
    missing = []
    signing = old.key(old.active)
    if signing is not None and new.key(old.active) != signing:
        missing.append(
            f"the cluster signs with key {old.active} ({signing.method.value}), which the new authkeys does not "
            "contain: keep it there, beside the new one, until all nodes sign with the new one"
        )
    signing = new.key(new.active)
    if signing is not None and old.key(new.active) != signing:
        missing.append(
            f"the new authkeys signs with key {new.active} ({signing.method.value}), which the cluster does "
            "not know yet: first add it to all nodes without signing with it (heartbeat_extra_keys), then sign "
            "with it in a second run"
        )
    return missing


def _link_hazards(old: Configuration, new: Configuration) -> list[str]:
    before = {_place(medium) for medium in old.settings.media}
    after = {_place(medium) for medium in new.settings.media}
    if before & after or set(old.settings.serials) & set(new.settings.serials):
        return []
    return [
        "no link stays as it is (kind, device, port or group): add the new link beside the old one in a first run "
        "and remove the old one in a second"
    ]


def _name_hazards(old: Configuration, new: Configuration) -> list[str]:
    before = {address.ip: group.key for group in old.groups for address in group.addresses()}
    return [
        f"the daemons of version 0.1 that run now would not see that {before[address.ip]} and {group.key} are the same "
        f"address: upgrade them first with this line as it was, and change the line in a second run"
        for group in new.groups
        for address in group.addresses()
        if before.get(address.ip, group.key) != group.key
    ]


def _place(medium: Any) -> tuple[str, ...]:
    """What must be equal at both ends of a link: its kind, device, port, IP version and the multicast group."""
    version = "6" if ":" in getattr(medium, "address", "") else "4"
    return (type(medium).__name__, version, medium.device, str(medium.port), getattr(medium, "group", ""))
