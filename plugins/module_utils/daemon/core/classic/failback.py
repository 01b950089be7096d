# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Resource logic with auto_failback on and off: who holds which class, by ``starting`` and ``resource`` messages.

The C daemon hears its own messages, too; what it does on hearing them is done here on sending them.
Differences (each is a row of docs/daemon/differences.md): no 10 s wait where the other node has reported that
it holds nothing; a healed partition is settled in place instead of by a restart of both; with more than one
survivor only the first takes over. Source: Linux-HA heartbeat 3.0.6, resource logic, as measured.
"""

from __future__ import annotations

from typing import Callable

from ...config.model import Failback
from ...protocol.clock import MS, SECOND
from ...protocol.effects import Level
from ...protocol.message import Message
from ..peers.membership import ACTIVE
from . import messages
from .conflicts import Conflicts
from .messages import Holding, parse_holding
from .standby import HandoverState, Standby
from .state import SETTLED, ClassicState, Phase, PhaseInput

#: how long the C daemon waits for the other node to become stable before it takes its own groups
TRANSITION_NS = 10 * SECOND
RETRY_NS = SECOND
TRANSITION = "classic-transition"
FAILBACK = "classic-failback"


class FailbackMode:
    """Implements ``auto_failback on`` and ``off``. ``on_finished(ok, text)`` is called when a hand-over ends."""

    def __init__(self, protocol: ClassicState, on_finished: Callable[[bool, str], None]) -> None:
        self._protocol = protocol
        self._context = protocol.context
        self.standby = Standby(protocol, self.send_report, on_finished)
        self._latest_seq = 0  # sequence number of the newest report of the other node
        self.conflicts = Conflicts(protocol, self.send_report)

    def resume(self) -> None:
        """Continue from the ownership table after an active node has switched to this dialect."""
        protocol = self._protocol
        protocol.phase = Phase.STABLE
        protocol.own_classes = protocol.compute_held_classes()
        protocol.need_failback = True
        if any(peer.status == ACTIVE for peer in self._context.membership.list_alive()):
            self.query_peer()

    def is_busy(self) -> bool:
        """Return whether a shutdown should wait for an operation in progress."""
        protocol = self._protocol
        moving = self.standby.state is not HandoverState.IDLE or protocol.takeover_running or not protocol.is_idle()
        return moving or not protocol.is_start_finished(protocol.own_classes)

    # --- membership events --------------------------------------------------------------------------------

    def on_activated(self) -> None:
        """Ask what the other node holds."""
        self._context.send(*messages.STARTING)
        self._protocol.advance_phase(PhaseInput.ACTIVATED)
        if self._protocol.find_peer() is None:
            self._set_transition_timer()

    def on_peer_returned(self, peer: str, *, restarted: bool, after_partition: bool) -> None:
        """Discard the peer's last report after its restart or a partition, and query it again."""
        protocol = self._protocol
        protocol.peer_classes = None
        protocol.is_peer_stable = protocol.is_peer_stopping = False
        self.conflicts.reset()
        if not after_partition:
            self.conflicts.expect_restart(False)
            self._latest_seq = 0
        if restarted:
            self.standby.cancel(f"{peer} has restarted")
        if after_partition:
            self._context.send(*messages.build_stonith(peer, needed=False))
        if self._context.membership.peers[peer].status == ACTIVE:
            self._context.send_status()  # a C daemon then reports its restart before its resources
            self.query_peer()

    def on_peer_died(self, peer: str) -> None:
        """Take over all groups that the dead peer may have held."""
        protocol = self._protocol
        self.standby.cancel(f"{peer} died")
        protocol.need_failback = True
        if protocol.phase is Phase.SHUTDOWN:
            return
        needed = protocol.peer_classes is not Holding.NONE
        self._context.send(*messages.build_stonith(peer, needed=needed))
        if needed or protocol.own_classes is not Holding.ALL:
            self._take_over(peer, "peer-silent")

    def on_peer_left(self, peer: str) -> None:
        """Take over at once after ``shutdone``: the peer has released all groups."""
        protocol = self._protocol
        self.standby.cancel(f"{peer} leaves")
        protocol.peer_classes = Holding.NONE
        if protocol.phase is Phase.SHUTDOWN:
            return
        if not self._context.is_suppressed():
            protocol.announce(Holding.ALL)  # until now it may have answered for what is here already
        if protocol.own_classes is not Holding.ALL:  # the C daemon's go_standby child
            self._context.send(*messages.build_ask_resources(Holding.ALL, "done"))
            protocol.take(Holding.ALL, "peer-gave-up", peer)
            self.send_report(True)
        self._take_over(peer, "peer-gave-up")

    # --- messages -----------------------------------------------------------------------------------------

    def on_peer_active(self, peer: str) -> None:
        """Check for conflicts each time the peer sends ``status active``."""
        if self.standby.state is not HandoverState.IDLE or peer != self._protocol.find_peer():
            self.conflicts.reset()
        elif self.conflicts.on_peer_status(peer) and not self._protocol.is_stable():
            self._become_stable()

    def on_declared_dead(self, peer: str, message: Message) -> None:
        """Handle a ``stonith`` message about this node: the peer has not heard it for a dead time."""
        is_current = not self._is_outdated(message)
        if is_current or self.standby.state is HandoverState.OFFERED:
            self.standby.cancel(f"{peer} does not hear this node")
        if is_current:
            self.conflicts.expect_restart(message.get("result") == "unneeded")
            if not self._context.is_suppressed():  # after a pause it is asked in any case
                self._protocol.is_peer_stable = False

    def on_peer_starting(self, peer: str, message: Message) -> None:
        """Answer ``starting`` with our resources. Cancel a hand-over, because the peer never asks during one."""
        self.conflicts.expect_restart(False)
        if not self._is_outdated(message):
            self.standby.cancel(f"{peer} has cancelled the hand-over")
        if self._protocol.advance_phase(PhaseInput.PEER_STARTING):
            self._protocol.is_peer_stable = False
            self.send_report(self._protocol.is_stable())

    def on_resource_report(self, peer: str, message: Message) -> None:
        """Record which classes the peer holds, resolve conflicts and advance the phase."""
        protocol = self._protocol
        held = parse_holding(message.get("rsc_hold"))
        if not self._context.membership.peers[peer].is_alive():
            return  # it is asked as soon as its status is heard
        if held is None or self._is_outdated(message) or not protocol.advance_phase(PhaseInput.RESOURCE):
            return
        if message.get("rtype") == "full" or held is Holding.NONE:
            protocol.peer_classes = held
        else:
            protocol.peer_classes = (protocol.peer_classes or Holding.NONE) | held
        stable = message.get("isstable")
        if message.get("info") == "shutdown" and len(self._context.membership.peers) == 1:
            protocol.is_peer_stopping = True
            protocol.take_reason = ("peer-gave-up", peer)
            self.conflicts.on_peer_stopping(peer)
        moving = self.standby.state is not HandoverState.IDLE
        changed = stable == "1" and protocol.is_stable() and self.conflicts.resolve(peer, moving=moving)
        if stable == "1" and not protocol.is_peer_stable:
            protocol.is_peer_stable = True
            self._context.log(Level.INFO, "classic-remote-complete", peer=peer)
            self.send_report(protocol.is_stable())
            self.fail_back()
        elif changed:
            self.send_report(True)
        elif stable == "0":
            protocol.is_peer_stable = False
        if protocol.is_stable() and protocol.is_peer_stable and not self.is_busy():
            self._take_own_groups()  # a holder that restarts within the dead time takes only its own groups
        if protocol.phase not in SETTLED:
            if protocol.is_peer_stable:
                self._become_stable()
            else:
                self._set_transition_timer()

    def _is_outdated(self, message: Message) -> bool:
        """Return whether a newer message has already arrived. Otherwise record this sequence number."""
        seq = int(message.get("seq") or "0", 16)
        if seq and seq < self._latest_seq:
            return True
        self._latest_seq = max(self._latest_seq, seq)
        return False

    def send_report(self, stable: bool, info: str = "") -> None:
        """Send the classes that we hold. Our own report also ends the wait for the first report."""
        self._context.send(*messages.build_resource(self._protocol.own_classes, stable=stable, info=info))
        self._on_own_report()

    def _on_own_report(self) -> None:
        waiting = self._protocol.phase not in (*SETTLED, Phase.RECEIVED)
        self._protocol.advance_phase(PhaseInput.RESOURCE)
        if waiting:
            self._set_transition_timer()

    # --- time ---------------------------------------------------------------------------------------------

    def on_timer(self, name: str) -> None:
        """Take our own groups, or retry a failback."""
        if name == TRANSITION and self._protocol.phase not in (*SETTLED, Phase.INIT):
            self._become_stable()
        elif name == FAILBACK:
            self.fail_back()

    def _set_transition_timer(self) -> None:
        """Schedule taking our own groups: after 10 s, or two keepalives if no peer can hold them.

        The first of two nodes waits three keepalives, so that both do not report at the same time.
        """
        context = self._context
        protocol = self._protocol
        limit = context.get_timer(TRANSITION)
        limit = context.now + TRANSITION_NS if limit is None else limit
        peer = protocol.find_peer()
        if peer is None or protocol.peer_classes is Holding.NONE:
            first = peer is not None and context.membership.get_rank(context.name) < context.membership.get_rank(peer)
            keepalives = 3 if first else 2
            limit = min(limit, context.now + keepalives * context.configuration.settings.keepalive_ms * MS)
        context.set_timer(TRANSITION, limit)

    # --- taking -------------------------------------------------------------------------------------------

    def _become_stable(self) -> None:
        protocol = self._protocol
        self._context.cancel_timer(TRANSITION)
        self._take_own_groups()
        self._adopt_foreign()
        protocol.advance_phase(PhaseInput.SETTLED)
        self._context.log(Level.INFO, "classic-local-complete", holding=protocol.own_classes.to_wire())
        self.send_report(True)
        self.fail_back()

    def _take_own_groups(self) -> None:
        """Take our own groups, unless the other node has them or we do."""
        protocol = self._protocol
        is_active = any(peer.status == ACTIVE for peer in self._context.membership.list_alive())
        is_held_by_peer = is_active if protocol.peer_classes is None else Holding.FOREIGN in protocol.peer_classes
        if is_held_by_peer or Holding.LOCAL in protocol.own_classes:
            return
        protocol.take(Holding.LOCAL, "nobody-holds", None)
        self._report_own_groups()

    def _adopt_foreign(self) -> None:
        """Keep the peer's groups that are still here after this daemon has restarted within the dead time."""
        protocol = self._protocol
        has_addresses = any(self._context.get_group(key).has_addresses for key in protocol.list_keys(Holding.FOREIGN))
        if has_addresses and protocol.is_peer_stable and Holding.FOREIGN in protocol.get_orphaned_classes():
            protocol.take(Holding.FOREIGN, "nobody-holds", None)
            protocol.need_failback = True

    def _report_own_groups(self) -> None:
        def is_active() -> bool:
            return self._protocol.phase is not Phase.INIT

        self._protocol.defer_job(is_active, lambda: self.send_report(True, messages.OWN_TAKEN))

    def _take_over(self, peer: str, code: str) -> None:
        protocol = self._protocol
        survivor = protocol.find_peer()
        if survivor is not None and self._context.membership.get_rank(survivor) < self._context.membership.get_rank(
            self._context.name
        ):
            return  # of several survivors the first in the node lines takes over
        protocol.take(Holding.ALL, code, peer)
        protocol.peer_classes = Holding.NONE if survivor is None else protocol.peer_classes
        protocol.is_peer_stable = True
        if not protocol.takeover_running:
            protocol.takeover_running = True
            protocol.defer_job(self._is_foreign_class_up, self._finish_takeover)
        self._report_own_groups()

    def _is_foreign_class_up(self) -> bool:
        return self._protocol.phase is not Phase.INIT and self._protocol.is_start_finished(Holding.FOREIGN)

    def _finish_takeover(self) -> None:
        protocol = self._protocol
        protocol.takeover_running = False
        if Holding.FOREIGN not in protocol.own_classes:
            return  # a conflict has taken it away again meanwhile
        self._context.send(*messages.MACH_DOWN)
        protocol.need_failback = True
        self._on_own_report()

    # --- failback -----------------------------------------------------------------------------------------

    def fail_back(self) -> None:
        """Return the foreign groups to their preferred node if failback is on. Retry in a second if that is refused."""
        protocol = self._protocol
        context = self._context
        wanted = context.configuration.settings.auto_failback is Failback.ON and protocol.need_failback
        if not wanted or Holding.FOREIGN not in protocol.own_classes or protocol.phase is Phase.SHUTDOWN:
            return
        if protocol.find_peer() is None:
            return  # tried again when it reports
        if protocol.get_shared_classes() or self.standby.offer(Holding.FOREIGN, "failback"):
            context.set_timer(FAILBACK, context.now + RETRY_NS)
        else:
            protocol.need_failback = False

    def query_peer(self) -> None:
        """Ask an active peer what it holds. It counts as in transition until it answers; then we send our report."""
        if self._protocol.phase not in (Phase.INIT, Phase.SHUTDOWN) and self._protocol.find_peer() is not None:
            self._protocol.is_peer_stable = False
            self._context.send(*messages.STARTING)
