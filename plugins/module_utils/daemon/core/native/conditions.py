# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Time and memory behind the native decisions: since when something has been so, and when it becomes due.

Every question that is not due yet leaves its moment behind, so that the earliest of them can be armed as a timer.
"""

from __future__ import annotations

from ...config.model import Failback
from ...protocol.clock import MS, SECOND, earliest
from ...protocol.events import GroupReport, Stage
from ..arbitration import Party
from ..context import Desk
from ..gossip import Letter
from ..membership import Peer
from ..ownership import State
from ..recovery import FAILURE_TIMEOUT_NS
from .isolation import Earshot
from .reconcile import Act, Clues, Decision

#: Leftover addresses are adopted or removed within this time of our start, whoever was or was not heard.
ADOPT_NS = SECOND
#: How long the target of an offer may take to begin, at least. All of these count from the last hand-over, because
#: thousands of groups take their time.
OFFER_NS = SECOND
#: A shutdown waits no longer than this for a target that has not been heard since the offer: it is out of reach.
OFFER_LEAVING_NS = 800 * MS
#: How long a shutdown waits for a target that is only slow, and for services that are still starting.
LEAVE_NS = 10 * SECOND
#: Who was not run when it should have been, for longer than this, has still to read what came meanwhile.
LATE_NS = 100 * MS
#: A failed start is tried again when nobody else is able; a failed stop when somebody else needs it.
FORGIVE_NS = 30 * SECOND
#: A start that failed for want of its interface is tried again when that is back, no sooner than this.
INTERFACE_NS = 100 * MS
STUCK_NS = 10 * SECOND
#: A group that would not stop is not moved for convenience (failback, ping nodes) for this long.
SORE_NS = 600 * SECOND
#: While the cluster starts, a group nobody has ever held waits for its preferred node to become active, no longer
#: than this.
COLD_NS = 10 * SECOND
#: A peer that fell silent lately must be back for longer before a group returns to it: doubled by each silence.
DAMPING_WINDOW_NS = 600 * SECOND
DAMPING_MAX_NS = 300 * SECOND
#: A peer that does not list us as heard is called deaf after so many keepalives since it came (back) to life.
DEAF_KEEPALIVES = 3
#: Differences of ping nodes must last for so many keepalives (as ipfail's delay).
PING_KEEPALIVES = 2
#: So many addresses removed by another program within the window, and the group counts as unable to run here.
LOSSES = 3
LOSSES_WINDOW_NS = 60 * SECOND

_MAY_TAKE = (Letter.IDLE, Letter.CLAIMING)


def compute_failback_ns(peer: Peer, keepalive_ns: int, now: int) -> int:
    """Return the moment (ns) from which a group may return to an active peer. Each recent death doubles the wait."""
    deaths = sum(at > now - DAMPING_WINDOW_NS for at in peer.deaths)
    if not deaths:
        return peer.active_since_ns + PING_KEEPALIVES * keepalive_ns
    return peer.active_since_ns + min(max(peer.dt_ns, SECOND) << (deaths - 1), DAMPING_MAX_NS)


class ClueKeeper:
    """One per native dialect; ``desk.now`` is the time of every question."""

    def __init__(self, desk: Desk) -> None:
        self._desk = desk
        self._moments: list[int] = []
        self._since: dict[tuple[str, str], int] = {}
        self._orphans: dict[str, tuple[str, str]] = {}
        self._losses: dict[str, list[int]] = {}
        self._stop_failed: dict[str, int] = {}
        self._lacking: dict[str, str] = {}  # group that would not start -> the interface that it lacked
        self._served: set[str] = set()  # somebody has held it since we started
        self._replaced: set[str] = set()  # it failed here, and another node has served it since
        self._leaving_since: int | None = None
        self._went_on = 0  # when a planned move was last completed, or we could last not have noticed
        self._stop_tried: set[str] = set()
        self.earshot = Earshot(desk, self.is_due)

    # --- what happens -------------------------------------------------------------------------------------

    def begin(self) -> None:
        """A new round of questions."""
        self._moments = []
        if self._desk.late_ns > LATE_NS:
            self._went_on = self._desk.now

    def leaving(self) -> None:
        """A shutdown has begun."""
        if self._leaving_since is None:
            self._leaving_since = self._desk.now
            self._stop_tried.clear()

    def orphaned(self, key: str, peer: str, code: str) -> None:
        """The holder of a group is gone."""
        self._orphans[key] = (peer, code)

    def reported(self, report: GroupReport) -> None:
        """Addresses that other programs keep removing count; those of an interface that is gone do not."""
        if report.key not in self._desk.table.groups:
            return  # a reload took it out
        if report.stage is Stage.START_FAILED:
            self._lacking[report.key] = report.interface
            self._replaced.discard(report.key)
        if report.stage is Stage.ADDRESS_LOST and not report.interface:
            self._losses[report.key] = [*self._losses.get(report.key, []), self._desk.now][-LOSSES:]
        if report.stage is Stage.STOP_FAILED:
            self._stop_failed[report.key] = self._desk.now

    def decided(self, key: str, decision: Decision) -> None:
        """A failed stop is retried once per shutdown, and not faster than its pause otherwise."""
        if decision.code == "handed-over":
            self._went_on = self._desk.now
        if decision.act is Act.RELEASE and decision.code == "stop-again":
            self._stop_tried.add(key)

    def forget(self, key: str) -> None:
        """The group is no longer configured."""
        self._orphans.pop(key, None)
        self._losses.pop(key, None)
        self._lacking.pop(key, None)
        self._served.discard(key)
        self._replaced.discard(key)
        self._stop_failed.pop(key, None)
        self._stop_tried.discard(key)
        self._since = {(what, k): at for (what, k), at in self._since.items() if k != key}

    # --- questions ----------------------------------------------------------------------------------------

    def next_moment(self) -> int | None:
        """The earliest moment at which an answer of this round would change (ns)."""
        return earliest(self._moments)

    def stop_tried(self, key: str) -> bool:
        """Has a failed stop been tried again in this shutdown?"""
        return key in self._stop_tried

    def deaf(self, peer: Peer, lists_us: bool) -> bool:
        """A live peer does not list us among those it hears, and has had time to hear us."""
        if lists_us:
            return False
        return self.is_due(peer.alive_since_ns + DEAF_KEEPALIVES * self._keepalive())

    def settled(self, peer: Peer) -> bool:
        """Has the peer been active for long enough that a group may return to it without need?"""
        return self.is_due(compute_failback_ns(peer, self._keepalive(), self._desk.now))

    def battered(self, key: str) -> bool:
        """Is somebody removing this group's addresses again and again?"""
        losses = [at for at in self._losses.get(key, []) if at > self._desk.now - LOSSES_WINDOW_NS]
        if len(losses) < LOSSES:
            return False
        self.is_due(losses[0] + LOSSES_WINDOW_NS)
        return True

    def read(
        self, key: str, me: Party, others: tuple[Party, ...], ever_claimed: bool, witness: str | None = None
    ) -> Clues:
        """All clues about one group."""
        hold, keepalive = self._desk.hold(key), self._keepalive()
        settings = self._desk.configuration.settings
        held = me.holds() or any(party.holds() for party in others)
        if held:
            self._orphans.pop(key, None)
            self._served.add(key)
        origin, code = self._orphans.get(key, (None, "nobody-holds"))
        letter = me.entry.letter
        if letter is Letter.FAILED and any(party.entry.letter is Letter.HELD for party in others):
            self._replaced.add(key)
        group = self._desk.table.groups[key]
        offered = self._lasting("offered", key, letter is Letter.OFFERED)
        fewer = self._lasting("fewer-pings", key, letter is Letter.HELD and any(p.pings > me.pings for p in others))
        nobody = self._lasting("nobody", key, not held and letter is Letter.IDLE and me.able())
        cold = not ever_claimed and origin is None and any(not party.active for party in others)
        waiting = self._lasting("cold", key, cold and nobody is not None)
        patience = max(2 * settings.deadtime_ms * MS, 2 * SECOND) + me.rank * keepalive
        return Clues(
            adopt_due=letter is Letter.FOUND and self._adopt_due(others),
            offer_due=offered is not None and self._offer_due(me.entry.to or "", offered),
            leave_due=self._leave_due(letter, offered),
            ping_due=self._passed(fewer, PING_KEEPALIVES * keepalive),
            forgive_due=hold.state is State.FAILED
            and ((key in self._replaced and not held) or self.is_due(hold.since_ns + FORGIVE_NS)),
            failure_expired=hold.state is State.FAILED and self.is_due(hold.since_ns + FAILURE_TIMEOUT_NS),
            addressless=hold.state is State.STUCK and not hold.address,
            occupied=letter in _MAY_TAKE and self._desk.silent_peers.find_obstacle(group) is not None,
            interface_back=hold.state is State.FAILED and self._interface_back(key, hold.since_ns),
            in_use=letter in _MAY_TAKE and not me.entry.asked and self._desk.in_use(key, served=key in self._served),
            battered=letter is Letter.HELD and self.battered(key),
            stranded=letter is Letter.HELD and self.earshot.stranded(group),
            firewalled=letter is Letter.HELD and self.earshot.is_firewalled(),
            carrier_just_lost=letter is Letter.HELD and self.earshot.may_be_cable_to_peer(group),
            stuck_due=hold.state is State.STUCK and self._stuck_due(key, hold.since_ns),
            wait_cold=waiting is not None and not self.is_due(waiting + COLD_NS),
            sore=key in self._stop_failed and not self.is_due(self._stop_failed[key] + SORE_NS),
            failback=settings.auto_failback is not Failback.OFF,
            patience_over=self._passed(nobody, patience),
            code=code,
            origin=origin,
            cut_off=letter in _MAY_TAKE and self.earshot.cut_off(group),
            witness=witness,
            suspect=self._desk.suspect() if letter in _MAY_TAKE else None,
        )

    # --- inside -------------------------------------------------------------------------------------------

    def _adopt_due(self, others: tuple[Party, ...]) -> bool:
        if self._desk.mute:
            return False
        pending = any(peer.pending() for peer in self._desk.membership.peers.values())
        if not pending and all(party.echoed or party.deaf for party in others):
            return True
        return self.is_due(self._desk.started_ns + ADOPT_NS)

    def _offer_due(self, to: str, offered: int) -> bool:
        since = max(offered, self._went_on)
        if self._leaving_since is None:
            return self.is_due(since + max(OFFER_NS, self._desk.configuration.settings.deadtime_ms * MS))
        target = self._desk.membership.peers.get(to)
        heard = target is not None and (target.last_status_ns or 0) > offered
        return self.is_due(since + (LEAVE_NS if heard else OFFER_LEAVING_NS))

    def _leave_due(self, letter: Letter, offered: int | None) -> bool:
        if self._leaving_since is None or letter not in (Letter.OFFERED, Letter.TAKING):
            return False
        return self.is_due(max(offered or self._leaving_since, self._went_on) + LEAVE_NS)

    def _interface_back(self, key: str, since_ns: int) -> bool:
        interface = self._lacking.get(key, "")
        return interface != "" and interface not in self._desk.carrier_lost and self.is_due(since_ns + INTERFACE_NS)

    def _stuck_due(self, key: str, since_ns: int) -> bool:
        if self._leaving_since is not None:
            return key not in self._stop_tried
        return self.is_due(since_ns + STUCK_NS)

    def _lasting(self, what: str, key: str, true_now: bool) -> int | None:
        """Since when (ns) this has been true without a break; None when it is not."""
        if not true_now:
            self._since.pop((what, key), None)
            return None
        return self._since.setdefault((what, key), self._desk.now)

    def _passed(self, since: int | None, span_ns: int) -> bool:
        return since is not None and self.is_due(since + span_ns)

    def is_due(self, at: int) -> bool:
        """Has this moment (ns) come? If not, the group in hand is decided again then."""
        if self._desk.now >= at:
            return True
        self._moments.append(at)
        return False

    def _keepalive(self) -> int:
        return self._desk.configuration.settings.keepalive_ms * MS
