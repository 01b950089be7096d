# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that this node reaches the fence devices of its peers. Pacemaker monitors a device from one node only."""

from __future__ import annotations

from typing import NamedTuple, Optional
from xml.etree.ElementTree import Element

from ....trust.commands import describe_unsafe_command
from ..config.cib.elements import LINK_FENCE_DEVICE, find_resources, get_id, has_rule, read_pairs
from ..config.cib.existing import find_existing_objects
from ..config.layout import FENCE_AGENT_DIR
from ..config.nodes import get_own_name
from ..types import State
from .cli import Cli

_TIMEOUT_S = 20
#: The value of a parameter that ``cibsecret`` has moved into a file.
_HIDDEN_VALUE = "lrm://"


class FenceCheck(NamedTuple):
    """The result of the check of the fence devices on one node."""

    #: peer -> why this node could not fence it
    failures: dict[str, str]
    #: peer -> the devices that only Pacemaker can ask
    unasked: dict[str, list[str]]


def check_fence_devices(cli: Cli, state: State, cib: Element) -> FenceCheck:
    """Find the peers that this node could not fence. Raises HostError."""
    own_name = get_own_name(state)
    online = [name for name, node in state["nodes"].items() if node["online"]]
    if not state["fencing"]["enabled"] or own_name not in online or state["maintenance_mode"]:
        return FenceCheck({}, {})
    targets = find_existing_objects(cib).fence_devices
    elements = {get_id(resource): resource for resource in find_resources(cib)}
    failures = {}
    unasked = {}
    answers = dict[str, Optional[bool]]()
    for peer in online:
        if peer == own_name:
            continue
        devices = [
            name
            for name, nodes in targets.items()
            if name != LINK_FENCE_DEVICE and (nodes is None or peer.lower() in nodes)
        ]
        answers.update({name: _monitor_fence_device(cli, elements[name]) for name in devices if name not in answers})
        if not devices or any(answers[name] for name in devices):
            continue
        if unknown := [name for name in devices if answers[name] is None]:
            unasked[peer] = unknown
        else:
            failures[peer] = f"this node cannot fence {peer}: it gets no answer from {', '.join(devices)}"
    return FenceCheck(failures, unasked)


def _monitor_fence_device(cli: Cli, device: Element) -> Optional[bool]:
    """Return whether the monitor action of a fence device succeeds here, or None if only Pacemaker can run it.

    ``stonith_admin --query`` is not enough: it monitors a device only on the node where that is started.
    """
    agent = device.get("type", "")
    parameters = read_pairs(device, "instance_attributes")
    has_rules = any(map(has_rule, device.findall("instance_attributes")))
    if not agent.startswith("fence_") or has_rules or _HIDDEN_VALUE in parameters.values():
        return None
    if "/" in agent or describe_unsafe_command([f"{FENCE_AGENT_DIR}/{agent}"]):
        return None
    options = {name: value for name, value in parameters.items() if not name.startswith("pcmk_")}
    options["action"] = parameters.get("pcmk_monitor_action", "monitor")
    # On standard input, because there may be passwords.
    stdin = "".join(f"{name}={value}\n" for name, value in options.items())
    return cli.run(["timeout", str(_TIMEOUT_S), f"{FENCE_AGENT_DIR}/{agent}"], stdin)[0] == 0
