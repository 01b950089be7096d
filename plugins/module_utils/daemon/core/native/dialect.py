# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The native dialect: level-triggered gossip between nodes that all run this daemon.

Every status carries the full ownership state of its sender (:mod:`.gossip`). After each event, a pure function
(:mod:`.reconcile`) decides the affected groups. Changes are sent at once. The next keepalive repairs any loss.
"""

from __future__ import annotations

from ...config.identity import find_renamed_groups
from ...config.model import Configuration
from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from ...protocol.events import Command, GroupReport, ServiceState, Verb
from ...protocol.message import Message
from ...protocol.reasons import Problem, format_reason
from ..context import Context
from ..dialect import Pairs
from ..ownership import Action, State
from ..peers.membership import DEAD
from ..status.snapshot import compute_rscstatus
from . import gossip
from .arbitration import choose_winner, has_successor
from .candidates import CandidateBuilder
from .conditions import ConditionTracker
from .gossip import Gossip, WireState
from .hold_time import HoldTimes
from .operator_requests import OperatorRequests
from .own_state import OwnState, compute_resend_interval_ns
from .peer_views import PeerViews
from .pending_groups import PendingGroups
from .problems import NativeProblems
from .reannounce import Reannouncer
from .reconcile import Decision, decide

#: The interval at which the kernel repeats ARP requests and neighbour solicitations.
NEIGHBOUR_NS = SECOND


class NativeDialect:
    """Implements :class:`~..dialect.Dialect` between nodes that run this daemon."""

    name = "native"

    def __init__(self, context: Context) -> None:
        self._context = context
        self._state = OwnState(context.now & 0xFFFFFFFFFFFFFFFF)
        self._unsent: set[str] = set()  # groups whose state may have to be sent again
        self._views = PeerViews(context)
        self._pending = PendingGroups()
        self._claims: dict[str, int] = {}  # our own
        self._reannouncer = Reannouncer(context)
        self._conditions = ConditionTracker(context)
        self._hold_times = HoldTimes(context, self._conditions.isolation)
        self._requests = OperatorRequests(context)
        self._builder = CandidateBuilder(
            context, self._state, self._views, self._conditions, self._hold_times, self._requests, self._claims
        )
        self._problems = NativeProblems(context, self._views, self._conditions)
        self._must_send = False
        self._configure_groups()

    # --- our status message -------------------------------------------------------------------------------

    def build_status_fields(self) -> Pairs:
        """Return the native fields. A changed state increases the version."""
        self._collect_changes()
        self._update_own_state()
        return self._state.build_fields({peer.name: view.stamp for peer, view in self._views.list_live_peers()})

    def get_announced_deadtime_ms(self) -> int:
        """Return the configured deadtime."""
        return self._context.configuration.settings.deadtime_ms

    # --- membership events --------------------------------------------------------------------------------

    def on_activated(self) -> None:
        """Do nothing. The status already carries the state."""

    def on_peer_changed(self, peer: str, before: str, after: str) -> None:
        """Check all groups, and send our state at once to a peer that has just appeared."""
        self._pending.add_all()
        if before == DEAD:
            self._reannouncer.returned.add(peer)
        if before == DEAD or peer not in self._views:
            self._must_send = True

    def on_peer_died(self, peer: str) -> None:
        """Record that the groups of a dead peer have no holder."""
        self._pending.add_all()
        self._mark_orphaned_groups(peer, self._views.forget(peer), "peer-silent")

    def on_peer_returned(self, peer: str, *, restarted: bool, after_partition: bool) -> None:
        """Send our state to the peer. If it has restarted, discard its previous state."""
        self._pending.add_all()
        self._must_send = True
        if restarted:
            self._reannouncer.forget_giver(peer)
            self._mark_orphaned_groups(peer, self._views.forget(peer), "peer-gave-up")

    def on_message(self, peer: str, message: Message) -> None:
        """Process a peer's ``status`` or ``shutdone``."""
        if message.kind == "shutdone":
            self._pending.add_all()
            self._mark_orphaned_groups(peer, self._views.record_shutdown(peer), "peer-gave-up")
        if message.kind != "status":
            return
        previous = self._views.get(peer)
        update = self._views.record_status(peer, message)
        if update is None:
            return
        view, affected_keys = update
        self._pending.add(affected_keys)
        if previous is None or previous.echoes.get(self._context.name) != view.echoes.get(self._context.name):
            self._pending.add(self._state.list_claimed())
        if previous is None or view.stamp != previous.stamp:
            # a claim waits for our echo
            self._must_send = self._must_send or any(
                entry.state in gossip.CONTENDERS for entry in view.entries.values()
            )
            self._must_send = self._must_send or ServiceState.WAITING in view.extensions.services.values()

    def on_link_changed(self, peer: str, link: str, up: bool) -> None:
        """Check all groups, because a hand-over needs a live link to its target."""
        self._pending.add_all()

    def on_pings_changed(self) -> None:
        """Check all groups with the new ping count."""
        self._pending.add_all()

    def on_carrier_changed(self, device: str, up: bool) -> None:
        """Check all groups. When the carrier returns, announce them after a new holder would have been heard."""
        self._pending.add_all()
        self._conditions.isolation.on_carrier_changed(device, up)
        if up:
            keepalive = self._context.configuration.settings.keepalive_ms * MS
            self._context.set_timer("carrier-back", self._context.now + NEIGHBOUR_NS + 2 * keepalive)

    def on_addresses_changed(self) -> None:
        """Check all groups, because a foreign host or our own address may have appeared or gone."""
        self._conditions.isolation.on_own_address_changed()
        self._pending.add_all()

    def on_fencing_changed(self) -> None:
        """Check all groups, to take them or to repeat the fencing."""
        self._pending.add_all()

    # --- groups, operators, configuration -----------------------------------------------------------------

    def on_group_report(self, report: GroupReport) -> None:
        """Record the time of a failure, and check the group."""
        self._conditions.on_group_report(report)
        self._pending.add((report.key,))

    def on_services_changed(self) -> None:
        """Check the groups that have services or health checks, and send our state at once."""
        self._pending.add(self._context.health.groups)
        self._pending.add(key for keys in self._context.services.groups.values() for key in keys)
        waiting = self._context.services.list_waiting()
        self._state.waiting = {label: version for label, version in self._state.waiting.items() if label in waiting}
        self._must_send = True

    def is_start_acknowledged(self, label: str) -> bool:
        """Return whether all peers that hear this node have acknowledged that the service waits here."""
        name = self._context.name
        return not self._context.is_suppressed() and all(
            self._state.is_wait_echoed(label, view.echoes.get(name))
            or self._conditions.cannot_hear_us(peer, name in view.echoes)
            for peer, view in self._views.list_live_peers()
        )

    def has_target(self, key: str) -> bool:
        """Return whether another node can take the group, even one in standby."""
        return has_successor(
            *self._builder.list_candidates(key), self._conditions.isolation.list_linked(self._context.table.groups[key])
        )

    def on_command(self, command: Command) -> None:
        """Accept or refuse a command. It is answered when all its groups have a result."""
        self._requests.on_command(command, self._builder.list_candidates)
        if command.verb is Verb.SHUTDOWN:
            self._pending.add_all()
            self._conditions.on_shutdown()

    def on_reload(self, before: Configuration) -> None:
        """Apply renamed, changed and removed groups."""
        self._views.reconfigure()
        self._configure_groups()
        for former, key in find_renamed_groups(before.groups, self._context.configuration.groups).items():
            self._hold_times.rename_group(former, key)
            self._requests.rename_group(former, key)
            if former in self._claims:
                self._claims[key] = self._claims[former]
        old = {group.key: group for group in before.groups}
        for key, group in self._context.table.groups.items():
            if (
                key in old
                and old[key].resources != group.resources
                and self._context.get_group(key).can_apply_changes()
            ):
                self._context.take(key, "changed", origin=self._context.name)
        for key in set(old) - set(self._views.ids):
            self._requests.remove_group(key)
            self._conditions.forget(key)
            self._hold_times.forget(key)
            self._claims.pop(key, None)
            self._reannouncer.forget(key)
            self._problems.forget(key)

    def on_process_resumed(self, gap_ms: int) -> None:
        """Listen before sending, if the pause was long enough for peers to take over."""
        self._pending.add_all()
        settings = self._context.configuration.settings
        if self._context.membership.may_be_declared_dead(gap_ms):
            self._conditions.isolation.on_process_resumed()
            self._context.suppress_until(self._context.now + 2 * settings.keepalive_ms * MS)
            self._context.set_timer("woke", self._context.now + 2 * settings.keepalive_ms * MS)

    # --- time ---------------------------------------------------------------------------------------------

    def on_timer(self, name: str) -> None:
        """Announce the held groups after a pause or carrier loss, or repeat a status that a peer waits for."""
        if name in ("woke", "carrier-back"):
            self._pending.add_all()
            for key in self._context.table.list_held():
                group = self._context.get_group(key)
                if group.has_addresses and group.state in (State.TAKING, State.HELD):
                    self._context.announce(key)
                    self._context.log(Level.NOTICE, "woke-holding" if name == "woke" else "back-holding", group=key)
            self._must_send = True
        if name == "quick-resend":
            self._must_send = True

    def reconcile(self) -> None:
        """Decide the pending groups, answer finished commands, send changes and set the timers."""
        self._collect_changes()
        keys = self._pending.pop_batch(self._context.now)
        for key in keys:
            self._conditions.reset_deadlines()
            self._reconcile_group(key)
            self._pending.set_deadline(key, self._conditions.next_deadline())
        self._unsent.update(keys)
        self._requests.answer_finished(keys, self._builder.list_candidates)
        self._collect_changes()
        self._send_changes()
        if not self._pending.has_backlog:
            self._reannouncer.returned.clear()
        self._requests.exit_if_released(self._conditions.has_retried_stop)
        self._set_timers()

    def deactivate(self) -> None:
        """Leave the table in states that any dialect understands."""
        for key in self._context.table.list_configured():
            state = self._context.get_group(key).state
            if state is State.CLAIMING:
                self._context.withdraw(key, "claim-withdrawn", peer="?")
            if state is State.GIVING and not self._context.keep(key, "target-gone", peer="?"):
                self._context.release(key, "shutdown-alone")
        self._context.cancel_timer("reconcile")
        self._context.cancel_timer("quick-resend")
        self._requests.cancel_all()

    # --- reports ------------------------------------------------------------------------------------------

    def find_end_of_rest(self) -> int:
        """Return until when our status stays the same (ns); 0 while anything is under way."""
        is_busy = self._must_send or self._unsent or not self._pending.is_empty() or self._requests.is_busy()
        if is_busy or not self._conditions.isolation.are_links_stable():
            return 0
        return self._views.find_summary_change()

    def is_leaving(self) -> bool:
        """Return whether a shutdown is in progress."""
        return self._requests.leaving

    def find_holder(self, key: str) -> str | None:
        """Return the live holder. In a conflict, return the one that will keep the group."""
        me, others = self._builder.list_candidates(key)
        holder = choose_winner([candidate for candidate in (me, *others) if candidate.is_holder()])
        return self._views.find_relayed_holder(key) if holder is None else holder.name

    def list_holders(self, key: str) -> tuple[str, ...]:
        """Return all live holders, except one that has stopped the services and offers the group."""
        me, others = self._builder.list_candidates(key)
        return tuple(
            node.name for node in (me, *others) if node.has_addresses() and node.entry.state is not WireState.OFFERED
        )

    def explain_no_holder(self, key: str) -> Problem:
        """Return the reason why no node holds the group."""
        return self._problems.explain_no_holder(key, *self._builder.list_candidates(key))

    def list_problems(self) -> list[Problem]:
        """Return deaf, unable and failed peers, and differences between configuration files."""
        return self._problems.list_all()

    def get_claim(self, key: str) -> int:
        """Return our claim number for the group."""
        return self._claims.get(key, 0)

    def compute_rscstatus(self) -> str:
        """Return all, local, foreign, none or transition, by the rules of the C daemon."""
        return compute_rscstatus(self._context, alone=not self._views.list_live_peers())

    def build_status_details(self) -> dict[str, object]:
        """Return the drained nodes, the groups in standby, the configuration differences and isolation warnings."""
        drained_peers = [peer.name for peer, view in self._views.list_live_peers() if view.extensions.drained]
        return {
            "drained": [self._context.name, *drained_peers] if self._context.is_drained else drained_peers,
            "standby": [key for key in self._context.table.list_configured() if key in self._requests.standby],
            "differences": self._views.list_differences(),
            "warnings": [format_reason(code, {}) for code in self._conditions.isolation.list_warning_codes()],
        }

    # --- helpers ------------------------------------------------------------------------------------------

    def _configure_groups(self) -> None:
        self._state.configure(self._views.ids)
        self._pending.configure(self._views.ids)
        self._unsent.update(self._views.ids)

    def _collect_changes(self) -> None:
        """Mark the groups that the table or an operator has changed, to decide and send them."""
        for changed in (self._context.table.changed, self._requests.changed):
            self._pending.add(changed)
            self._unsent.update(changed)
            changed.clear()

    def _send_changes(self) -> None:
        """Send our status if it has changed or a peer needs it. Long statuses are rate-limited."""
        if not self._unsent and not self._must_send:
            return
        ready = self._context.last_status_ns + self._state.compute_pause_ns()
        if self._context.now < ready:
            self._context.set_timer("send", ready)
            return
        if self._update_own_state() or self._must_send:
            self._context.send_status()
        self._must_send = False

    def _update_own_state(self) -> bool:
        extensions = self._views.build_extensions(
            links_stable=self._conditions.isolation.are_links_stable(), hold_times=self._hold_times.reported_ms
        )
        has_changed = self._state.update(
            self._unsent, self._builder.build_entry, self._builder.count_pings(), self._requests.leaving, extensions
        )
        self._unsent.clear()
        self._state.record_waiting(self._context.services.list_waiting())
        return has_changed

    def _reconcile_group(self, key: str) -> None:
        me, others = self._builder.list_candidates(key)
        me = self._hold_times.add_hold_time(key, me, others)
        claimed = self._views.get_greatest_claim(key) > 0
        relayed_holder = self._views.find_relayed_holder(key)
        decision = decide(me, others, self._conditions.compute_conditions(key, me, others, claimed, relayed_holder))
        self._reannouncer.announce_if_needed(
            key, me, others, self._conditions.is_due, departing=decision.action in (Action.RELEASE, Action.GIVE)
        )
        if decision.action is Action.NOTHING:
            self._problems.log_no_holder(key, me, others)
        if decision.action is Action.NOTHING or (
            self._context.is_suppressed() and decision.action is not Action.RELEASE
        ):
            return
        self._execute_decision(key, decision)

    def _execute_decision(self, key: str, decision: Decision) -> None:
        context = self._context
        peer = decision.peer or "?"
        code = decision.code
        if decision.action is Action.CLAIM:
            self._raise_claim(key)
            context.claim(key, code)
        elif decision.action is Action.WITHDRAW:
            context.withdraw(key, code, peer=peer)
        elif decision.action is Action.TAKE:
            if context.get_group(key).state is not State.CLAIMING:
                self._raise_claim(key)
            self._hold_times.record_take(key)
            context.take(key, code, origin=decision.peer, peer=peer)
            self._reannouncer.givers[key] = peer if code == "handed" else ""
            self._requests.on_group_taken(key)
        elif decision.action is Action.GIVE:
            ours = str(self._builder.count_pings())
            theirs = str(self._views[peer].pings)
            context.give(key, peer, code, peer=peer, ours=ours, theirs=theirs)
            self._requests.on_group_given(key, code)
        elif decision.action is Action.KEEP:
            context.keep(key, code, peer=peer)
            self._requests.on_move_cancelled(key, code, peer)
        elif decision.action is Action.RELEASE:
            context.release(key, code, to=decision.peer, peer=peer)
        elif decision.action is Action.FENCE:
            context.fence(peer)
        elif decision.action is Action.CLEAR_FAILURE and context.clear_failure(key, code):
            self._reconcile_group(key)  # it is idle now, and may be taken at once
        self._conditions.record_decision(key, decision)

    def _raise_claim(self, key: str) -> None:
        self._claims[key] = self._views.get_greatest_claim(key) + 1
        self._views.record_claim(key, self._claims[key])

    def _mark_orphaned_groups(self, peer: str, view: Gossip | None, code: str) -> None:
        """Record that the groups of a peer have lost their holder, with the reason code."""
        if view is not None:
            for key in self._views.list_held_groups(view):
                self._conditions.record_lost_holder(key, peer, code)

    def _set_timers(self) -> None:
        deadline = self._pending.next_deadline(self._context.now)
        if deadline is None:
            self._context.cancel_timer("reconcile")
        else:
            self._context.set_timer("reconcile", deadline)
        keepalive = self._context.configuration.settings.keepalive_ms * MS
        if not (self._state.urgent_keys or self._hold_times.reported_ms) and all(
            map(self.is_start_acknowledged, self._state.waiting)
        ):
            self._context.cancel_timer("quick-resend")
        elif self._context.get_timer("quick-resend") is None:
            self._context.set_timer("quick-resend", self._context.now + compute_resend_interval_ns(keepalive))
