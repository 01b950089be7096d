# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One cluster node as a deterministic state machine: events in, effects out.

The effects depend only on the constructor's arguments and the sequence of (event, now). For each event, the node
runs its handler, checks deadlines, advances the start-up, lets the dialect reconcile, and sends a due keepalive.
Source of the start-up sequence (init, up, all peers heard or dead, reqnodes, active): Linux-HA 3.0.6, as measured.
"""

from __future__ import annotations

from collections.abc import Set as AbstractSet
from dataclasses import replace
from typing import Any, Callable

from ..config.model import Configuration
from ..protocol.clock import MS, find_earliest, to_ms
from ..protocol.effects import BecameActive, Effects, ExcludeAddresses, Level, PeerStatusChanged
from ..protocol.events import (
    AddressReport,
    CarrierChanged,
    CheckReport,
    Command,
    Event,
    FenceResult,
    ForeignDaemon,
    GroupReport,
    HeartbeatsDropped,
    LinkAlive,
    MachineAnswered,
    MessageReceived,
    PingAnswered,
    ProcessResumed,
    ServiceReport,
    Stage,
    Tick,
    Verb,
)
from ..protocol.persistent_state import PersistentState
from .commands import resolve_group_key
from .context import FENCING_TIMER, Context
from .dialect_selection import create_dialect, detect_peer_dialect, select_dialect_name, switch_dialect_if_needed
from .ownership import STAGE_LOG_CODES, State, ensure
from .peers.address_conflicts import RESOLVED_CODE
from .peers.fence_results import confirm_off, handle_fence_result
from .peers.membership import ACTIVE, ANNOUNCED, DEAD, INIT, PING, UP, parse_deadtime
from .reload import Reloaded, apply_configuration
from .service_recovery import RECOVERY_TIMER, Recovery
from .startup import StartUp
from .status.problems import find_problems
from .status.snapshot import build_snapshot
from .steady_state import SteadyState, is_at_rest
from .timeouts import handle_timeouts, report_peer_status


class CoreNode:
    """The decision logic of one node.

    ``leftover_keys``: groups whose addresses are already on this machine. ``memory``: the last result of
    :meth:`get_persistent_state`. ``services``: their states before the first status call. ``now``: ns.
    """

    def __init__(
        self,
        name: str,
        configuration: Configuration,
        *,
        leftover_keys: AbstractSet[str] = frozenset(),
        memory: PersistentState | None = None,
        services: ServiceReport | None = None,
        now: int,
    ) -> None:
        ensure(name in configuration.settings.nodes, f"{name} is not among the configured nodes")
        self.name = name
        self._context = Context(name, configuration, now)
        self._context.restore_state(memory or PersistentState())
        self._context.report_status = self._send_status
        self._next_status = now
        self._startup = StartUp(self._context)
        self._recovery = Recovery(self._context)
        self._context.services.here.update(services.states if services else {})
        self._deadline_ns = now
        self._steady: SteadyState | None = None
        self._handlers = self._build_handlers()
        for key in sorted(leftover_keys):
            self._context.table.apply(key, Stage.LEFTOVER, now)
        self._dialect = create_dialect(select_dialect_name(self._context), self._context)

    def start(self, now: int) -> Effects:
        """Send ``status init`` and ``status up``, and return the first effects."""
        context = self._context
        ensure(context.status == INIT, "started twice")
        context.now = now
        for key in context.table.list_present():
            context.log(Level.NOTICE, "group-found", group=key)
        context.log(Level.INFO, "dialect", dialect=self._dialect.name)
        self._send_status()
        self._set_status(UP)
        return self._finish_event()

    def handle(self, event: Event | Reloaded, now: int) -> Effects:
        """Process one event and return its effects in order. ``now`` is in ns and must never decrease."""
        context = self._context
        steady = self._steady
        if steady is not None and (effects := self._repeat(steady, event, now)) is not None:
            context.now = now
            self._deadline_ns = steady.find_deadline(self._next_status)
            return effects
        ensure(now >= context.now, "time runs backwards")
        context.now = now
        context.is_unchanged = False
        context.late_ns = max(0, now - self._deadline_ns)
        if not isinstance(event, ProcessResumed):
            self._detect_process_pause()
        handler = self._handlers.get(type(event))
        if handler is not None:
            handler(event)
        if context.is_unchanged and not context.has_effects() and now < self._deadline_ns:
            self._deadline_ns = self._compute_deadline()
            if steady is not None and isinstance(event, MessageReceived):
                steady.statuses[event.peer] = event.message
                steady.read_dead_times()
            return ()
        is_keepalive = isinstance(event, Tick) and now >= self._next_status
        effects = self._finish_event()
        self._steady = None
        if is_keepalive and len(effects) == 1 and is_at_rest(context):
            self._steady = SteadyState(context, effects, self._dialect.find_end_of_rest())
        return effects

    def _repeat(self, steady: SteadyState, event: Event | Reloaded, now: int) -> Effects | None:
        """Handle an event that only repeats an earlier one, and return its effects. Return None for all others."""
        if not self._context.now <= now < steady.end_ns or now - self._deadline_ns > steady.pause_ns:
            return None
        if now >= steady.timeout_ns and steady.find_deadline(now + 1) <= now:
            return None
        if isinstance(event, MessageReceived):
            if event.restarted or not steady.record_packet(event.peer, event.link, event.message, now):
                return None
        elif not isinstance(event, Tick) and not (
            isinstance(event, LinkAlive) and steady.record_packet(event.peer, event.link, None, now)
        ):
            return None
        if now < self._next_status:
            return ()
        self._next_status = now + steady.interval_ns
        self._context.last_status_ns = now
        return steady.keepalive

    def next_deadline(self) -> int:
        """Return when the node needs the next ``Tick`` at the latest (ns)."""
        return self._deadline_ns

    def _compute_deadline(self) -> int:
        context = self._context
        parts = self._startup, context.membership, context.foreign_daemons, context.silent_peers
        deadlines = [part.next_deadline() for part in parts]
        return find_earliest([self._next_status, context.next_timer(), *deadlines]) or context.now

    # --- queries ------------------------------------------------------------------------------------------

    def get_group_state(self, key: str) -> State | None:
        """Return the local state of a group, or None if the group is unknown."""
        return self._context.get_group(key).state if key in self._context.table else None

    def is_ready(self) -> bool:
        """Return whether the start-up is complete and no shutdown is in progress."""
        return self._context.status == ACTIVE and not self._dialect.is_leaving()

    def get_persistent_state(self) -> PersistentState:
        """Return the state to save for the next start. The host adds the source addresses."""
        return self._context.get_persistent_state()

    def summarize(self) -> tuple[str, tuple[str, ...], dict[str, str]]:
        """Return our status, the held groups and the status of each peer. Fast enough for each keepalive."""
        peers = {peer.name: peer.status for peer in self._context.membership.peers.values()}
        state = "leaving" if self._dialect.is_leaving() else self._context.status
        return state, self._context.table.list_held(), peers

    def snapshot(self, now: int) -> dict[str, object]:
        """Return the status report. The host adds pid, generation, counters and warnings."""
        problems = find_problems(self._context, self._dialect, self._recovery)
        return build_snapshot(self._context, self._dialect, problems, max(now, self._context.now))

    def check_invariants(self) -> None:
        """Raise an AssertionError if the membership is inconsistent."""
        context = self._context
        ensure(context.name not in context.membership.peers, "this node is listed as its own peer")
        for peer in context.membership.peers.values():
            ensure(peer.dead_time_ns >= 0, f"{peer.name}: negative dead time")
            ensure(peer.status in ANNOUNCED or peer.status == DEAD, f"{peer.name} is {peer.status}")

    def _build_handlers(self) -> dict[type, Callable[[Any], None]]:
        """Return event type -> handler. ``Tick`` needs none, because deadlines are checked after every event."""
        return {
            MessageReceived: self._on_message,
            LinkAlive: self._on_link_alive,
            PingAnswered: self._on_ping_answered,
            CarrierChanged: self._on_carrier_changed,
            GroupReport: self._on_group_report,
            AddressReport: self._on_address_report,
            ServiceReport: self._on_service_report,
            CheckReport: self._on_check_report,
            MachineAnswered: self._on_sign_of_life,
            HeartbeatsDropped: self._on_sign_of_life,
            ForeignDaemon: self._on_foreign_daemon,
            FenceResult: self._on_fence_result,
            Command: self._on_command,
            Reloaded: self._on_reload,
            ProcessResumed: self._on_process_resumed,
        }

    # --- event handlers -----------------------------------------------------------------------------------

    def _finish_event(self) -> Effects:
        """Run the steps that follow every event, and return the collected effects."""
        context = self._context
        handle_timeouts(context, self._dialect)
        for name in context.pop_expired_timers():
            if name == FENCING_TIMER:
                self._dialect.on_fencing_changed()
            elif name != RECOVERY_TIMER:
                self._dialect.on_timer(name)
        self._advance_startup()
        self._recovery.reconcile(self._dialect)
        self._dialect.reconcile()
        self._log_address_conflicts()
        if context.now >= self._next_status:
            self._send_status()
        self.check_invariants()
        self._deadline_ns = self._compute_deadline()
        return context.collect_effects()

    def _detect_process_pause(self) -> None:
        """Treat an event that comes long after its deadline as the end of a pause of this process."""
        if self._context.late_ns > self._context.membership.get_deadtime_ns() // 2:
            self._on_process_resumed(ProcessResumed(to_ms(self._context.late_ns)))

    def _on_message(self, event: MessageReceived) -> None:
        context = self._context
        message = event.message
        peer = context.membership.peers.get(event.peer)
        if peer is None:
            return
        self._refresh_link(event.peer, event.link)
        context.is_unchanged = False
        if message.kind == "status":
            self._on_peer_status(event)
        elif not event.for_us:
            return
        elif message.kind == "reqnodes":
            names = "".join(f"{name} " for name in context.configuration.settings.nodes)
            context.send(("dest", event.peer), ("t", "repnodes"), ("nodelist", names), ("delnodelist", " "))
        else:
            if message.kind == "repnodes":
                self._startup.on_node_list()
            elif message.kind == "shutdone":
                peer.has_left = True
                context.log(Level.NOTICE, "peer-left", peer=event.peer)
            self._dialect.on_message(event.peer, message)

    def _on_peer_status(self, event: MessageReceived) -> None:
        context = self._context
        message = event.message
        name = event.peer
        peer = context.membership.peers[name]
        status = message.get("st")
        if status not in ANNOUNCED:
            return
        first = peer.last_status_ns is None
        was_dead = peer.status == DEAD
        context.fencing.on_peer_status(name)
        context.silent_peers.on_peer_status(name)
        before, silence = context.membership.record_status(
            name, status, parse_deadtime(message.get("dt")), context.now, event.restarted
        )
        if detect_peer_dialect(context, name, message):
            self._dialect = switch_dialect_if_needed(context, self._dialect)
        if event.restarted or was_dead:
            if not first:
                context.log(Level.NOTICE, "peer-restarted" if event.restarted else "peer-returned", peer=name)
            after_partition = event.after_partition or (was_dead and not event.restarted and not first)
            self._dialect.on_peer_returned(name, restarted=event.restarted, after_partition=after_partition)
        if silence > context.configuration.settings.warntime_ms * MS:
            context.log(Level.WARNING, "late-heartbeat", peer=name, silence_ms=str(to_ms(silence)))
        if first or before != status:
            report_peer_status(context, name, before, status, "peer-status")
            self._dialect.on_peer_changed(name, before, status)
        self._dialect.on_message(name, message)
        peer_owned = context.address_conflicts.get_peer_owned_addresses()
        if context.address_conflicts.on_peer_status(name, message):
            context.is_unchanged = False
            self._dialect.on_addresses_changed()
            if context.address_conflicts.get_peer_owned_addresses() != peer_owned:
                context.add_effect(ExcludeAddresses(context.address_conflicts.get_peer_owned_addresses()))

    def _on_link_alive(self, event: LinkAlive) -> None:
        if event.peer in self._context.membership.peers:
            self._refresh_link(event.peer, event.link)

    def _refresh_link(self, peer: str, link: str) -> None:
        came_up = self._context.membership.record_packet(peer, link, self._context.now)
        self._context.is_unchanged = not came_up
        if came_up:
            self._context.log(Level.INFO, "link-up", peer=peer, link=link)
            self._dialect.on_link_changed(peer, link, True)

    def _on_ping_answered(self, event: PingAnswered) -> None:
        came_up = self._context.membership.record_ping_reply(event.name, self._context.now)
        self._context.is_unchanged = not came_up
        if came_up:
            self._context.log(Level.INFO, "ping-up", ping=event.name)
            self._context.add_effect(PeerStatusChanged(event.name, PING))
            self._dialect.on_pings_changed()

    def _on_carrier_changed(self, event: CarrierChanged) -> None:
        context = self._context
        if event.up is (event.device not in context.carrier_lost):
            return
        context.carrier_lost = context.carrier_lost ^ {event.device}
        context.log(Level.NOTICE, "carrier-up" if event.up else "carrier-down", device=event.device)
        self._dialect.on_carrier_changed(event.device, event.up)

    def _on_group_report(self, event: GroupReport) -> None:
        context = self._context
        key = context.table.find_key(event.key)
        if key is None:
            return
        event = replace(event, key=key)
        state = context.get_group(event.key).state
        effects = context.table.apply(event.key, event.stage, context.now)
        level, code = STAGE_LOG_CODES[event.stage]
        if effects is None:
            level = Level.DEBUG
            code = "report-ignored"
        else:
            context.add_host_effects(effects)
        facts = {"group": event.key, "detail": event.detail, "stage": event.stage.value, "state": state.value}
        context.log(level, code, **facts)
        self._recovery.on_group_report(event)
        self._dialect.on_group_report(event)

    def _on_service_report(self, event: ServiceReport) -> None:
        self._recovery.on_service_report(event)
        self._dialect.on_services_changed()

    def _on_check_report(self, event: CheckReport) -> None:
        self._recovery.on_check_report(event)
        self._dialect.on_services_changed()

    def _on_sign_of_life(self, event: MachineAnswered | HeartbeatsDropped) -> None:
        self._context.is_unchanged = not self._context.silent_peers.record_sign_of_life(event)
        if not self._context.is_unchanged:
            self._dialect.on_addresses_changed()

    def _on_address_report(self, event: AddressReport) -> None:
        context = self._context
        context.address_conflicts.on_address_report(event)
        if event.mute is not context.mute:
            context.mute = event.mute
            context.log(Level.WARNING if event.mute else Level.NOTICE, "mute" if event.mute else "mute-over")
        self._dialect.on_addresses_changed()
        self._next_status = context.now  # peers hear of it at once

    def _on_foreign_daemon(self, kind: ForeignDaemon) -> None:
        context = self._context
        until_ns = context.now + context.configuration.settings.deadtime_ms * MS
        context.is_unchanged = not context.foreign_daemons.record(kind, until_ns)
        if not context.is_unchanged:
            self._dialect.on_addresses_changed()

    def _log_address_conflicts(self) -> None:
        context = self._context
        new_findings, resolved = context.address_conflicts.update_findings(
            context.table.groups.values(), self._dialect, context.membership
        )
        for finding in new_findings:
            context.log(Level.WARNING, finding.code, **finding.to_facts())
        for finding in resolved:
            context.log(Level.NOTICE, RESOLVED_CODE, **finding.to_facts())

    def _on_fence_result(self, event: FenceResult) -> None:
        if handle_fence_result(self._context, event):
            self._dialect.on_fencing_changed()

    def _on_command(self, event: Command) -> None:
        if event.verb is Verb.CONFIRM_OFF:
            confirm_off(self._context, event)
            self._dialect.on_fencing_changed()
        elif event.verb in (Verb.PAUSE, Verb.RESUME, Verb.CLEANUP):
            self._recovery.run_command(event)
            self._dialect.on_services_changed()
        else:
            self._dialect.on_command(resolve_group_key(event, self._context.configuration.groups))

    def _on_reload(self, event: Reloaded) -> None:
        context = self._context
        before = context.configuration
        apply_configuration(context, event.configuration)
        self._next_status = min(self._next_status, context.now + event.configuration.settings.keepalive_ms * MS)
        self._dialect.on_reload(before)
        self._dialect = switch_dialect_if_needed(context, self._dialect)

    def _on_process_resumed(self, event: ProcessResumed) -> None:
        context = self._context
        if context.membership.may_be_declared_dead(event.gap_ms):
            for key in context.table.list_held():  # a peer may hold it by now
                context.stop_announcing(key)
        context.membership.restart_clocks(context.now)
        context.silent_peers.restart_clocks()
        context.log(Level.WARNING, "woke", gap_ms=str(event.gap_ms))
        self._dialect.on_process_resumed(event.gap_ms)

    # --- deadlines and start-up ---------------------------------------------------------------------------

    def _advance_startup(self) -> None:
        """Become active when the start-up is complete."""
        if not self._startup.advance(leaving=self._dialect.is_leaving()):
            return
        self._set_status(ACTIVE)
        self._context.add_effect(BecameActive())
        self._dialect.on_activated()

    def _set_status(self, status: str) -> None:
        self._context.status = status
        self._context.log(Level.INFO, "status-own", status=status)
        self._send_status()

    def _send_status(self) -> None:
        """Send our status with the fields of the dialect, and schedule the next keepalive."""
        context = self._context
        self._next_status = context.now + context.configuration.settings.keepalive_ms * MS
        if not context.is_suppressed():
            context.last_status_ns = context.now
            context.send(
                ("t", "status"),
                ("st", context.status),
                ("dt", f"{self._dialect.get_announced_deadtime_ms():x}"),
                ("protocol", "1"),
                *self._dialect.build_status_fields(),
                *(context.address_conflicts.build_status_fields() if self._dialect.name == "native" else ()),
            )
