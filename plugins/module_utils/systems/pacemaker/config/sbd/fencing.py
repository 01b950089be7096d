# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the CIB needs for SBD, and what it must lose before sbd stops."""

from __future__ import annotations

import math
from collections.abc import Iterator
from typing import Optional
from xml.etree.ElementTree import Element

from ..cib.elements import get_id, read_pairs
from ..cib.existing import read_properties
from ..cib.fencing import WATCHDOG_TIMEOUTS, has_watchdog
from ..cib.schema import parse_duration_ms
from ..cib.types import Configuration, FenceDevice
from .types import SbdConfig

DISK_AGENT = "fence_sbd"
DISK_DEVICE = "steadfast-sbd"
WATCHDOG_AGENT = "fence_watchdog"
#: Pacemaker accepts no other name.
WATCHDOG_DEVICE = "watchdog"
#: what an agent needs beside the wait for its message
_MARGIN_S = 30


def compute_message_timeout(watchdog_timeout: int) -> int:
    """Return the seconds after which a node has read its message, or was reset by its watchdog. See sbd(8)."""
    return 2 * watchdog_timeout


def add_sbd_fencing(configuration: Configuration, sbd: SbdConfig) -> Configuration:
    """Return the CIB variables with the fence device and the timeouts of SBD, unless the user has declared them."""
    wait_s = compute_message_timeout(sbd["watchdog_timeout"])
    properties = dict(configuration["properties"])
    if sbd["devices"]:
        timeout = math.ceil(wait_s * 1.2) + _MARGIN_S
        device = FenceDevice(
            name=DISK_DEVICE,
            agent=DISK_AGENT,
            parameters={
                "devices": ",".join(sbd["devices"]),
                "power_timeout": timeout,
                "pcmk_reboot_timeout": f"{timeout}s",
                "pcmk_off_timeout": f"{timeout}s",
            },
        )
    else:
        device = FenceDevice(name=WATCHDOG_DEVICE, agent=WATCHDOG_AGENT)
        if properties.keys().isdisjoint(WATCHDOG_TIMEOUTS):
            properties[WATCHDOG_TIMEOUTS[0]] = f"{wait_s}s"
    devices = list(configuration["fence_devices"])
    if all((other["agent"] or "").rpartition(":")[2] != device["agent"] for other in devices):
        devices.append(device)
    return {**configuration, "fence_devices": devices, "properties": properties}


def find_devices(cib: Element, agent: str) -> list[Element]:
    """Return the fence devices with this agent."""
    return cib.findall(f"configuration/resources//primitive[@class='stonith'][@type='{agent}']")


def withdraw(cib: Element, configuration: Configuration, sbd: Optional[SbdConfig]) -> list[str]:
    """Remove from a CIB what would be wrong with the new settings of sbd, or without sbd. Return the ids.

    With these, the cluster would take a node for fenced that still runs. Or Pacemaker would refuse to start.
    """
    wanted = {name: str(value) for name, value in configuration["properties"].items() if sbd}
    pairs = [pair for pair in cib.findall("configuration/crm_config/*/nvpair") if pair.get("name") in WATCHDOG_TIMEOUTS]
    outdated = [
        pair
        for pair in pairs
        if parse_duration_ms(pair.get("value", "")) not in (0, parse_duration_ms(wanted.get(pair.attrib["name"], "0")))
    ]
    disks = ",".join(sbd["devices"]) if sbd else ""
    devices = [] if has_watchdog(wanted) and not outdated else find_devices(cib, WATCHDOG_AGENT)
    for device in find_devices(cib, DISK_AGENT):
        has_other_disks = read_pairs(device, "instance_attributes").get("devices") != disks
        if not disks or (get_id(device) == DISK_DEVICE and has_other_disks):
            devices.append(device)
    names = set(map(get_id, devices))
    levels = [level for level in cib.iter("fencing-level") if names.intersection(level.get("devices", "").split(","))]
    constraints = [entry for entry in cib.findall("configuration/constraints/*") if entry.get("rsc") in names]
    elements = [*levels, *constraints, *devices, *outdated]
    for parent in list(cib.iter()):
        parent[:] = [child for child in parent if child not in elements]
    return list(map(get_id, elements))


def check_cib(cib: Element, sbd: Optional[SbdConfig]) -> Iterator[str]:
    """Yield an error where the new CIB does not fit the settings of sbd. None means that the role switches it off."""
    properties = read_properties(cib)
    disk_devices = find_devices(cib, DISK_AGENT)
    if not (sbd and sbd["devices"]):
        for device in disk_devices:
            yield f"pacemaker_fence_devices: {get_id(device)} needs SBD with a disk. Remove it, or declare the disk"
    if sbd is None:
        if has_watchdog(properties):
            yield f"pacemaker_properties: {WATCHDOG_TIMEOUTS[0]} needs SBD, which this run switches off. Remove it"
        return
    wait_s = compute_message_timeout(sbd["watchdog_timeout"])
    if not sbd["devices"] and not has_watchdog(properties):
        yield f"pacemaker_properties: with {WATCHDOG_TIMEOUTS[0]} 0, SBD without a disk fences no node. Remove it"
    for name in WATCHDOG_TIMEOUTS:
        if 0 < (parse_duration_ms(properties.get(name, "0")) or 0) < wait_s * 1000:
            yield (
                f"pacemaker_properties.{name}: resources could start before the lost node is reset. "
                f"Remove it, or set at least {wait_s}s, which is twice SBD_WATCHDOG_TIMEOUT"
            )
    action = properties.get("fencing-action", properties.get("stonith-action", "reboot"))
    for device in disk_devices:
        timeout = read_pairs(device, "instance_attributes").get(f"pcmk_{action}_timeout")
        timeout = timeout or properties.get("fencing-timeout", properties.get("stonith-timeout", "60s"))
        if (parse_duration_ms(timeout) or 0) < wait_s * 1200:
            yield (
                f"pacemaker_fence_devices: {get_id(device)} needs {wait_s} s for a message, and is given up after "
                f"{timeout}. Set its parameter pcmk_{action}_timeout to at least {math.ceil(wait_s * 1.2)}s"
            )
