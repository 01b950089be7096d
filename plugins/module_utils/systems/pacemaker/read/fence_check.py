# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks that this node reaches the fence devices of its peers. Pacemaker monitors a device from one node only."""

from __future__ import annotations

import functools
import math
from collections.abc import Mapping, Sequence
from typing import NamedTuple, Optional
from xml.etree.ElementTree import Element

from ....trust.commands import describe_unsafe_command
from ..config.cib.elements import LINK_FENCE_DEVICE, get_id, has_rule, read_pairs
from ..config.cib.fencing import list_alternatives, read_targets
from ..config.cib.schema import parse_duration_ms
from ..config.layout import FENCE_AGENT_DIR
from ..config.nodes import get_own_name
from ..config.sbd.fencing import WATCHDOG_AGENT
from ..types import State
from .cli import Cli
from .status import parse_tool_output

#: Pacemaker's default for an operation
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
    """Find the peers that this node could not fence. Raises HostError and ValidationError."""
    own_name = get_own_name(state)
    online = [name for name, node in state["nodes"].items() if node["online"]]
    if not state["fencing"]["enabled"] or own_name not in online or state["maintenance_mode"]:
        return FenceCheck({}, {})
    devices = {get_id(device): device for device in cib.findall("configuration/resources//primitive[@class='stonith']")}
    levels = cib.findall("configuration/fencing-topology/fencing-level")
    targets = {name: read_targets(device) for name, device in devices.items() if name != LINK_FENCE_DEVICE}
    monitor = functools.cache(lambda name: _monitor_fence_device(cli, state, devices[name]))
    result = FenceCheck({}, {})
    for peer in online:
        covering = [name for name, nodes in targets.items() if nodes is None or peer.lower() in nodes]
        if peer == own_name or not covering:
            continue
        offered = _ask_fencer(cli, peer)
        # The fencer itself waits for a watchdog. That agent only has metadata, and fails for each action.
        watchdogs = [name for name in covering if devices[name].get("type") == WATCHDOG_AGENT]
        refused = [name for name in covering if offered is not None and name not in (*offered, *watchdogs)]
        answers = {name: name in watchdogs or monitor(name) for name in covering if name not in refused}
        ways = [
            [answers.get(name, False) for name in names if name != LINK_FENCE_DEVICE]
            for names in list_alternatives(peer, covering, levels)
        ]
        if any(way and all(way) for way in ways):
            if offered is None and not watchdogs:
                result.unasked[peer] = covering
        elif any(way and False not in way for way in ways):
            result.unasked[peer] = [name for name, answer in answers.items() if answer is None]
        else:
            result.failures[peer] = _describe_failure(peer, answers, refused)
    return result


def _describe_failure(peer: str, answers: Mapping[str, Optional[bool]], refused: Sequence[str]) -> str:
    causes = []
    if silent := [name for name, answer in answers.items() if answer is False]:
        causes.append(f"it gets no answer from {', '.join(silent)}")
    if refused:
        causes.append(f"{', '.join(refused)} does not know that name, or may not run here")
    return f"this node cannot fence {peer}: {'; '.join(causes) or 'no fence level has only devices that cover it'}"


def _ask_fencer(cli: Cli, peer: str) -> Optional[list[str]]:
    """Return the devices that the fencer of this node would use for a peer; None if it does not answer.

    It leaves out those that are banned from this node. It asks a device without a list of nodes for its plugs.
    """
    code, output, _error_output = cli.run(["stonith_admin", f"--list={peer}", "--output-as=xml"])
    return None if code else [item.text or "" for item in parse_tool_output("stonith_admin", output).iter("item")]


def _monitor_fence_device(cli: Cli, state: State, device: Element) -> Optional[bool]:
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
    # As under the fencer: by its name, an agent drops its own short timeouts. fence_sbd takes its disks from there.
    environment = ["PCMK_service=pacemaker-fenced", f"SBD_DEVICE={';'.join(state['sbd']['disks'])}"]
    command = ["env", *environment, "timeout", str(_read_timeout_s(device)), f"{FENCE_AGENT_DIR}/{agent}"]
    return cli.run(command, stdin)[0] == 0


def _read_timeout_s(device: Element) -> int:
    """Return the time that Pacemaker gives the monitor of a device."""
    texts = [read_pairs(device, "instance_attributes").get("pcmk_monitor_timeout", "")]
    texts += [operation.get("timeout", "") for operation in device.findall("operations/op[@name='monitor']")]
    return math.ceil(next(filter(None, map(parse_duration_ms, texts)), 1000 * _TIMEOUT_S) / 1000)
