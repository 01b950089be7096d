# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Decide what to do with one group, from its state on all nodes. :func:`decide` is a pure function.

Invariants:

* Two nodes that hear each other never both take a group. Every live peer sees a claim before it is acted on, and all
nodes compare claims in the same way.
* A holder yields only to a node that has the addresses up and outranks it (:func:`~.arbitration.outranks`). So a
conflict ends with exactly one holder and without an outage.
* A planned move is make before break. The old holder keeps the addresses until the new one has announced them.
* A holder that can serve begins no move until the node before it has let go. Only its shutdown does not wait.
"""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import dataclass, replace

from ..ownership import Action
from .arbitration import (
    Candidate,
    choose_better_connected,
    choose_healthier,
    choose_holder,
    choose_last_resort,
    choose_target,
    has_claim_priority,
    outranks,
)
from .gossip import WireState


@dataclass(frozen=True)
class Conditions:
    """The inputs of a decision that depend on time or history.

    * ``adopt_due``: peers had enough time to object to adopting leftover addresses.
    * ``offer_timeout``: the target of a hand-over has not started in time.
    * ``shutdown_timeout``: a shutdown cannot wait any longer for addresses to come up.
    * ``ping_due``: a peer has reached more ping nodes for long enough.
    * ``retry_start_due``, ``retry_stop_due``: a failed start or stop may be retried.
    * ``interface_back``: the start failed because of a missing interface, which is back.
    * ``address_flapping``: another program keeps removing the addresses.
    * ``carrier_timeout``: the group's interfaces have had no carrier for a dead time.
    * ``in_use``: a foreign host had an address of the group first.
    * ``awaits_startup``: the cluster is starting, and the best node may not be active yet.
    * ``stop_failed_recently``: the group failed to stop here, so optional moves are skipped.
    * ``failback``: groups return to their preferred node.
    * ``claim_timeout``: the group has had no holder for so long that any eligible node may claim it. With partial
    connectivity among three or more nodes, each could otherwise wait for another.
    * ``code``, ``origin``: why the group has no holder, and its last holder.
    * ``cut_off``: this node may be isolated, so a silent peer may hold the group.
    * ``relayed_holder``: a holder that a peer hears and this node does not.
    * ``unfenced_peer``: a silent peer that must be fenced first.
    * ``served_by_silent_peer``: the machine of a silent peer still serves the group.
    * ``failure_expired``: the local failure is so old that the group may return after a failure elsewhere.
    * ``addressless``: the group is stuck, and its addresses are not here.
    * ``carrier_just_lost``: one of several interfaces lost its carrier. The peer may be about to report the same.
    * ``firewalled``: this node drops all input.
    * ``paused``: an operator has paused monitoring, so a health check moves nothing.
    """

    adopt_due: bool = False
    offer_timeout: bool = False
    shutdown_timeout: bool = False
    ping_due: bool = False
    retry_start_due: bool = False
    interface_back: bool = False
    address_flapping: bool = False
    carrier_timeout: bool = False
    in_use: bool = False
    retry_stop_due: bool = False
    awaits_startup: bool = False
    stop_failed_recently: bool = False
    failback: bool = False
    claim_timeout: bool = False
    code: str = "nobody-holds"
    origin: str | None = None
    cut_off: bool = False
    relayed_holder: str | None = None
    unfenced_peer: str | None = None
    served_by_silent_peer: bool = False
    failure_expired: bool = False
    addressless: bool = False
    carrier_just_lost: bool = False
    firewalled: bool = False
    paused: bool = False


@dataclass(frozen=True)
class Decision:
    """An action and its reason code. ``peer``: the other node that is involved."""

    action: Action = Action.NOTHING
    code: str = ""
    peer: str | None = None


NOTHING = Decision()
Others = Sequence[Candidate]


def decide(me: Candidate, others: Others, conditions: Conditions) -> Decision:
    """Return the next action of this node for one group. ``others``: the live peers."""
    state = me.entry.state
    if state in (WireState.TAKING, WireState.ANNOUNCED):
        return _decide_conflict(me, others) or _decide_taking(me, others, conditions)
    if state is WireState.HELD:
        return _decide_conflict(me, others) or _decide_held(me, others, conditions)
    if state in (WireState.GIVING, WireState.OFFERED):
        return _decide_conflict(me, others) or _decide_giving(me, others, conditions)
    if state is WireState.STUCK:
        return _decide_stuck(me, others, conditions)
    if state is WireState.LEFTOVER:
        return _decide_leftover(me, others, conditions)
    if state is WireState.CLAIMING:
        return _decide_claiming(me, others, conditions)
    if state is WireState.IDLE:
        return _decide_idle(me, others, conditions)
    if state is WireState.FAILED:
        return _decide_failed(me, others, conditions)
    return NOTHING  # releasing: the host is at work


def _decide_conflict(me: Candidate, others: Others) -> Decision | None:
    """Release the group to a holder that outranks us, once it has the addresses or if we have none yet."""
    for peer in others:
        if not peer.is_holder() or not outranks(peer, me):
            continue
        if peer.has_addresses() or not me.has_addresses():
            planned = me.entry.to == peer.name
            code = "handed-over" if planned else "deaf-peer" if peer.cannot_hear_us else "conflict-lost"
            return Decision(Action.RELEASE, code, peer.name)
    return None


def _decide_taking(me: Candidate, others: Others, conditions: Conditions) -> Decision:
    """Hand over or release a starting group if this node shuts down."""
    if not me.leaving:
        return NOTHING
    successor = choose_target(others, skip_standby=True) or choose_target(others, skip_standby=False)
    if successor and me.entry.state is WireState.ANNOUNCED:
        return Decision(Action.GIVE, "shutdown", successor.name)
    if conditions.shutdown_timeout or successor is None:
        return Decision(Action.RELEASE, "shutdown-alone")
    return NOTHING  # it is given as soon as its addresses are up


def _decide_held(me: Candidate, others: Others, conditions: Conditions) -> Decision:
    """Decide whether a running group must move, and to which peer."""
    best_target = choose_target(others, skip_standby=True)
    if me.leaving:
        successor = best_target or choose_target(others, skip_standby=False)
        return (
            Decision(Action.GIVE, "shutdown", successor.name)
            if successor
            else Decision(Action.RELEASE, "shutdown-alone")
        )
    if conditions.firewalled:
        return Decision(Action.RELEASE, "input-dropped")
    if _is_hand_over_unfinished(me, others) and not me.entry.cannot_serve:
        return NOTHING
    requester = choose_target((peer for peer in others if peer.entry.asked), skip_standby=False)
    if requester:
        return Decision(Action.GIVE, "takeover-asked", requester.name)
    if me.entry.standby:
        successor = best_target or choose_target(others, skip_standby=False)
        return Decision(Action.GIVE, "standby", successor.name) if successor else NOTHING
    # even a node in standby serves better than one whose clients are cut off
    is_unable = me.entry.cannot_serve and not conditions.carrier_just_lost
    successor = choose_target((peer for peer in others if peer.links_stable), skip_standby=False) if is_unable else None
    if successor is None and conditions.carrier_timeout:
        successor = choose_last_resort(others)
    if successor:
        return Decision(
            Action.GIVE, "addresses-removed" if conditions.address_flapping else "carrier-lost", successor.name
        )
    return NOTHING if conditions.stop_failed_recently else _decide_optional_move(me, others, conditions)


def _decide_optional_move(me: Candidate, others: Others, conditions: Conditions) -> Decision:
    """Decide whether a peer is a better holder for a group that could stay here."""
    if me.drained and (successor := choose_target(others, skip_standby=False)):
        return Decision(Action.GIVE, "drained", successor.name)
    if not conditions.paused and (healthier := choose_healthier(me, others)):
        return Decision(Action.GIVE, "check-better", healthier.name)
    better = choose_better_connected(me, others) if conditions.ping_due else None
    if better:
        return Decision(Action.GIVE, "ping-better", better.name)
    if conditions.failback:
        ready_peers = (
            peer
            for peer in others
            if peer.preferred and peer.config_matches and peer.failback_ready and peer.links_stable
        )
        preferred = choose_target(ready_peers, skip_standby=True)
        if preferred and preferred.pings >= me.pings and preferred.is_healthy():
            return Decision(Action.GIVE, "failback", preferred.name)
    return NOTHING


def _decide_giving(me: Candidate, others: Others, conditions: Conditions) -> Decision:
    """Wait for the target of a hand-over. If it is gone or too slow, keep the group, or release it in a shutdown."""
    to = next((peer for peer in others if peer.name == me.entry.to), None)
    if to is not None and to.is_holder() and not conditions.shutdown_timeout:
        return NOTHING  # it has begun: its addresses come up, or it fails, or it dies
    gone = to is None or not to.is_eligible()
    if not gone and not conditions.offer_timeout:
        return NOTHING
    if me.leaving:
        return Decision(Action.RELEASE, "shutdown-unanswered", me.entry.to)
    if me.entry.state is WireState.GIVING:
        return NOTHING  # a start has to wait for the end of the stop
    return Decision(Action.KEEP, "target-gone" if gone else "target-silent", me.entry.to)


def _decide_stuck(me: Candidate, others: Others, conditions: Conditions) -> Decision:
    """Decide whether a group that failed to stop is stopped again or restarted here."""
    conflict = _decide_conflict(me, others)
    if conflict and not conditions.addressless:
        return Decision(Action.RELEASE, "stop-again", conflict.peer)  # at least the addresses go
    holder = _find_holder(others)
    if (
        conditions.addressless
        and not me.leaving
        and conflict is None
        and (holder is None or holder.entry.state is WireState.STUCK)
    ):
        return Decision(Action.KEEP, "stop-failed-kept")  # the other node has yielded, and clients wait
    if not conditions.retry_stop_due:
        return NOTHING
    if conflict or me.leaving or (holder and conditions.addressless):
        return Decision(Action.RELEASE, "stop-again", holder.name if holder else None)
    return Decision(Action.KEEP, "stop-failed-kept")


def _decide_leftover(me: Candidate, others: Others, conditions: Conditions) -> Decision:
    """Adopt or remove the addresses that a crash has left here."""
    holder = _find_holder(others)
    if holder or conditions.relayed_holder:
        return Decision(Action.RELEASE, "swept", holder.name if holder else conditions.relayed_holder)
    if me.leaving:
        return Decision(Action.RELEASE, "shutdown-alone")
    if any(peer.is_contender() and has_claim_priority(peer, me) for peer in others):
        return NOTHING  # the peer takes it soon; then the local addresses are removed
    if conditions.adopt_due and not _is_any_releasing(others):
        return Decision(Action.TAKE, "adopted")
    return NOTHING


def _decide_claiming(me: Candidate, others: Others, conditions: Conditions) -> Decision:
    """Take a claimed group when all peers have seen the claim, or withdraw the claim."""
    if conditions.in_use:
        return Decision(Action.WITHDRAW, "address-in-use")
    holder = _find_holder(others)
    winner = holder or next((peer for peer in others if peer.is_contender() and has_claim_priority(peer, me)), None)
    if winner is None and me.entry.standby:
        winner = choose_target(others, skip_standby=True)
    if winner or not me.is_eligible():
        return Decision(Action.WITHDRAW, "claim-withdrawn", winner.name if winner else me.name)
    if conditions.relayed_holder:
        return Decision(Action.WITHDRAW, "claim-withdrawn", conditions.relayed_holder)
    if conditions.served_by_silent_peer or (conditions.cut_off and not me.entry.asked):
        return NOTHING
    if _is_any_releasing(others) or not all(peer.echoed or peer.cannot_hear_us for peer in others):
        return NOTHING
    if conditions.unfenced_peer:
        return Decision(Action.FENCE, peer=conditions.unfenced_peer)
    return Decision(Action.TAKE, "peer-asked" if me.entry.asked else "nobody-holds")


def _decide_idle(me: Candidate, others: Others, conditions: Conditions) -> Decision:
    """Take a group that is offered to this node. Claim one without a holder if this node is the best candidate."""
    if not me.is_eligible():
        return NOTHING
    holder = _find_holder(others)
    if conditions.in_use and not holder:
        return NOTHING
    if holder:
        is_offered_to_us = holder.entry.state is WireState.OFFERED and holder.entry.to == me.name
        return Decision(Action.TAKE, "handed", holder.name) if is_offered_to_us else NOTHING
    if conditions.relayed_holder or conditions.served_by_silent_peer or (conditions.cut_off and not me.entry.asked):
        return NOTHING
    if any(peer.is_contender() for peer in others) or _is_any_releasing(others):
        return NOTHING
    if choose_holder((me, *others)) is not me and not conditions.claim_timeout:
        return NOTHING
    if conditions.awaits_startup and not _is_best_after_startup(me, others):
        return NOTHING
    if conditions.unfenced_peer:
        return Decision(Action.FENCE, peer=conditions.unfenced_peer)
    if all(peer.cannot_hear_us for peer in others):
        return Decision(Action.TAKE, conditions.code, conditions.origin)
    return Decision(Action.CLAIM, "claimed")


def _decide_failed(me: Candidate, others: Others, conditions: Conditions) -> Decision:
    """Clear a failed start if its interface is back, or if no other node can serve the group."""
    if conditions.interface_back:
        return Decision(Action.CLEAR_FAILURE, "interface-back")
    holder = _find_holder(others)
    if holder is None:
        is_needed = conditions.retry_start_due and choose_holder(others) is None
    else:
        has_no_carrier = holder.entry.cannot_serve and not holder.links_stable
        is_broken = holder.broken or holder.relapsed
        is_needed = (conditions.retry_start_due and has_no_carrier) or (conditions.failure_expired and is_broken)
    return Decision(Action.CLEAR_FAILURE, "retry") if is_needed and me.active and not me.leaving else NOTHING


def _find_holder(others: Others) -> Candidate | None:
    """Return the peer that holds the group. Prefer one that is not offering it, then one whose offer is still open."""
    holders: tuple[Candidate, ...] = tuple(peer for peer in others if peer.is_holder())
    names = {peer.name for peer in holders}
    return min(holders, key=lambda peer: (peer.entry.state is WireState.OFFERED, peer.entry.to in names), default=None)


def _is_hand_over_unfinished(me: Candidate, others: Others) -> bool:
    """Return whether the peer that has handed the group to this node still holds it."""
    return any(peer.is_holder() and peer.entry.to == me.name for peer in others)


def _is_any_releasing(others: Others) -> bool:
    """Return whether a peer is still releasing the group, and so may have its addresses."""
    return any(peer.entry.state is WireState.RELEASING for peer in others)


def _is_best_after_startup(me: Candidate, others: Others) -> bool:
    """Return whether this node would still be chosen if all starting peers were active."""
    return choose_holder((me, *(replace(peer, active=True) for peer in others))) is me
