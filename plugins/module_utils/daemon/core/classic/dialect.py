# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The classic dialect: the behaviour that a C daemon (Linux-HA heartbeat 3.0.6) expects from its peer.

The protocol has two nodes and two classes of groups. Requests that it cannot express, such as moving one group out
of a class, are refused. This module passes each event to the other modules of the package.
"""

from __future__ import annotations

from ...config.model import Configuration, Failback
from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level, Redirect
from ...protocol.events import Command, GroupReport, Stage, Verb
from ...protocol.message import Message
from ...protocol.reasons import Problem
from ..commands import format_unknown_group
from ..context import Context
from ..dialect import Pairs
from ..native.conditions import RETRY_START_NS, RETRY_STOP_NS
from ..ownership import State
from ..peers.membership import ACTIVE
from ..status.problems import explain_obstacle
from . import conflicts, failback, ipfail, legacy, messages, shutdown, standby
from .messages import Holding, parse_holding
from .state import SETTLED, ClassicState, Phase

#: an operator's request is answered after this long at the latest
ANSWER_NS = 30 * SECOND
ANSWER = "classic-answer"
FAILED_START = "classic-failed-start"
LISTEN = "classic-listen"
RETRY = "classic-retry"
#: a group that failed to start here is offered to the other node this soon, and not again within a minute
FAILED_START_NS = SECOND
FAILED_START_PAUSE_NS = 60 * SECOND


class ClassicDialect:
    """Implements :class:`~..dialect.Dialect` with the protocol of the C daemon."""

    name = "classic"

    def __init__(self, context: Context) -> None:
        self._context = context
        self._protocol = ClassicState(context)
        self._waiting: dict[int, Verb] = {}
        self._next_failed_start = 0
        self._failback: failback.FailbackMode | None = None
        self._legacy: legacy.LegacyMode | None = None
        if context.configuration.settings.auto_failback is Failback.LEGACY:
            self._legacy = legacy.LegacyMode(self._protocol)
        else:
            self._failback = failback.FailbackMode(self._protocol, self._on_handover_finished)
        self._ipfail = ipfail.Ipfail(context, self._offer_classes)
        self._shutdown = shutdown.Shutdown(self._protocol, sends_reports=self._failback is not None)
        if context.status == ACTIVE:
            (self._failback or self._get_legacy_mode()).resume()

    # --- our status message -------------------------------------------------------------------------------

    def build_status_fields(self) -> Pairs:
        """Return no fields, so that the status looks like that of a C daemon."""
        return ()

    def get_announced_deadtime_ms(self) -> int:
        """Return our deadtime. The C daemon adds 2 s during its first 5 s, because its start-up may block."""
        return self._context.configuration.settings.deadtime_ms

    # --- membership events --------------------------------------------------------------------------------

    def on_activated(self) -> None:
        """Begin the resource logic."""
        (self._failback or self._get_legacy_mode()).on_activated()
        if self._failback:
            self._ipfail.send_join()

    def on_peer_changed(self, peer: str, before: str, after: str) -> None:
        """Do nothing. A peer that becomes active sends ``starting``."""

    def on_peer_died(self, peer: str) -> None:
        """Take over the groups of a dead peer."""
        if self._failback:
            self._failback.on_peer_died(peer)
        else:
            self._get_legacy_mode().on_peer_gone(peer, "peer-silent")

    def on_peer_returned(self, peer: str, *, restarted: bool, after_partition: bool) -> None:
        """Cancel pending takeovers and synchronize with a peer after its restart or a partition."""
        self._protocol.drop_untaken_classes()
        if self._failback:
            self._failback.on_peer_returned(peer, restarted=restarted, after_partition=after_partition)
        elif self._context.membership.peers[peer].status == ACTIVE:
            self._get_legacy_mode().on_peer_returned(peer)

    def on_message(self, peer: str, message: Message) -> None:
        """Pass a message to the active failback mode."""
        kind = message.kind
        if kind == "shutdone":
            self._on_peer_left(peer)
        elif self._failback:
            self._dispatch_message(self._failback, peer, message)
        elif kind == "ip-request":
            self._get_legacy_mode().on_ip_request(peer, message)
        elif kind == "ip-request-resp":
            self._get_legacy_mode().on_ip_response(peer, message)
        elif kind == "ask_resources":
            self._context.log(Level.INFO, "classic-standby-ignored", peer=peer, info=message.get("info"), why="legacy")

    def on_link_changed(self, peer: str, link: str, up: bool) -> None:
        """Compare the ping counts again when a link goes down."""
        if not up and self._failback:
            self._ipfail.send_ping_count(self._protocol.find_peer())

    def on_pings_changed(self) -> None:
        """Compare the ping counts again."""
        if self._failback and self._context.status == ACTIVE:
            self._ipfail.send_ping_count(self._protocol.find_peer())

    def on_carrier_changed(self, device: str, up: bool) -> None:
        """Announce all held groups when the carrier returns. The protocol cannot report a lost carrier."""
        if up:
            self._announce_all()

    def on_addresses_changed(self) -> None:
        """Check all groups again, because a foreign host may have released an address."""
        self._protocol.mark_all_pending()

    def on_fencing_changed(self) -> None:
        """Check all groups again, to take them or to repeat the fencing."""
        self._protocol.mark_all_pending()

    # --- groups, operators, configuration -----------------------------------------------------------------

    def on_group_report(self, report: GroupReport) -> None:
        """Redirect clients and schedule retries. A group that failed to start is offered to the peer with its class."""
        returned = report.stage is Stage.STOPPED and report.key in self._protocol.returned
        if returned or report.stage is Stage.START_FAILED:
            self._protocol.returned.discard(report.key)
            self._context.add_effect(Redirect(report.key))
        if report.stage in (Stage.START_FAILED, Stage.STOP_FAILED) and self._context.get_timer(RETRY) is None:
            self._context.set_timer(
                RETRY, self._context.now + (RETRY_STOP_NS if report.stage is Stage.STOP_FAILED else RETRY_START_NS)
            )
        if report.stage is Stage.START_FAILED and self._failback and report.key in self._context.table.groups:
            retry_ns = max(self._context.now + FAILED_START_NS, self._next_failed_start)
            self._context.set_timer(FAILED_START, retry_ns)

    def on_services_changed(self) -> None:
        """Do nothing. The protocol does not carry service states."""

    def is_start_acknowledged(self, label: str) -> bool:
        """Return True. The hand-over of the class is the only acknowledgement in this protocol."""
        return True

    def has_target(self, key: str) -> bool:
        """Return whether the peer may be offered a failed group: once a minute, since it reports no failures."""
        return (
            self._failback is not None
            and self._protocol.find_peer() is not None
            and self._context.now >= self._next_failed_start
        )

    def on_command(self, command: Command) -> None:
        """Start a standby, takeover or shutdown, or refuse the command."""
        if command.verb is Verb.SHUTDOWN:
            self._shutdown.add_request(command.request)
            return
        classes, error = self._resolve_scope(command)
        if command.verb in (Verb.DRAIN, Verb.UNDRAIN):
            error = "the protocol of Linux-HA has no drain. Stop the daemon instead"
        elif self._failback is None:
            error = "auto_failback legacy supports neither standby nor takeover"
        elif self._shutdown.is_requested:
            error = "this node is shutting down"
        elif not error:
            error = self._start_move(command.verb, classes)
        if error:
            self._context.answer(command.request, False, error)
            return
        self._waiting[command.request] = command.verb
        self._context.set_timer(ANSWER, self._context.now + ANSWER_NS)

    def on_reload(self, before: Configuration) -> None:
        """Apply changed groups. Warn that a change to or from ``auto_failback legacy`` needs a restart."""
        after = self._context.configuration.settings.auto_failback
        if (before.settings.auto_failback is Failback.LEGACY) is not (after is Failback.LEGACY):
            self._context.log(Level.WARNING, "classic-manner", manner=after.value)
        if before.settings.nodes != self._context.configuration.settings.nodes:
            self._protocol.peer_classes = None
        old = {group.key: group for group in before.groups}
        for key, group in self._context.table.groups.items():
            changed = key in old and old[key].resources != group.resources
            if changed and self._context.get_group(key).can_apply_changes():
                self._context.take(key, "changed", origin=self._context.name)

    def on_process_resumed(self, gap_ms: int) -> None:
        """Listen first and then query the peer, if the pause was long enough for it to take over."""
        if self._context.membership.may_be_declared_dead(gap_ms):
            listen_until = self._context.now + 2 * self._context.configuration.settings.keepalive_ms * MS
            if self._protocol.phase in SETTLED:
                self._context.suppress_until(listen_until)
            self._context.set_timer(LISTEN, listen_until)

    # --- time ---------------------------------------------------------------------------------------------

    def on_timer(self, name: str) -> None:
        """Pass an expired timer to its owner."""
        if name == ANSWER:
            self._answer_commands(False, "not finished yet")
        elif name == legacy.TIMER:
            self._get_legacy_mode().on_timer()
        elif name == ipfail.TIMER:
            self._ipfail.on_timer()
        elif name == RETRY:
            self._protocol.retry_failed_groups()
        elif name == LISTEN:
            if self._failback and self._protocol.phase in SETTLED:
                self._failback.query_peer()
            self._protocol.defer_job(self._is_synchronized, self._announce_all)
        elif self._failback is None:
            return
        elif name == standby.TIMER:
            self._failback.standby.on_timeout()
        elif name == conflicts.TIMER:
            self._failback.conflicts.on_timer()
        elif name == FAILED_START:
            self._offer_failed_groups(self._failback)
        else:
            self._failback.on_timer(name)

    def reconcile(self) -> None:
        """Reconcile the groups, run the deferred jobs, and advance a shutdown."""
        self._protocol.reconcile_and_run_jobs()
        self._shutdown.advance((self._failback or self._get_legacy_mode()).is_busy)

    def deactivate(self) -> None:
        """Leave the table in states that any dialect understands."""
        for key in self._context.table.list_configured():
            if self._context.get_group(key).state is State.GIVING and not self._context.keep(
                key, "target-gone", peer="?"
            ):
                self._context.release(key, "shutdown-alone")
        for timer in (
            failback.TRANSITION,
            failback.FAILBACK,
            standby.TIMER,
            legacy.TIMER,
            ipfail.TIMER,
            shutdown.TIMER,
        ):
            self._context.cancel_timer(timer)
        for timer in (ANSWER, FAILED_START, LISTEN, RETRY, conflicts.TIMER):
            self._context.cancel_timer(timer)
        self._answer_commands(False, "interrupted: a peer changed its dialect")

    # --- reports ------------------------------------------------------------------------------------------

    def find_end_of_rest(self) -> int:
        """Return 0: this dialect checks its state at each keepalive."""
        return 0

    def is_leaving(self) -> bool:
        """Return whether a shutdown is in progress."""
        return self._shutdown.is_requested

    def find_holder(self, key: str) -> str | None:
        """Return this node if it holds the group, else the peer if it has reported the group's class."""
        if key in self._context.table and self._context.get_group(key).is_held():
            return self._context.name
        peer = self._protocol.find_peer()
        theirs = self._protocol.peer_classes
        if peer is None or theirs is None:
            return None
        return peer if self._protocol.get_class(key) & theirs.to_peer_view() else None

    def list_holders(self, key: str) -> tuple[str, ...]:
        """Return this node if it keeps the group, and the peer if it has reported the group's class."""
        is_held_here = key in self._context.table and self._context.get_group(key).state in (State.HELD, State.STUCK)
        peer = self._protocol.find_peer()
        theirs = self._protocol.peer_classes
        is_held_by_peer = (
            peer is not None and theirs is not None and bool(self._protocol.get_class(key) & theirs.to_peer_view())
        )
        return (
            *((self._context.name,) if is_held_here else ()),
            *((peer,) if is_held_by_peer and peer is not None else ()),
        )

    def explain_no_holder(self, key: str) -> Problem:
        """Return why a silent peer blocks the group, or a general reason."""
        return explain_obstacle(self._context, key) or Problem("no-holder", {"group": key})

    def list_problems(self) -> list[Problem]:
        """Return no problems. C daemons do not report any."""
        return []

    def get_claim(self, key: str) -> int:
        """Return 0. The protocol has no claims."""
        return 0

    def compute_rscstatus(self) -> str:
        """Return all, local, foreign, none or transition, by the rules of the C daemon."""
        protocol = self._protocol
        if self._failback is None:
            return "none" if protocol.phase is Phase.STABLE and protocol.is_idle() else "transition"
        settled = protocol.phase in (*SETTLED, Phase.INIT) and (protocol.is_peer_stable or protocol.find_peer() is None)
        return "transition" if self._failback.is_busy() or not settled else protocol.own_classes.to_wire()

    def build_status_details(self) -> dict[str, object]:
        """Return the protocol state for the status report."""
        protocol = self._protocol
        theirs = None if protocol.peer_classes is None else protocol.peer_classes.to_wire()
        details = {"phase": protocol.phase.value, "mine": protocol.own_classes.to_wire(), "theirs": theirs}
        return {"classic": {**details, "other_stable": protocol.is_peer_stable}}

    # --- helpers ------------------------------------------------------------------------------------------

    def _is_synchronized(self) -> bool:
        """Return whether the peer has reported what it holds, so that any conflict is resolved."""
        return self._failback is None or self._protocol.is_peer_stable or self._protocol.find_peer() is None

    def _announce_all(self) -> None:
        """Announce all groups that stay on this node."""
        self._protocol.announce(Holding.ALL)

    def _get_legacy_mode(self) -> legacy.LegacyMode:
        if self._legacy is None:  # a timer may remain after a change of mode
            self._legacy = legacy.LegacyMode(self._protocol)
        return self._legacy

    def _dispatch_message(self, mode: failback.FailbackMode, peer: str, message: Message) -> None:
        kind = message.kind
        if kind == "starting":
            mode.on_peer_starting(peer, message)
        elif kind == "status" and message.get("st") == ACTIVE:
            mode.on_peer_active(peer)
        elif kind == "repnodes":
            mode.conflicts.on_node_list()
        elif kind == "stonith" and message.get("node") == self._context.name:
            mode.on_declared_dead(peer, message)
        elif kind == "resource":
            mode.on_resource_report(peer, message)
            self._shutdown.on_message(message)
        elif kind == "ask_resources":
            mode.standby.on_message(peer, message)
        elif kind == "hb_takeover":
            self._on_takeover_request(message)
        else:
            self._ipfail.on_message(peer, message)

    def _on_peer_left(self, peer: str) -> None:
        if self._failback:
            self._failback.on_peer_left(peer)
        else:
            self._get_legacy_mode().on_peer_gone(peer, "peer-gave-up")

    def _on_takeover_request(self, message: Message) -> None:
        """Offer the classes that the peer requests. The scope ``failback`` means the peer's own groups."""
        scope = message.get("rsc_hold")
        classes = Holding.LOCAL if scope == "failback" else parse_holding(scope)
        if classes is None or classes is Holding.NONE:
            return
        error = self._offer_classes(classes.to_peer_view(), "takeover-asked")
        if error:
            self._context.log(Level.WARNING, "classic-standby-refused", why=error)

    def _offer_classes(self, classes: Holding, code: str) -> str:
        if self._failback is None or self._shutdown.is_requested:
            return "this node is shutting down, or uses auto_failback legacy"
        return self._failback.standby.offer(classes, code)

    def _resolve_scope(self, command: Command) -> tuple[Holding, str]:
        """Return the classes that a command selects, and an error message that is empty on success."""
        if command.scope == "group":
            key = command.key or ""
            if key not in self._context.table.groups:
                return Holding.NONE, format_unknown_group(key)
            if len(self._protocol.list_keys(self._protocol.get_class(key))) > 1:
                return Holding.NONE, "the classic protocol moves classes of groups: all, local or foreign"
            return self._protocol.get_class(key), ""
        if command.scope == "failback":
            return (Holding.FOREIGN if command.verb is Verb.STANDBY else Holding.LOCAL), ""
        classes = parse_holding(command.scope)
        return (classes, "") if classes else (Holding.NONE, f"unknown scope {command.scope}")

    def _start_move(self, verb: Verb, classes: Holding) -> str:
        if verb is Verb.STANDBY:
            return self._offer_classes(classes, "standby")
        error = self._failback.standby.check_can_start() if self._failback else ""
        if not error:
            self._context.send(*messages.build_hb_takeover(classes))
        return error

    def _on_handover_finished(self, ok: bool, text: str) -> None:
        self._answer_commands(ok, text)

    def _answer_commands(self, ok: bool, text: str) -> None:
        for request in self._waiting:
            self._context.answer(request, ok, text)
        self._waiting.clear()
        self._context.cancel_timer(ANSWER)

    def _offer_failed_groups(self, mode: failback.FailbackMode) -> None:
        failed = [
            key for key in self._context.table.list_configured() if self._context.get_group(key).state is State.FAILED
        ]
        classes = Holding.NONE
        for key in failed:
            classes |= self._protocol.get_class(key)
        if classes and mode.standby.offer(classes, "standby") == "":
            self._next_failed_start = self._context.now + FAILED_START_PAUSE_NS
        elif classes and self._protocol.find_peer() is not None:
            self._context.set_timer(FAILED_START, self._context.now + FAILED_START_NS)
