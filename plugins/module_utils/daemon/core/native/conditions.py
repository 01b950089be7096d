# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Track the time-dependent conditions of the native decisions.

Each check that is not due yet records its deadline. The group is decided again at the earliest one.
"""

from __future__ import annotations

from ...config.model import Failback
from ...protocol.clock import MS, SECOND, find_earliest
from ...protocol.events import GroupReport, Stage
from ..context import Context
from ..ownership import Action, State
from ..peers.membership import DEAD, Peer
from ..service_recovery import FAILURE_TIMEOUT_NS
from .arbitration import Candidate
from .gossip import WireState
from .isolation import IsolationDetector
from .reconcile import Conditions, Decision

#: Leftover addresses are adopted or removed within this time of our start, even if peers were not heard.
ADOPT_NS = SECOND
#: How long the target of an offer may take to begin, at least. All of these count from the last hand-over, because
#: thousands of groups take their time.
OFFER_NS = SECOND
#: A shutdown waits no longer than this for a target that has not been heard since the offer: it is out of reach.
OFFER_LEAVING_NS = 800 * MS
#: How long a shutdown waits for a target that is only slow, and for services that are still starting.
LEAVE_NS = 10 * SECOND
#: If this process runs later than this, unread messages may be waiting. The hand-over timeouts then restart.
LATE_NS = 100 * MS
#: A failed start is retried after this time if no other node can take the group.
RETRY_START_NS = 30 * SECOND
#: The minimum delay before a start is retried when its missing interface is back.
INTERFACE_NS = 100 * MS
#: A failed stop is retried after this time.
RETRY_STOP_NS = 10 * SECOND
#: After a failed stop, optional moves (failback, ping nodes) are skipped for this long.
STOP_FAILURE_HOLD_NS = 600 * SECOND
#: At cluster start, a group that was never held waits at most this long for its preferred node.
COLD_START_NS = 10 * SECOND
#: A peer that fell silent lately must be back for longer before a group returns to it: doubled by each silence.
DAMPING_WINDOW_NS = 600 * SECOND
DAMPING_MAX_NS = 300 * SECOND
#: A peer that does not list us as heard is called deaf after so many keepalives since it came (back) to life.
DEAF_KEEPALIVES = 3
#: Differences of ping nodes must last for so many keepalives (as ipfail's delay).
PING_KEEPALIVES = 2
#: A ping node that returns answers one node before the other: each kernel asks for it only once a second.
PING_RETURN_NS = 2 * SECOND
#: So many addresses removed by another program within the window, and the group counts as unable to run here.
#: Reloads must not reach it: each ``netplan apply`` removes the addresses several times, and they are back at once.
MAX_ADDRESS_LOSSES = 30
LOSSES_WINDOW_NS = 60 * SECOND

_MAY_TAKE = (WireState.IDLE, WireState.CLAIMING)


def compute_failback_ns(peer: Peer, keepalive_ns: int, now: int) -> int:
    """Return the moment (ns) from which a group may return to an active peer. Each recent death doubles the wait."""
    deaths = sum(time_ns > now - DAMPING_WINDOW_NS for time_ns in peer.deaths)
    if not deaths:
        return peer.active_since_ns + PING_KEEPALIVES * keepalive_ns
    return peer.active_since_ns + min(max(peer.dead_time_ns, SECOND) << (deaths - 1), DAMPING_MAX_NS)


class ConditionTracker:
    """Computes the :class:`~.reconcile.Conditions` of each group at ``context.now``."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._deadlines: list[int] = []
        self._since: dict[tuple[str, str], int] = {}
        self._orphans: dict[str, tuple[str, str]] = {}
        self._losses: dict[str, list[int]] = {}
        self._stop_failed: dict[str, int] = {}
        self._missing_interfaces: dict[str, str] = {}  # group that failed to start -> the interface that it lacked
        self._served: set[str] = set()  # groups that had a holder since our start
        self._replaced: set[str] = set()  # it failed here, and another node has served it since
        self._leaving_since: int | None = None
        self._last_progress_ns = 0  # when a hand-over last completed, or this process last ran late
        self._stop_tried: set[str] = set()
        self.isolation = IsolationDetector(context, self.is_due)

    # --- events -------------------------------------------------------------------------------------------

    def reset_deadlines(self) -> None:
        """Clear the recorded deadlines before the next group is decided."""
        self._deadlines = []
        if self._context.late_ns > LATE_NS:
            self._last_progress_ns = self._context.now

    def on_shutdown(self) -> None:
        """Record when the shutdown started."""
        if self._leaving_since is None:
            self._leaving_since = self._context.now
            self._stop_tried.clear()

    def record_lost_holder(self, key: str, peer: str, code: str) -> None:
        """Record which peer last held a group, and why it no longer does."""
        self._orphans[key] = (peer, code)

    def on_group_report(self, report: GroupReport) -> None:
        """Record failed starts, failed stops, and addresses that another program has removed."""
        if report.key not in self._context.table.groups:
            return  # a reload took it out
        if report.stage is Stage.START_FAILED:
            self._missing_interfaces[report.key] = report.interface
            self._replaced.discard(report.key)
        if report.stage is Stage.ADDRESS_LOST and not report.interface:
            self._losses[report.key] = [*self._losses.get(report.key, []), self._context.now][-MAX_ADDRESS_LOSSES:]
        if report.stage is Stage.STOP_FAILED:
            self._stop_failed[report.key] = self._context.now

    def record_decision(self, key: str, decision: Decision) -> None:
        """Record a completed hand-over or a retried stop. A stop is retried only once per shutdown."""
        if decision.code == "handed-over":
            self._last_progress_ns = self._context.now
        if decision.action is Action.RELEASE and decision.code == "stop-again":
            self._stop_tried.add(key)

    def forget(self, key: str) -> None:
        """Discard the records of a group that is no longer configured."""
        self._orphans.pop(key, None)
        self._losses.pop(key, None)
        self._missing_interfaces.pop(key, None)
        self._served.discard(key)
        self._replaced.discard(key)
        self._stop_failed.pop(key, None)
        self._stop_tried.discard(key)
        self._since = {(condition, k): time_ns for (condition, k), time_ns in self._since.items() if k != key}

    # --- queries ------------------------------------------------------------------------------------------

    def next_deadline(self) -> int | None:
        """Return the earliest time at which a condition of the current group changes (ns)."""
        return find_earliest(self._deadlines)

    def has_retried_stop(self, key: str) -> bool:
        """Return whether a failed stop was retried during this shutdown."""
        return key in self._stop_tried

    def cannot_hear_us(self, peer: Peer, lists_us: bool) -> bool:
        """Return whether a live peer does not hear this node, although it had enough time."""
        if lists_us:
            return False
        return self.is_due(peer.alive_since_ns + DEAF_KEEPALIVES * self._get_keepalive_ns())

    def is_failback_ready(self, peer: Peer) -> bool:
        """Return whether the peer has been active long enough for a failback."""
        return self.is_due(compute_failback_ns(peer, self._get_keepalive_ns(), self._context.now))

    def is_address_flapping(self, key: str) -> bool:
        """Return whether another program keeps removing the group's addresses."""
        losses = [time_ns for time_ns in self._losses.get(key, []) if time_ns > self._context.now - LOSSES_WINDOW_NS]
        if len(losses) < MAX_ADDRESS_LOSSES:
            return False
        self.is_due(losses[0] + LOSSES_WINDOW_NS)
        return True

    def compute_conditions(
        self,
        key: str,
        me: Candidate,
        others: tuple[Candidate, ...],
        ever_claimed: bool,
        relayed_holder: str | None = None,
    ) -> Conditions:
        """Return the current conditions of one group."""
        local_state = self._context.get_group(key)
        keepalive = self._get_keepalive_ns()
        settings = self._context.configuration.settings
        held = me.is_holder() or any(candidate.is_holder() for candidate in others)
        if held:
            self._orphans.pop(key, None)
            self._served.add(key)
        origin, code = self._orphans.get(key, (None, "nobody-holds"))
        state = me.entry.state
        if state is WireState.FAILED and any(candidate.entry.state is WireState.HELD for candidate in others):
            self._replaced.add(key)
        group = self._context.table.groups[key]
        offered_since = self._track_since("offered", key, state is WireState.OFFERED)
        fewer_pings_since = self._track_since(
            "fewer-pings", key, state is WireState.HELD and any(p.pings > me.pings for p in others)
        )
        unheld_since = self._track_since("no-holder", key, not held and state is WireState.IDLE and me.is_eligible())
        is_cold_start = not ever_claimed and origin is None and any(not candidate.active for candidate in others)
        waiting_since = self._track_since("cold", key, is_cold_start and unheld_since is not None)
        claim_timeout_ns = max(2 * settings.deadtime_ms * MS, 2 * SECOND) + me.rank * keepalive
        return Conditions(
            adopt_due=state is WireState.LEFTOVER and self._is_adoption_due(others),
            offer_timeout=offered_since is not None and self._has_offer_timed_out(me.entry.to or "", offered_since),
            shutdown_timeout=self._has_shutdown_timed_out(state, offered_since),
            ping_due=fewer_pings_since is not None and self._is_ping_move_due(fewer_pings_since),
            paused=self._context.services.is_paused(),
            retry_start_due=local_state.state is State.FAILED
            and ((key in self._replaced and not held) or self.is_due(local_state.since_ns + RETRY_START_NS)),
            failure_expired=local_state.state is State.FAILED
            and self.is_due(local_state.since_ns + FAILURE_TIMEOUT_NS),
            addressless=local_state.state is State.STUCK and not local_state.has_addresses,
            served_by_silent_peer=state in _MAY_TAKE and self._context.silent_peers.find_obstacle(group) is not None,
            interface_back=local_state.state is State.FAILED and self._is_interface_back(key, local_state.since_ns),
            in_use=state in _MAY_TAKE
            and not me.entry.asked
            and self._context.is_address_in_use(key, served=key in self._served),
            address_flapping=state is WireState.HELD and self.is_address_flapping(key),
            carrier_timeout=state is WireState.HELD and self.isolation.has_carrier_timed_out(group),
            firewalled=state is WireState.HELD and self.isolation.is_firewalled(),
            carrier_just_lost=state is WireState.HELD and self.isolation.may_be_cable_to_peer(group),
            retry_stop_due=local_state.state is State.STUCK and self._is_stop_retry_due(key, local_state.since_ns),
            awaits_startup=waiting_since is not None and not self.is_due(waiting_since + COLD_START_NS),
            stop_failed_recently=key in self._stop_failed
            and not self.is_due(self._stop_failed[key] + STOP_FAILURE_HOLD_NS),
            failback=settings.auto_failback is not Failback.OFF,
            claim_timeout=self._has_elapsed(unheld_since, claim_timeout_ns),
            code=code,
            origin=origin,
            cut_off=state in _MAY_TAKE and self.isolation.check_cut_off(group),
            relayed_holder=relayed_holder,
            unfenced_peer=self._context.find_unfenced_peer() if state in _MAY_TAKE else None,
        )

    # --- helpers ------------------------------------------------------------------------------------------

    def _is_ping_move_due(self, since: int) -> bool:
        """Wait longer if the peer has gained a ping node that was away for all, than if this node has lost one."""
        wait_ns = PING_KEEPALIVES * self._get_keepalive_ns()
        pings = self._context.membership.pings.values()
        has_just_lost = any(
            ping.status == DEAD and ping.silent_since_ns + ping.limit_ns >= since - wait_ns for ping in pings
        )
        return self.is_due(since + wait_ns + (0 if has_just_lost else PING_RETURN_NS))

    def _is_adoption_due(self, others: tuple[Candidate, ...]) -> bool:
        if self._context.mute:
            return False
        pending = any(peer.is_awaited() for peer in self._context.membership.peers.values())
        if not pending and all(candidate.echoed or candidate.cannot_hear_us for candidate in others):
            return True
        return self.is_due(self._context.started_ns + ADOPT_NS)

    def _has_offer_timed_out(self, to: str, offered_since: int) -> bool:
        since = max(offered_since, self._last_progress_ns)
        if self._leaving_since is None:
            return self.is_due(since + max(OFFER_NS, self._context.configuration.settings.deadtime_ms * MS))
        target = self._context.membership.peers.get(to)
        heard = target is not None and (target.last_status_ns or 0) > offered_since
        return self.is_due(since + (LEAVE_NS if heard else OFFER_LEAVING_NS))

    def _has_shutdown_timed_out(self, state: WireState, offered_since: int | None) -> bool:
        if self._leaving_since is None or state not in (WireState.OFFERED, WireState.TAKING):
            return False
        return self.is_due(max(offered_since or self._leaving_since, self._last_progress_ns) + LEAVE_NS)

    def _is_interface_back(self, key: str, since_ns: int) -> bool:
        interface = self._missing_interfaces.get(key, "")
        return interface != "" and interface not in self._context.carrier_lost and self.is_due(since_ns + INTERFACE_NS)

    def _is_stop_retry_due(self, key: str, since_ns: int) -> bool:
        if self._leaving_since is not None:
            return key not in self._stop_tried
        return self.is_due(since_ns + RETRY_STOP_NS)

    def _track_since(self, condition: str, key: str, true_now: bool) -> int | None:
        """Return since when a condition has been continuously true (ns), or None if it is false."""
        if not true_now:
            self._since.pop((condition, key), None)
            return None
        return self._since.setdefault((condition, key), self._context.now)

    def _has_elapsed(self, since: int | None, span_ns: int) -> bool:
        return since is not None and self.is_due(since + span_ns)

    def is_due(self, time_ns: int) -> bool:
        """Return whether this time has come. If not, schedule another decision for the current group at that time."""
        if self._context.now >= time_ns:
            return True
        self._deadlines.append(time_ns)
        return False

    def _get_keepalive_ns(self) -> int:
        return self._context.configuration.settings.keepalive_ms * MS
