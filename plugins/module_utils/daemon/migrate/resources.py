# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resources of haresources as resources of a Pacemaker cluster."""

from __future__ import annotations

import re
from collections.abc import Container
from dataclasses import dataclass
from typing import Any, Optional

from ..config import classic_scripts
from ..config.model import Address, Resource, Service
from .conversion import Verdict

#: Scripts whose agent has been replaced: the new agent, and its names for the arguments.
_SUCCESSORS = {"Raid1": ("mdraid", ("mdadm_conf", "md_dev"))}
_FILESYSTEM = ("device", "directory", "type", "options")
_DRBD = "needs a promotable clone of ocf:linbit:drbd and constraints, see the guide to the migration"


@dataclass(frozen=True)
class ConvertedResource:
    """``entry``: the item of ``pacemaker_resources``, or None if the resource was dropped."""

    entry: Optional[dict[str, Any]]
    verdict: Verdict
    reason: str
    needs_action: bool = False


def convert_resource(resource: Resource, own_scripts: Container[str]) -> ConvertedResource:
    """Return a resource as an entry of ``pacemaker_resources``, still without a name.

    ``own_scripts``: the names in resource.d."""
    return _convert_address(resource) if isinstance(resource, Address) else _convert_service(resource, own_scripts)


def _convert_address(address: Address) -> ConvertedResource:
    vip: dict[str, Any] = {"address": address.bare_ip()}
    if address.prefix is not None:
        vip["prefix"] = address.prefix
    parameters: dict[str, Any] = {}
    if address.device:
        vip["device"] = address.device
    if address.broadcast:
        parameters["broadcast"] = address.broadcast
    entry: dict[str, Any] = {"vip": vip}
    if parameters:
        entry["parameters"] = parameters
    return ConvertedResource(entry, Verdict.KEPT, "the same address, now watched every 5 seconds")


def _convert_service(service: Service, own_scripts: Container[str]) -> ConvertedResource:
    name = service.name
    arguments = service.arguments
    if name == "Filesystem" and len(arguments) >= 3:
        mount = {"filesystem": dict(zip(_FILESYSTEM, arguments))}
        return ConvertedResource(mount, Verdict.KEPT, "the same mount, now watched")
    if name.startswith("ocf:"):
        return _convert_ocf_agent(name, arguments)
    if name in ("drbddisk", "drbdupper"):
        return ConvertedResource(None, Verdict.DROPPED, _DRBD, needs_action=True)
    if name in classic_scripts.SCRIPTS:
        return _convert_classic_script(name, arguments)
    if name in own_scripts:
        reason = f"resource.d/{name} is a script that Pacemaker cannot run: make it a systemd unit, or an OCF agent"
        return ConvertedResource(None, Verdict.DROPPED, reason, needs_action=True)
    if arguments:
        reason = "a script with arguments has no counterpart: make it a systemd unit, or write an OCF agent"
        return ConvertedResource(None, Verdict.DROPPED, reason, needs_action=True)
    unit = re.sub(r"^(systemd|lsb):", "", name)
    unit = unit[: -len(".service")] if unit.endswith(".service") else unit
    entry = {"service": {"unit": f"{unit}.service"}}
    return ConvertedResource(entry, Verdict.MAPPED, f"as the systemd unit {unit}.service, now watched every 10 seconds")


def _convert_classic_script(name: str, arguments: tuple[str, ...]) -> ConvertedResource:
    agent = name
    parameters = classic_scripts.build_ocf_parameters(name, arguments)
    if name in _SUCCESSORS:
        agent, keys = _SUCCESSORS[name]
        parameters = dict(zip(keys, arguments))
    agent = f"ocf:heartbeat:{agent}"
    reason = f"by the agent {agent}, which is asked whether it runs"
    entry = {"agent": agent, **({"parameters": parameters} if parameters else {})}
    return ConvertedResource(entry, Verdict.MAPPED, reason)


def _convert_ocf_agent(name: str, arguments: tuple[str, ...]) -> ConvertedResource:
    agent = ":".join(part for part in name.split(":") if part)
    pairs = [argument.partition("=") for argument in arguments]
    if not all(equals for _key, equals, _value in pairs):
        reason = "parameters of an OCF agent have names, and these have none: declare it by hand"
        return ConvertedResource(None, Verdict.DROPPED, reason, needs_action=True)
    entry: dict[str, Any] = {"agent": agent}
    if pairs:
        entry["parameters"] = {key: value for key, _equals, value in pairs}
    return ConvertedResource(entry, Verdict.KEPT, "the same agent")


def suggest_resource_name(resource: Resource) -> str:
    """Return a Pacemaker id for a resource. It may not be unique yet."""
    if isinstance(resource, Address):
        return "vip-" + re.sub(r"[^A-Za-z0-9]+", "-", resource.ip).strip("-")
    name = re.sub(r"^(systemd|lsb):|\.service$", "", resource.name)
    if name.startswith("ocf:"):
        name = name.split(":")[-1]
    if resource.name == "Filesystem" and len(resource.arguments) >= 2:
        name = "fs" + resource.arguments[1].rstrip("/")
    text = re.sub(r"[^A-Za-z0-9_.-]+", "-", name).strip("-")
    return text if re.match(r"[A-Za-z_]", text) else f"r-{text}"
