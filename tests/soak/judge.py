# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the addresses and statuses of a settled cluster. It does no I/O, and returns messages."""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from module_utils.daemon.cli.main import CONFLICT, OK
from module_utils.daemon.cli.status import compute_exit_code

if TYPE_CHECKING:
    from collections.abc import Sequence
    from collections.abc import Set as AbstractSet


class NodeState(enum.Enum):
    """The state of a node after the operations so far."""

    UP = "up"
    DOWN = "down"  # stopped in order, or without power since
    CRASHED = "crashed"  # kill -9: its addresses stay, because no daemon removes them
    UNPLUGGED = "unplugged"
    OUTSIDE = "outside"  # not in the others' files


@dataclass(frozen=True)
class NodeView:
    """One node. ``configured`` and ``present``: (interface, ADDRESS/PREFIX); ``vips``: of its file, without masks."""

    name: str
    state: NodeState
    configured: frozenset[tuple[str, str]]
    present: frozenset[tuple[str, str]]
    vips: frozenset[str]
    status: dict[str, Any] = field(default_factory=dict)
    ended: str = ""  # why the daemon has exited unexpectedly
    faulty_script: bool = False
    stop_failed: bool = False

    def has_vip(self, vip: str) -> bool:
        """Return whether this VIP is configured on the node."""
        return any(address.partition("/")[0] == vip for _device, address in self.present)


def list_problems(views: Sequence[NodeView]) -> list[str]:
    """Return all violated rules. The list is empty for a healthy cluster."""
    up = [view for view in views if view.state is NodeState.UP]
    problems = [f"the daemon on {view.name} has ended: {view.ended}" for view in up if view.ended]
    for view in views:
        lost = sorted(" ".join(address) for address in view.configured - view.present)
        problems += [f"{view.name} has lost its own address {address}" for address in lost]
    if any(view.stop_failed for view in views):
        return problems  # a group is kept; the rules for the service still apply
    for vip in sorted(frozenset[str]().union(*(view.vips for view in views))):
        problems += _check_holders(vip, views, up)
    all_up = len(up) == sum(view.state is not NodeState.OUTSIDE for view in views)
    has_same_files = len({view.status.get("cluster_hash") for view in up}) == 1
    is_healthy = all_up and has_same_files and not any(view.faulty_script for view in views)
    left = {
        (view.name, vip) for view in views if view.state is NodeState.CRASHED for vip in view.vips if view.has_vip(vip)
    }
    for view in up:
        problems += _check_status(view, up, left, is_healthy=is_healthy)
    return problems


def _check_holders(vip: str, views: Sequence[NodeView], up: Sequence[NodeView]) -> list[str]:
    holders = [view.name for view in up if view.has_vip(vip)]
    if len(holders) > 1:
        return [f"{vip} is on {' and '.join(holders)}"]
    if not holders and all(vip in view.vips for view in up):
        return [f"{vip} is on no node"]
    left = [view.name for view in views if view.state in (NodeState.DOWN, NodeState.OUTSIDE) and view.has_vip(vip)]
    return [f"{vip} is on {name}, which was stopped" for name in left]


def _check_status(
    view: NodeView, up: Sequence[NodeView], left: AbstractSet[tuple[str, str]], *, is_healthy: bool
) -> list[str]:
    """Check one node's status. It may report ``left``, the (node, VIP) pairs that a crash has left behind."""
    if view.status.get("state") != "active":
        return [f"{view.name} reports its own state as: {view.status.get('state', 'no answer')}"]
    problems = []
    states = {peer["name"]: peer["state"] for peer in view.status["peers"]}
    for peer in up:
        if peer is not view and states.get(peer.name) != "active":
            problems.append(f"{view.name} reports that {peer.name} is {states.get(peer.name, 'no node')}")
    for group in view.status["groups"]:
        for address in group["addresses"]:
            vip = address.partition("/")[0]
            holders = [peer.name for peer in up if peer.has_vip(vip)]
            if len(holders) == 1 and holders != [group["holder"]]:
                problems.append(
                    f"{view.name} reports that {group['holder'] or 'no node'} holds {vip}, not {holders[0]}"
                )
    # A node that started after the crash knows only the MAC address of the crashed node.
    places = left | {("", vip) for _node, vip in left}
    expected = {
        item["why"]
        for item in view.status.get("duplicates", ())
        if ("" if ":" in item["at"] else item["at"], item["address"]) in places
    }
    unexpected = [problem for problem in view.status["problems"] if problem["why"] not in expected]
    code = compute_exit_code({"problems": unexpected})
    if code == CONFLICT or (is_healthy and code != OK):
        problems.append(f"hbctl status on {view.name} exits {code}: {'; '.join(item['why'] for item in unexpected)}")
    return problems
