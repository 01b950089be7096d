# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The interface of a dialect: the rules that choose the holder of each group.

The node handles membership, keepalives and start-up. It leaves ownership to the active dialect. A dialect acts only
through its :class:`~.context.Context`. ``context.now`` is the time of the current event (ns).

``classic`` is active if ha.cf selects it, or if the ``status`` of a peer has no ``sf`` field. Otherwise ``native``
is active. The dialect changes at run time if a peer returns with other software. The new one starts from
``context.table`` and ``context.status``.

For each event, the node updates the membership, calls the specific hook, and then calls ``reconcile`` once. It skips
``reconcile`` if ``context.is_unchanged`` is set. Every hook may request effects.
"""

from __future__ import annotations

import enum
from typing import Protocol

from ..config.model import Configuration
from ..protocol.events import Command, GroupReport
from ..protocol.message import Message
from ..protocol.reasons import Problem

#: Extra (name, value) string fields of our own ``status``, in wire order.
Pairs = tuple[tuple[str, str], ...]

#: The field of ``status`` that marks one of our own nodes; its value is the version of the native dialect.
NATIVE_FIELD = "sf"


class PeerDialect(enum.Enum):
    """The dialect a peer speaks, as far as we know."""

    UNKNOWN = "unknown"
    NATIVE = "native"
    CLASSIC = "classic"


class Dialect(Protocol):
    """The hooks of a dialect. They do not raise, and they pass their effects to the context."""

    @property
    def name(self) -> str:
        """``native`` or ``classic``."""

    # --- our status message -------------------------------------------------------------------------------

    def build_status_fields(self) -> Pairs:
        """Return the fields to append to our ``status``, after ``protocol``."""

    def get_announced_deadtime_ms(self) -> int:
        """Return the ``dt`` of our ``status``: the silence after which peers declare this node dead (ms)."""

    # --- membership events --------------------------------------------------------------------------------

    def on_activated(self) -> None:
        """Handle the change of this node to ``active``. The new status has already been sent."""

    def on_peer_changed(self, peer: str, before: str, after: str) -> None:
        """Handle a change of a peer's status to init, up or active."""

    def on_peer_died(self, peer: str) -> None:
        """Handle a peer that was silent for its dead time, or was not heard within initdead."""

    def on_peer_returned(self, peer: str, *, restarted: bool, after_partition: bool) -> None:
        """Handle a peer that has a new generation (``restarted``) or was considered dead (``after_partition``).

        This is called before ``on_peer_changed`` and ``on_message`` for the same message.
        """

    def on_message(self, peer: str, message: Message) -> None:
        """Handle a message for this node, including ``status``. The node answers ``reqnodes`` itself."""

    def on_link_changed(self, peer: str, link: str, up: bool) -> None:
        """Handle a link to a peer that came up or went down."""

    def on_pings_changed(self) -> None:
        """Handle a change in the number of ping nodes that answer."""

    def on_carrier_changed(self, device: str, up: bool) -> None:
        """Handle an interface that gained or lost its carrier."""

    def on_addresses_changed(self) -> None:
        """Handle new information about which machines have the group addresses."""

    def on_fencing_changed(self) -> None:
        """Check all groups again, because a peer is confirmed off or the next fencing attempt is due."""

    # --- groups, operators, configuration -----------------------------------------------------------------

    def on_group_report(self, report: GroupReport) -> None:
        """Handle a step that the host has finished. The ownership table is already updated."""

    def on_services_changed(self) -> None:
        """Handle a state change of a local service or health check, or a pause or resume of monitoring."""

    def is_start_acknowledged(self, label: str) -> bool:
        """Return whether every peer that hears this node has seen that it waits to start the service."""

    def has_target(self, key: str) -> bool:
        """Return whether another node can take the group."""

    def on_command(self, command: Command) -> None:
        """Handle an operator's command. Call ``context.answer`` exactly once, now or later.

        SHUTDOWN ends with ``context.exit``.
        """

    def on_reload(self, before: Configuration) -> None:
        """Handle a new ``context.configuration``. The node itself releases the groups that were removed."""

    def on_process_resumed(self, gap_ms: int) -> None:
        """Handle the end of a pause of this process. The deadlines of the peers have been restarted."""

    # --- time ---------------------------------------------------------------------------------------------

    def on_timer(self, name: str) -> None:
        """Handle an expired timer of ``context.set_timer``. The timer is removed before the call."""

    def reconcile(self) -> None:
        """Compare the actual state with the desired state after an event. Must be idempotent."""

    def deactivate(self) -> None:
        """Prepare for a change of dialect: withdraw claims, end or cancel moves, and answer open commands."""

    # --- status report ------------------------------------------------------------------------------------

    def find_end_of_rest(self) -> int:
        """Return until when our status stays the same, and nothing is decided, unless an event comes (ns)."""

    def is_leaving(self) -> bool:
        """Return whether a shutdown is in progress."""

    def find_holder(self, key: str) -> str | None:
        """Return the live node that holds the group, or None if no holder is known."""

    def list_holders(self, key: str) -> tuple[str, ...]:
        """Return all live holders of the group, except one that is handing it over. Two holders are a conflict."""

    def explain_no_holder(self, key: str) -> Problem:
        """Return the reason why no node holds the group."""

    def list_problems(self) -> list[Problem]:
        """Return the known problems of peers and their configuration files."""

    def get_claim(self, key: str) -> int:
        """Return this node's claim number for the group, or 0 if the dialect has no claims."""

    def compute_rscstatus(self) -> str:
        """Return all, local, foreign, none or transition, by the rules of the C daemon."""

    def build_status_details(self) -> dict[str, object]:
        """Return additional JSON fields for the status report."""
