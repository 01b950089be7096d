# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The way back of heartbeat and keepalived."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass, replace
from typing import Any, Optional, TypedDict, cast

from ...checkpoint.types import Difference, Restore
from ..plan import Step, Turn
from ..planning.vip_steps import plan_load
from ..planning.vips import Held, describe_effect
from ..types import Action
from .interface import Situation, WayBack, plan_watch
from .way_back import build_restore, plan_restore


class Details(TypedDict):
    """``Scope.details``."""

    service_name: str
    #: The files that the daemon loads. It does not notice the others.
    daemon_paths: list[str]
    #: what loads the change, and so its way back
    action: Action
    #: whether nodes with and without the change would not hear each other
    must_agree: bool
    #: whether the run installs another version of the daemon
    is_upgrade: bool
    #: whether a VIP gets another interface
    changes_interface: bool
    #: with the former files: the seconds for which a daemon that starts waits for a silent peer, and takes no VIP
    peer_wait_s: float
    #: the files that lose a secret by the run
    revoking_paths: list[str]


def merge_details(earlier: Details, later: Details) -> Details:
    """Return what takes both plans back."""
    actions: Sequence[Action] = ("none", "write", "reload", "restart", "start")
    return Details(
        service_name=earlier["service_name"],
        daemon_paths=sorted({*earlier["daemon_paths"], *later["daemon_paths"]}),
        action=max(earlier["action"], later["action"], key=actions.index),
        must_agree=earlier["must_agree"] or later["must_agree"],
        is_upgrade=earlier["is_upgrade"] or later["is_upgrade"],
        changes_interface=earlier["changes_interface"] or later["changes_interface"],
        peer_wait_s=earlier["peer_wait_s"],
        revoking_paths=sorted({*earlier["revoking_paths"], *later["revoking_paths"]}),
    )


@dataclass(frozen=True)
class _Node:
    host: str
    details: Details
    restore: Restore
    was_running: bool
    #: whether its daemon has to load the former files
    is_loading: bool

    @property
    def unit(self) -> str:
        return f"{self.details['service_name']}.service"

    @property
    def stops(self) -> bool:
        """Whether it serves nothing for a moment."""
        return self.is_loading and (self.details["action"] != "reload" or not self.was_running)


def plan_way_back(
    situation: Situation[Any, Any], held: Held, ready: Collection[str], restarting: Collection[str] = ()
) -> WayBack:
    """Take the standbys back first, and then the holders.

    ``ready`` are the nodes that could take over now. Those in ``restarting`` restart where a reload would do.
    """
    situation = _keep_revocations(situation)
    nodes = sorted(
        (_describe_node(situation, host, restarts=host in restarting) for host in situation.differences),
        key=lambda node: bool(held[node.host]),
    )
    loading = [node for node in nodes if node.is_loading]
    if any(node.details["is_upgrade"] for node in loading):
        return WayBack(left={node.host: "a package is not taken back" for node in loading})
    steps = [
        plan_restore(node.host, node.restore, "restore files") for node in nodes if node.restore and not node.is_loading
    ]
    if any(node.details["must_agree"] for node in loading):
        if situation.lost:
            reason = f"{', '.join(situation.lost)} may come back with it, and then two nodes would take the VIPs"
            return WayBack(left={node.host: reason for node in loading})
        return WayBack([*steps, *_plan_together(situation, loading)])
    left = {}
    standbys = set(ready)
    for node in loading:
        if node.stops and held[node.host] and not standbys - {node.host} and _is_serving(situation, node):
            left[node.host] = "its daemon would have to stop, and no other node could serve"
            continue
        # During an outage, only a holder that stops takes a turn. All others go back at once, which is faster.
        takes_turn = not situation.has_outage or (node.stops and bool(held[node.host]))
        turn = list(_plan_node(situation, node, Turn(node.host) if takes_turn else None))
        if node.stops and held[node.host]:
            turn[0] = replace(turn[0], clients=describe_effect(held[node.host], "move"))
        # A holder stops only when a standby is ready. Without a service, there is no time for that.
        is_needed = any(other.stops and held[other.host] for other in loading) and not held[node.host]
        if is_needed and node.was_running and not situation.has_outage:
            turn.append(plan_watch(turn[0], expected={}))
        steps += turn
        standbys = standbys | {node.host} if node.was_running else standbys - {node.host}
    waits_s = [node.details["peer_wait_s"] for node in loading if situation.lost and node.host not in left]
    return WayBack(sorted(steps, key=lambda step: bool(step.turn)), left, wait_s=max(waits_s, default=0))


def _is_serving(situation: Situation[Any, Any], holder: _Node) -> bool:
    """A node reaches its own VIP on any interface. So only another node can show that a new interface serves."""
    is_alone = len(situation.differences) == 1
    return not situation.has_outage and not (is_alone and holder.details["changes_interface"])


def _keep_revocations(situation: Situation[Any, Any]) -> Situation[Any, Any]:
    """A secret that no node has any longer is revoked, so its file does not go back."""
    paths = {host: cast(Details, entry["details"])["revoking_paths"] for host, entry in situation.differences.items()}
    if situation.lost or not all(set(paths[host]) <= set(situation.differences[host]["changed"]) for host in paths):
        return situation
    revoked = {path for own_paths in paths.values() for path in own_paths}
    differences: dict[str, Difference] = {
        host: {**difference, "changed": [path for path in difference["changed"] if path not in revoked]}
        for host, difference in situation.differences.items()
    }
    return replace(situation, differences=differences)


def _describe_node(situation: Situation[Any, Any], host: str, *, restarts: bool) -> _Node:
    difference = situation.differences[host]
    details = cast(Details, difference["details"])
    if restarts:
        details = {**details, "action": "restart"}
    unit = f"{details['service_name']}.service"
    was_running = bool(difference["former_units"][unit]["is_active"])
    is_running = bool(difference["units"][unit]["is_active"])
    is_changed = not set(details["daemon_paths"]).isdisjoint(difference["changed"])
    # A daemon that the run has only started again stays. One that a way back has stopped starts.
    is_loading = (is_changed and (was_running or is_running)) or (
        was_running and not is_running and difference["is_undoing"]
    )
    return _Node(host, details, build_restore(difference, [unit]), was_running, is_loading)


def _plan_node(
    situation: Situation[Any, Any], node: _Node, turn: Optional[Turn], *, is_stopped: bool = False
) -> Iterator[Step]:
    """Yield the steps that give one node its former files, and load them."""
    difference = situation.differences[node.host]
    if not node.was_running:
        restore: Restore = {**node.restore, "stops": [node.unit, *node.restore.get("stops", ())]}
        yield plan_restore(node.host, restore, "stop, and restore files", turn=turn)
        return
    is_running = difference["units"][node.unit]["is_active"] and not is_stopped
    action: Action = "reload" if is_running and not node.stops else "restart" if is_running else "start"
    step = plan_restore(node.host, node.restore, f"restore files, and {action}", turn=turn)
    if action == "reload":
        yield step
        enabled = difference["former_units"][node.unit]["is_enabled"]
        yield plan_load(step, action, node.details["service_name"], enabled=enabled, is_unit_current=True)
    else:
        yield replace(step, arguments={**node.restore, "starts": [*node.restore.get("starts", ()), node.unit]})


def _plan_together(situation: Situation[Any, Any], nodes: Sequence[_Node]) -> Iterator[Step]:
    """Only one node runs while it goes back. So no two take the VIPs because they do not hear each other."""
    *others, last = sorted(nodes, key=lambda node: node.was_running)
    turn = Turn(", ".join(node.host for node in others))
    for node in others:
        yield plan_restore(node.host, Restore(stops=[node.unit]), "stop", turn=turn)
    yield from _plan_node(situation, last, Turn(last.host))
    turn = Turn(turn.name)
    for node in others:
        yield from _plan_node(situation, node, turn, is_stopped=True)
