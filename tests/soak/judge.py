# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What has to be true of a cluster that was left in peace for a moment. Pure: observations in, sentences out."""

from __future__ import annotations

import enum
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any

from daemon.cli.main import CONFLICT, OK
from daemon.cli.status import judge

if TYPE_CHECKING:
    from collections.abc import Sequence
    from collections.abc import Set as AbstractSet


class Stage(enum.Enum):
    """What the operations so far have made of a node."""

    UP = "up"
    DOWN = "down"  # stopped in order, or without power since
    CRASHED = "crashed"  # kill -9: its addresses stay, and nobody is there to remove them
    UNPLUGGED = "unplugged"
    OUTSIDE = "outside"  # not in the others' files


@dataclass(frozen=True)
class View:
    """One node. ``own`` and ``present``: (interface, ADDRESS/PREFIX); ``vips``: what its file has, without masks."""

    name: str
    stage: Stage
    own: frozenset[tuple[str, str]]
    present: frozenset[tuple[str, str]]
    vips: frozenset[str]
    status: dict[str, Any] = field(default_factory=dict)
    ended: str = ""  # why the daemon does not run, though nobody stopped it
    faulty_script: bool = False
    stop_failed: bool = False

    def has(self, vip: str) -> bool:
        """Is a VIP configured here?"""
        return any(address.partition("/")[0] == vip for _device, address in self.present)


def problems(views: Sequence[View]) -> list[str]:
    """Everything that must not be so; empty when all is well."""
    up = [view for view in views if view.stage is Stage.UP]
    found = [f"the daemon on {view.name} has ended: {view.ended}" for view in up if view.ended]
    for view in views:
        lost = sorted(" ".join(place) for place in view.own - view.present)
        found += [f"{view.name} has lost its own address {place}" for place in lost]
    if any(view.stop_failed for view in views):
        return found  # a group is kept; the rules for the service still apply
    for vip in sorted(frozenset[str]().union(*(view.vips for view in views))):
        found += _holders(vip, views, up)
    all_up = len(up) == sum(view.stage is not Stage.OUTSIDE for view in views)
    alike = len({view.status.get("cluster_hash") for view in up}) == 1
    is_healthy = all_up and alike and not any(view.faulty_script for view in views)
    left = {(view.name, vip) for view in views if view.stage is Stage.CRASHED for vip in view.vips if view.has(vip)}
    for view in up:
        found += _status(view, up, left, content=is_healthy)
    return found


def _holders(vip: str, views: Sequence[View], up: Sequence[View]) -> list[str]:
    holders = [view.name for view in up if view.has(vip)]
    if len(holders) > 1:
        return [f"{vip} is on {' and '.join(holders)}"]
    if not holders and all(vip in view.vips for view in up):
        return [f"{vip} is on no node"]
    left = [view.name for view in views if view.stage in (Stage.DOWN, Stage.OUTSIDE) and view.has(vip)]
    return [f"{vip} is on {name}, which was stopped" for name in left]


def _status(view: View, up: Sequence[View], left: AbstractSet[tuple[str, str]], *, content: bool) -> list[str]:
    """``left``: (node, VIP) where a crash has left one; that has to be told, and is no fault."""
    if view.status.get("state") != "active":
        return [f"{view.name} says of itself: {view.status.get('state', 'no answer')}"]
    found = []
    states = {peer["name"]: peer["state"] for peer in view.status["peers"]}
    for peer in up:
        if peer is not view and states.get(peer.name) != "active":
            found.append(f"{view.name} says that {peer.name} is {states.get(peer.name, 'no node')}")
    for group in view.status["groups"]:
        for address in group["addresses"]:
            vip = address.partition("/")[0]
            holders = [peer.name for peer in up if peer.has(vip)]
            if len(holders) == 1 and holders != [group["holder"]]:
                found.append(f"{view.name} says that {group['holder'] or 'nobody'} holds {vip}, not {holders[0]}")
    # who has not heard the crashed node since its own start knows only the hardware address that answers
    places = left | {("", vip) for _node, vip in left}
    expected = {
        item["why"]
        for item in view.status.get("duplicates", ())
        if ("" if ":" in item["at"] else item["at"], item["address"]) in places
    }
    unexpected = [problem for problem in view.status["problems"] if problem["why"] not in expected]
    code = judge({"problems": unexpected})
    if code == CONFLICT or (content and code != OK):
        found.append(f"hbctl status on {view.name} exits {code}: {'; '.join(item['why'] for item in unexpected)}")
    return found
