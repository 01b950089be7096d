# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hands a group to a node and waits until it is there. The caller provides the clock."""

from __future__ import annotations

from dataclasses import dataclass, field
from typing import Callable, Optional

from ....daemon.protocol.reasons import NO_TARGET
from ..config.status import Ask, Status, get_holders, list_active_peers, read_status

#: seconds between two reads of the status while a move is under way
INTERVAL_S = 0.1
#: A peer that has just started reports itself as active some keepalives before this node knows it.
PEER_S = 15.0
ALL = "all"


class SwitchError(Exception):
    """The move is impossible as things are; the text says why and what to do."""


class NoPeerError(SwitchError):
    """No peer is ready to take the group. That may change in a moment."""


@dataclass(frozen=True)
class MoveRequest:
    """One group that is to be at one node, and whether it already is."""

    key: str
    before: Optional[str]
    command: Optional[dict[str, str]]  # None: nothing to do


@dataclass(frozen=True)
class Outcome:
    """Group key -> holder before and after, and whether anything was asked to move."""

    changed: bool
    before: dict[str, Optional[str]] = field(default_factory=dict)
    after: dict[str, Optional[str]] = field(default_factory=dict)


def plan_moves(status: Status, group: str, target: str) -> tuple[MoveRequest, ...]:
    """Return what to ask this node's daemon so that the group (or all) ends at the target. Raises SwitchError.

    An empty target means any other node, as the cluster chooses: this one gives away what it holds. A daemon can take a
    group to itself or give one that it holds away; with more than two nodes, a move between two others has to be asked
    there.
    """
    node_name = status["node"]
    present = get_holders(status)
    if group != ALL and group not in present:
        known = ", ".join(present) or "none"
        raise SwitchError(f"{node_name} has no group {group}; its haresources has: {known}")
    if target and target != node_name and target not in {peer["name"] for peer in status["peers"]}:
        raise SwitchError(f"{target} is not a node of this cluster; see the node lines of ha.cf")
    asked = present if group == ALL else {group: present[group]}
    if group == ALL and not target:
        # Such a group has no other place. It moves only when this daemon stops.
        placed = [
            entry["key"]
            for entry in status["groups"]
            if any(check["primary_only"] for check in entry.get("checks", ()))
        ]
        asked = {key: holder for key, holder in asked.items() if key not in placed}
    return tuple(
        MoveRequest(key, holder, _choose_command(status, key, holder, target)) for key, holder in asked.items()
    )


def _choose_command(status: Status, key: str, holder: Optional[str], target: str) -> Optional[dict[str, str]]:
    node_name = status["node"]
    if not target:
        if holder == node_name and not list_active_peers(status):
            raise NoPeerError(f"{node_name} sees no other node as active, so no node can get group {key}")
        return {"command": "standby", "scope": "group", "key": key} if holder == node_name else None
    if holder == target:
        return None
    if target == node_name:
        if status["state"] != "active":
            raise SwitchError(f"{node_name} is {status['state']}, not active: it can't take group {key} now")
        return {"command": "takeover", "scope": "group", "key": key}
    if target not in list_active_peers(status):
        raise NoPeerError(
            f"{node_name} does not see {target} as active, so it can't get group {key} now; "
            f"see 'hbctl status' at {target}"
        )
    if holder != node_name:
        raise SwitchError(
            f"group {key} is held by {holder or 'no node'}: ask for its move to {target} at {target}"
            + (f" or at {holder}" if holder else "")
        )
    if len(status["peers"]) > 1:
        raise SwitchError(
            f"with more than two nodes, {node_name} can't choose who gets group {key}: ask for its move at {target}"
        )
    return {"command": "standby", "scope": "group", "key": key}


def switch_groups(
    ask: Ask,
    group: str,
    target: str,
    *,
    timeout_s: float,
    dry_run: bool,
    clock: Callable[[], float],
    sleep: Callable[[float], None],
) -> Outcome:
    """Move the group, and wait until this daemon sees that only the target holds it.

    In a dry run without a target, the holder afterwards is None, because the cluster would choose it.

    Raises SwitchError, TimeoutError, and whatever ``ask`` raises.
    """
    target = target.lower()
    started = clock()
    plan = None
    while plan is None:
        try:
            plan = _request_moves(ask, group, target, dry_run=dry_run)
        except NoPeerError:
            if dry_run or clock() - started >= min(PEER_S, timeout_s):
                raise
            sleep(5 * INTERVAL_S)
    before = {move.key: move.before for move in plan}
    pending = [move.key for move in plan if move.command is not None]
    if not pending or dry_run:
        return Outcome(
            bool(pending), before, {key: target or None if key in pending else before[key] for key in before}
        )
    while True:
        status = read_status(ask)
        waiting = list_unfinished(status, pending, target)
        if not waiting:
            return Outcome(True, before, {key: holder for key, holder in get_holders(status).items() if key in before})
        if clock() - started >= timeout_s:
            raise TimeoutError(
                f"the groups are not at {target or 'another node'} after {timeout_s:g} s: {'; '.join(waiting)}. "
                "The daemons continue the move; "
                f"see 'hbctl status' and the journal of heartbeat.service at {target or 'the others'}, "
                "and give a longer timeout if its services start slowly"
            )
        sleep(INTERVAL_S)


def _request_moves(ask: Ask, group: str, target: str, *, dry_run: bool) -> tuple[MoveRequest, ...]:
    """Send the daemon its commands, and return what was wanted. Raises SwitchError."""
    status = read_status(ask)
    plan = plan_moves(status, group, target)
    for move in plan:
        if move.command is None or dry_run:
            continue
        answer = ask(move.command)
        if not answer.get("ok", False):
            message = f"{status['node']} refused to move group {move.key}: {answer.get('text', answer)}"
            if NO_TARGET in message:
                raise NoPeerError(message)
            raise SwitchError(message)
    return plan


def list_unfinished(status: Status, keys: list[str], target: str) -> list[str]:
    """Return one phrase per group that is still moving to the target. Without a target, any other node counts."""
    waiting = []
    for group in status["groups"]:
        if group["key"] not in keys:
            continue
        settled = group["state"] in ("held", "idle")
        holder = group.get("holder")
        if not settled or (holder != target if target else holder in (None, status["node"])):
            waiting.append(f"group {group['key']} is with {group.get('holder') or 'no node'} ({group['state']} here)")
    return waiting
