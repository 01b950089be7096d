# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What follows when a peer, a link or a ping node stays silent."""

from __future__ import annotations

from ..protocol.clock import to_ms
from ..protocol.effects import Level, PeerStatusChanged, RepeatAddressProbes
from ..protocol.events import ForeignDaemon
from .context import Context
from .dialect import Dialect
from .peers.membership import DEAD


def handle_timeouts(context: Context, dialect: Dialect) -> None:
    """Declare dead what has been silent for too long, and tell the dialect."""
    if context.foreign_daemons.expire(context.now) | context.silent_peers.probe_if_due():
        dialect.on_addresses_changed()
    timeouts = context.membership.apply_timeouts(context.now)
    for owner, link in timeouts.links:
        context.log(Level.WARNING, "link-dead", peer=owner, link=link)
        dialect.on_link_changed(owner, link, False)
    for name in timeouts.peers:
        peer = context.membership.peers[name]
        never_heard = peer.last_status_ns is None
        left = peer.has_left
        code = "peer-never-heard" if never_heard else "peer-gone" if left else "peer-dead"
        silent_ms = str(to_ms(context.now - peer.silent_since_ns))
        report_peer_status(context, name, "", DEAD, code, dead_ms=str(to_ms(peer.dead_time_ns)), silent_ms=silent_ms)
        dialect.on_peer_died(name)
        # The answers of a peer that was never heard still count if it has another key, or would be reset.
        has_other_key = ForeignDaemon.OTHER_KEY in context.foreign_daemons
        may_serve = never_heard and (has_other_key or context.find_unfenced_peer())
        macs = None if may_serve else context.address_conflicts.discard_answers(name)
        if macs:
            context.add_effect(RepeatAddressProbes(macs))
    for name in timeouts.pings:
        context.log(Level.WARNING, "ping-dead", ping=name)
        context.add_effect(PeerStatusChanged(name, DEAD))
    if timeouts.pings:
        dialect.on_pings_changed()


def report_peer_status(context: Context, name: str, before: str, after: str, code: str, **facts: str) -> None:
    """Log the new status of a peer, and tell the host."""
    level = Level.WARNING if code == "peer-dead" else Level.INFO
    context.log(level, code, peer=name, before=before, status=after, **facts)
    context.add_effect(PeerStatusChanged(name, after))
