# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One node of the cluster: events in, effects out. Total, deterministic, without side effects.

Invariant: the effects of a run depend on nothing but the constructor's arguments and the sequence of (event, now).
For one event: it is taken in, deadlines are looked at, the start-up sequence moves on, the steering dialect
reconciles, the keepalive goes out.

Source of the start-up sequence: Linux-HA heartbeat 3.0.6, as measured (status init, up; everybody heard or dead;
reqnodes; active).
"""

from __future__ import annotations

from collections.abc import Set as AbstractSet
from dataclasses import dataclass, replace
from typing import Any, Callable

from ..config.identity import successors
from ..config.model import Configuration
from ..protocol.clock import MS, earliest, to_ms
from ..protocol.effects import AskAgain, Avoid, BecameActive, Effects, Level, PeerStatusChanged
from ..protocol.events import (
    AddressesSeen,
    CarrierChanged,
    Command,
    Event,
    Fenced,
    GroupReport,
    Heard,
    HeartbeatsDropped,
    LinkAlive,
    MachineAnswered,
    Outsider,
    PingAnswered,
    ServicesSeen,
    Stage,
    Verb,
    Woke,
)
from ..protocol.memory import Memory
from .address_conflicts import OVER
from .commands import by_key
from .context import FENCING, Desk
from .dialect_selection import choose_dialect, learn_speech, steer, steering
from .fence_results import confirm_off, note_fence_result
from .membership import ACTIVE, ANNOUNCED, DEAD, INIT, PING, UP, parse_deadtime
from .ownership import LOGGED, State, ensure
from .problems import find_problems
from .recovery import TIMER as RECOVERY
from .recovery import Recovery
from .snapshot import snapshot
from .startup import StartUp


@dataclass(frozen=True)
class Reloaded:
    """A new, valid configuration is in force. Nothing that is still configured moves.

    The one event that :mod:`..protocol` does not have, because no other room knows what a configuration is."""

    configuration: Configuration


class Node:
    """The decisions of one node. ``found``: keys of groups whose addresses are on this machine already; ``memory``:
    what :meth:`get_memory` said last; ``services``: their states before the first status call; ``now``: ns."""

    def __init__(
        self,
        name: str,
        configuration: Configuration,
        *,
        found: AbstractSet[str] = frozenset(),
        memory: Memory | None = None,
        services: ServicesSeen | None = None,
        now: int,
    ) -> None:
        ensure(name in configuration.settings.nodes, f"{name} is not among the configured nodes")
        self.name = name
        self._desk = Desk(name, configuration, now)
        self._desk.remember(memory or Memory())
        self._desk.report_status = self._send_status
        self._next_status = now
        self._startup = StartUp(self._desk)
        self._recovery = Recovery(self._desk)
        self._desk.services.here.update(services.states if services else {})
        self._promised = now
        self._handlers = self._ways_in()
        for key in sorted(found):
            self._desk.table.apply(key, Stage.FOUND, now)
        self._dialect = choose_dialect(steering(self._desk), self._desk)

    # --- the way in ---------------------------------------------------------------------------------------

    def start(self, now: int) -> Effects:
        """Announce ourselves: ``status init`` and ``status up``, both at once."""
        desk = self._desk
        ensure(desk.status == INIT, "started twice")
        desk.now = now
        for key in desk.table.present():
            desk.log(Level.NOTICE, "group-found", group=key)
        desk.log(Level.INFO, "dialect", dialect=self._dialect.name)
        self._send_status()
        self._set_status(UP)
        return self._finish()

    def handle(self, event: Event | Reloaded, now: int) -> Effects:
        """Take in one event at ``now`` (ns, never smaller than before); returns what is to be done, in order."""
        desk = self._desk
        ensure(now >= desk.now, "time runs backwards")
        desk.now, desk.still, desk.late_ns = now, False, max(0, now - self._promised)
        if not isinstance(event, Woke):
            self._notice_lateness()
        handler = self._handlers.get(type(event))
        if handler is not None:
            handler(event)
        if desk.still and not desk.has_effects() and now < self._promised:
            self._promised = self.next_deadline() or desk.now
            return ()
        return self._finish()

    def next_deadline(self) -> int | None:
        """When :class:`~.events.Tick` is wanted at the latest (ns)."""
        return earliest(
            (
                self._next_status,
                self._startup.next_deadline(),
                self._desk.membership.next_deadline(),
                self._desk.outsiders.next_deadline(),
                self._desk.silent_peers.next_deadline(),
                self._desk.next_timer(),
            )
        )

    # --- what others may ask ------------------------------------------------------------------------------

    def state_of(self, key: str) -> State | None:
        """What this node is doing with a group; None when it knows no such group."""
        return self._desk.hold(key).state if key in self._desk.table else None

    def ready(self) -> bool:
        """Is the start-up over, and no shutdown under way?"""
        return self._desk.status == ACTIVE and not self._dialect.leaving()

    def get_memory(self) -> Memory:
        """What has to be saved for the next start, without the source addresses: only the host knows those."""
        return self._desk.get_memory()

    def outline(self) -> tuple[str, tuple[str, ...], dict[str, str]]:
        """Our state, the groups we hold, and the state of each peer: cheap enough for each keepalive."""
        peers = {peer.name: peer.status for peer in self._desk.membership.peers.values()}
        state = "leaving" if self._dialect.leaving() else self._desk.status
        return state, self._desk.table.held(), peers

    def snapshot(self, now: int) -> dict[str, object]:
        """The status report, without what only the host knows (pid, generation, counters, warnings)."""
        problems = find_problems(self._desk, self._dialect, self._recovery)
        return snapshot(self._desk, self._dialect, problems, max(now, self._desk.now))

    def check_invariants(self) -> None:
        """AssertionError: a defect of this program."""
        desk = self._desk
        ensure(desk.name not in desk.membership.peers, "we are our own peer")
        for peer in desk.membership.peers.values():
            ensure(peer.dt_ns >= 0, f"{peer.name}: negative dead time")
            ensure(peer.status in ANNOUNCED or peer.status == DEAD, f"{peer.name} is {peer.status}")

    def _ways_in(self) -> dict[type, Callable[[Any], None]]:
        """Who takes in which event; a Tick has nobody, because every event is followed by a look at the clock."""
        return {
            Heard: self._heard,
            LinkAlive: self._link_alive,
            PingAnswered: self._ping_answered,
            CarrierChanged: self._carrier,
            GroupReport: self._report,
            AddressesSeen: self._seen,
            ServicesSeen: self._services_seen,
            MachineAnswered: self._sign_of_life,
            HeartbeatsDropped: self._sign_of_life,
            Outsider: self._outsider,
            Fenced: self._fenced,
            Command: self._command,
            Reloaded: self._reloaded,
            Woke: self._woke,
        }

    # --- one event ----------------------------------------------------------------------------------------

    def _finish(self) -> Effects:
        desk = self._desk
        self._judge()
        for name in desk.due():
            if name == FENCING:
                self._dialect.fencing_changed()
            elif name != RECOVERY:
                self._dialect.timer(name)
        self._progress()
        self._recovery.settle(self._dialect)
        self._dialect.settle()
        self._tell_findings()
        if desk.now >= self._next_status:
            self._send_status()
        self.check_invariants()
        self._promised = self.next_deadline() or desk.now
        return desk.collect()

    def _notice_lateness(self) -> None:
        """A deadline passed long ago and nobody called: we were not run, even if nobody noticed."""
        if self._desk.late_ns > self._desk.membership.deadtime_ns() // 2:
            self._woke(Woke(to_ms(self._desk.late_ns)))

    def _heard(self, event: Heard) -> None:
        desk, message = self._desk, event.message
        peer = desk.membership.peers.get(event.peer)
        if peer is None:
            return
        self._link(event.peer, event.link)
        desk.still = False
        if message.kind == "status":
            self._heard_status(event)
        elif not event.for_us:
            return
        elif message.kind == "reqnodes":
            names = "".join(f"{name} " for name in desk.configuration.settings.nodes)
            desk.send(("dest", event.peer), ("t", "repnodes"), ("nodelist", names), ("delnodelist", " "))
        else:
            if message.kind == "repnodes":
                self._startup.answered()
            elif message.kind == "shutdone":
                peer.goodbye = True
                desk.log(Level.NOTICE, "peer-left", peer=event.peer)
            self._dialect.heard(event.peer, message)

    def _heard_status(self, event: Heard) -> None:
        desk, message, name = self._desk, event.message, event.peer
        peer = desk.membership.peers[name]
        status = message.get("st")
        if status not in ANNOUNCED:
            return
        first, was_dead = peer.last_status_ns is None, peer.status == DEAD
        desk.fencing.heard(name)
        desk.silent_peers.note_heard(name)
        before, silence = desk.membership.status(
            name, status, parse_deadtime(message.get("dt")), desk.now, event.restarted
        )
        if learn_speech(desk, name, message):
            self._dialect = steer(desk, self._dialect)
        if event.restarted or was_dead:
            if not first:
                desk.log(Level.NOTICE, "peer-restarted" if event.restarted else "peer-returned", peer=name)
            after_partition = event.after_partition or (was_dead and not event.restarted and not first)
            self._dialect.peer_returned(name, restarted=event.restarted, after_partition=after_partition)
        if silence > desk.configuration.settings.warntime_ms * MS:
            desk.log(Level.WARNING, "late-heartbeat", peer=name, silence_ms=str(to_ms(silence)))
        if first or before != status:
            self._peer_changed(name, before, status, "peer-status")
            self._dialect.peer_changed(name, before, status)
        self._dialect.heard(name, message)
        others_own = desk.sightings.others_own()
        if desk.sightings.heard(name, message):
            desk.still = False
            self._dialect.addresses_seen()
            if desk.sightings.others_own() != others_own:
                desk.effect(Avoid(desk.sightings.others_own()))

    def _link_alive(self, event: LinkAlive) -> None:
        if event.peer in self._desk.membership.peers:
            self._link(event.peer, event.link)

    def _link(self, peer: str, link: str) -> None:
        came_up = self._desk.membership.packet(peer, link, self._desk.now)
        self._desk.still = not came_up
        if came_up:
            self._desk.log(Level.INFO, "link-up", peer=peer, link=link)
            self._dialect.link_changed(peer, link, True)

    def _ping_answered(self, event: PingAnswered) -> None:
        came_up = self._desk.membership.answered(event.name, self._desk.now)
        self._desk.still = not came_up
        if came_up:
            self._desk.log(Level.INFO, "ping-up", ping=event.name)
            self._desk.effect(PeerStatusChanged(event.name, PING))
            self._dialect.pings_changed()

    def _carrier(self, event: CarrierChanged) -> None:
        desk = self._desk
        if event.up is (event.device not in desk.carrier_lost):
            return
        desk.carrier_lost = desk.carrier_lost ^ {event.device}
        desk.log(Level.NOTICE, "carrier-up" if event.up else "carrier-down", device=event.device)
        self._dialect.carrier_changed(event.device, event.up)

    def _report(self, event: GroupReport) -> None:
        desk = self._desk
        key = desk.table.find_key(event.key)
        if key is None:
            return
        event = replace(event, key=key)
        state = desk.hold(event.key).state
        orders = desk.table.apply(event.key, event.stage, desk.now)
        level, code = LOGGED[event.stage]
        if orders is None:
            level, code = Level.DEBUG, "report-ignored"
        else:
            desk.order(orders)
        facts = {"group": event.key, "detail": event.detail, "stage": event.stage.value, "state": state.value}
        desk.log(level, code, **facts)
        self._recovery.note_report(event)
        self._dialect.reported(event)

    def _services_seen(self, event: ServicesSeen) -> None:
        self._recovery.note_states(event)
        self._dialect.services_changed()

    def _sign_of_life(self, event: MachineAnswered | HeartbeatsDropped) -> None:
        self._desk.still = not self._desk.silent_peers.note_sign(event)
        if not self._desk.still:
            self._dialect.addresses_seen()

    def _seen(self, event: AddressesSeen) -> None:
        desk = self._desk
        desk.sightings.seen(event)
        if event.mute is not desk.mute:
            desk.mute = event.mute
            desk.log(Level.WARNING if event.mute else Level.NOTICE, "mute" if event.mute else "mute-over")
        self._dialect.addresses_seen()
        self._next_status = desk.now  # peers hear of it at once

    def _outsider(self, kind: Outsider) -> None:
        desk = self._desk
        desk.still = not desk.outsiders.heard(kind, desk.now + desk.configuration.settings.deadtime_ms * MS)
        if not desk.still:
            self._dialect.addresses_seen()

    def _tell_findings(self) -> None:
        desk = self._desk
        found, over = desk.sightings.news(desk.table.groups.values(), self._dialect, desk.membership)
        for finding in found:
            desk.log(Level.WARNING, finding.code, **finding.facts())
        for finding in over:
            desk.log(Level.NOTICE, OVER, **finding.facts())

    def _fenced(self, event: Fenced) -> None:
        if note_fence_result(self._desk, event):
            self._dialect.fencing_changed()

    def _command(self, event: Command) -> None:
        if event.verb is Verb.CONFIRM_OFF:
            confirm_off(self._desk, event)
            self._dialect.fencing_changed()
        elif event.verb in (Verb.PAUSE, Verb.RESUME, Verb.CLEANUP):
            self._recovery.run_command(event)
            self._dialect.services_changed()
        else:
            self._dialect.commanded(by_key(event, self._desk.configuration.groups))

    def _reloaded(self, event: Reloaded) -> None:
        desk, before = self._desk, self._desk.configuration
        ensure(self.name in event.configuration.settings.nodes, "a reload must keep this node")
        desk.configuration = event.configuration
        desk.services.configure(event.configuration.groups)
        desk.membership.reconfigure(event.configuration.settings, desk.now)
        names = successors(before.groups, event.configuration.groups)
        renamed = desk.table.rename(names)
        added = [group.key for group in event.configuration.groups if group.key not in desk.table]
        vanished = desk.table.reconfigure(event.configuration.groups, desk.now)
        desk.log(Level.NOTICE, "reloaded", added=str(len(added)), removed=str(len(vanished)))
        for key in renamed:
            desk.take(key, "changed", origin=desk.name)
        for key in vanished:
            desk.release(key, "vanished")
        self._next_status = min(self._next_status, desk.now + event.configuration.settings.keepalive_ms * MS)
        self._dialect.reloaded(before)
        self._dialect = steer(desk, self._dialect)

    def _woke(self, event: Woke) -> None:
        desk = self._desk
        if desk.membership.given_up(event.gap_ms):
            for key in desk.table.held():  # a peer may hold it by now
                desk.silence(key)
        desk.membership.restart_clocks(desk.now)
        desk.silent_peers.restart_clocks()
        desk.log(Level.WARNING, "woke", gap_ms=str(event.gap_ms))
        self._dialect.woke(event.gap_ms)

    # --- deadlines and start-up ---------------------------------------------------------------------------

    def _judge(self) -> None:
        desk = self._desk
        if desk.outsiders.expire(desk.now) | desk.silent_peers.probe():
            self._dialect.addresses_seen()
        judged = desk.membership.judge(desk.now)
        for owner, link in judged.links:
            desk.log(Level.WARNING, "link-dead", peer=owner, link=link)
            self._dialect.link_changed(owner, link, False)
        for name in judged.peers:
            peer = desk.membership.peers[name]
            never, left = peer.last_status_ns is None, peer.goodbye
            code = "peer-never-heard" if never else "peer-gone" if left else "peer-dead"
            silent_ms = str(to_ms(desk.now - peer.base_ns))
            self._peer_changed(name, "", DEAD, code, dead_ms=str(to_ms(peer.dt_ns)), silent_ms=silent_ms)
            self._dialect.peer_died(name)
            # The answers of a peer that was never heard still count if it has another key, or would be reset.
            may_serve = never and (Outsider.OTHER_KEY in desk.outsiders or desk.suspect())
            macs = None if may_serve else desk.sightings.fell_silent(name)
            if macs:
                desk.effect(AskAgain(macs))
        for name in judged.pings:
            desk.log(Level.WARNING, "ping-dead", ping=name)
            desk.effect(PeerStatusChanged(name, DEAD))
        if judged.pings:
            self._dialect.pings_changed()

    def _progress(self) -> None:
        """The last step of the start-up."""
        if not self._startup.complete(leaving=self._dialect.leaving()):
            return
        self._set_status(ACTIVE)
        self._desk.effect(BecameActive())
        self._dialect.activated()

    def _set_status(self, status: str) -> None:
        self._desk.status = status
        self._desk.log(Level.INFO, "status-own", status=status)
        self._send_status()

    def _send_status(self) -> None:
        """Our status with everything the dialect adds; the keepalive counts from here."""
        desk = self._desk
        self._next_status = desk.now + desk.configuration.settings.keepalive_ms * MS
        if not desk.hushed():
            desk.send(
                ("t", "status"),
                ("st", desk.status),
                ("dt", f"{self._dialect.announced_dt_ms():x}"),
                ("protocol", "1"),
                *self._dialect.status_fields(),
                *(desk.sightings.fields() if self._dialect.name == "native" else ()),
            )

    def _peer_changed(self, name: str, before: str, after: str, code: str, **facts: str) -> None:
        desk = self._desk
        level = Level.WARNING if code == "peer-dead" else Level.INFO
        desk.log(level, code, peer=name, before=before, status=after, **facts)
        desk.effect(PeerStatusChanged(name, after))
