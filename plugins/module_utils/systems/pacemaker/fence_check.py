# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that this node reaches the fence devices of its peers. Pacemaker monitors a device from one node only."""

from __future__ import annotations

from collections.abc import Mapping
from typing import NamedTuple, Optional
from xml.etree.ElementTree import Element

from ...host.trust import describe_unsafe_files
from ...pipeline.types import Findings
from .cib.elements import LINK_FENCE_DEVICE, find_resources, get_id, has_rule, read_pairs
from .cib.existing import find_existing_objects
from .cli import Cli
from .layout import FENCE_AGENT_DIR
from .serving import get_own_name
from .types import State

_TIMEOUT_S = 20
#: The value of a parameter that ``cibsecret`` has moved into a file.
_HIDDEN_VALUE = "lrm://"


class FenceCheck(NamedTuple):
    """The result of the check of the fence devices on one node."""

    #: peer -> why this node could not fence it
    failures: dict[str, str]
    warnings: list[str]


def check_fence_devices(cli: Cli, state: State) -> FenceCheck:
    """Find the peers that this node could not fence. Raises HostError."""
    own_name = get_own_name(state)
    online = [name for name, node in state["nodes"].items() if node["online"]]
    if not state["fencing"]["enabled"] or own_name not in online or state["maintenance_mode"]:
        return FenceCheck({}, [])
    cib = cli.query_cib()
    targets = find_existing_objects(cib).fence_devices
    elements = {get_id(resource): resource for resource in find_resources(cib)}
    failures = {}
    warnings = []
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
            warnings.append(f"{own_name}: not checked whether this node can fence {peer} with {', '.join(unknown)}")
        else:
            failures[peer] = (
                f"this node cannot fence {peer}: it gets no answer from {', '.join(devices)}. Check the network to "
                "that device, and that this node has its agent and the files that its parameters name"
            )
    return FenceCheck(failures, warnings)


def classify_fence_failures(states: Mapping[str, State]) -> Findings:
    """Return a finding for each peer that a node cannot fence: an error if no node can, otherwise a warning."""
    errors: list[str] = []
    warnings: list[str] = []
    for host, state in states.items():
        for peer, message in state["fence_failures"].items():
            fencers = [other for other in states.values() if get_own_name(other) != peer]
            has_fencer = any(peer not in other["fence_failures"] for other in fencers)
            (warnings if has_fencer else errors).append(f"{host}: {message}")
    return Findings(errors, warnings)


def _monitor_fence_device(cli: Cli, device: Element) -> Optional[bool]:
    """Return whether the monitor action of a fence device succeeds here, or None if only Pacemaker can run it.

    ``stonith_admin --query`` is not enough: it monitors a device only on the node where that is started.
    """
    agent = device.get("type", "")
    parameters = read_pairs(device, "instance_attributes")
    has_rules = any(map(has_rule, device.findall("instance_attributes")))
    if not agent.startswith("fence_") or has_rules or _HIDDEN_VALUE in parameters.values():
        return None
    if "/" in agent or describe_unsafe_files([f"{FENCE_AGENT_DIR}/{agent}"]):
        return None
    options = {name: value for name, value in parameters.items() if not name.startswith("pcmk_")}
    options["action"] = parameters.get("pcmk_monitor_action", "monitor")
    # On standard input, because there may be passwords.
    stdin = "".join(f"{name}={value}\n" for name, value in options.items())
    return cli.run(["timeout", str(_TIMEOUT_S), f"{FENCE_AGENT_DIR}/{agent}"], stdin)[0] == 0
