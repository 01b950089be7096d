# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares two configurations of one node: would nodes with the old and nodes with the new one hear each other?"""

from __future__ import annotations

from typing import Optional

from ...heartbeat.settings.model import Configuration, KeyRing, Mcast, Medium, Ucast
from .status import Status


def find_split_brain_risks(old: Configuration, new: Configuration, status: Optional[Status] = None) -> list[str]:
    """Return why nodes with the old and with the new configuration would not understand each other.

    During a rolling change, both configurations run. If they cannot talk, each side takes the other for dead, and both
    take the addresses. ``status`` is the answer of the running daemon.
    """
    risks = [*_check_keys(old.keyring, new.keyring), *_check_links(old, new)]
    # A daemon of version 0.1 identifies a group by the first word of its line.
    if status is not None and "differences" not in status:
        risks += _check_group_keys(old, new)
    return risks


def _check_keys(old: KeyRing, new: KeyRing) -> list[str]:
    risks = []
    old_key, new_key = old.signing_key(), new.signing_key()
    if new.key(old.active) != old_key:
        risks.append(
            f"the cluster signs with key {old.active} ({old_key.method.value}), which the new authkeys does not "
            "contain: keep it there, beside the new one, until all nodes sign with the new one"
        )
    if old.key(new.active) != new_key:
        risks.append(
            f"the new authkeys signs with key {new.active} ({new_key.method.value}), which the cluster does "
            "not know yet: first add it to all nodes without signing with it (heartbeat_extra_keys), then sign "
            "with it in a second run"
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


def _check_group_keys(old: Configuration, new: Configuration) -> list[str]:
    old_keys = {address.ip: group.key for group in old.groups for address in group.addresses()}
    return [
        f"the daemons of version 0.1 that run now would not see that {old_keys[address.ip]} and {group.key} are the "
        "same address: upgrade them first with this line as it was, and change the line in a second run"
        for group in new.groups
        for address in group.addresses()
        if old_keys.get(address.ip, group.key) != group.key
    ]
