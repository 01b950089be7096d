# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Everything that is wrong in the cluster now, as this node sees it. ``hbctl status``, verify and metrics use it.

Rule: the list is empty only if every group is served by exactly one node, and could move to another one.
"""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import dataclass, field
from typing import TYPE_CHECKING

from ..protocol.clock import MS
from ..protocol.events import ServiceState
from ..protocol.labels import strip_arguments
from ..protocol.reasons import sentence
from .membership import ACTIVE, DEAD
from .ownership import State
from .services import OWNED, PRESENT

if TYPE_CHECKING:
    from ..config.model import Group
    from .context import Desk
    from .dialect import Dialect
    from .recovery import Recovery

#: Silence is reported after a monitor interval, but not before so many heartbeats are missing.
SILENT_KEEPALIVES = 3

_HOLDER_CODES = {
    ServiceState.STOPPED: "service-down",
    ServiceState.MISSING: "service-down",
    ServiceState.DEAD: "service-down",
    ServiceState.UNCHECKED: "service-changing",
    ServiceState.CHANGING: "service-changing",
    ServiceState.WAITING: "service-changing",
    ServiceState.UNKNOWN: "service-unknown",
    ServiceState.STUCK: "service-stuck",
}


@dataclass(frozen=True)
class Problem:
    """``code`` and ``facts``: for the reason catalogue. ``conflict``: an address or a service is on two machines."""

    code: str
    facts: dict[str, str] = field(default_factory=dict)
    conflict: bool = False

    def describe(self) -> dict[str, str | bool]:
        """As the status report has it: ``code``, ``why``, ``conflict``, ``group`` (a key, or empty), and ``node``
        (the node that it is about, or empty)."""
        why, group = sentence(self.code, self.facts), self.facts.get("group", "")
        node = self.facts.get("peer") or self.facts.get("node") or self.facts.get("at", "")
        return {"code": self.code, "why": why, "conflict": self.conflict, "group": group, "node": node}


def find_problems(desk: Desk, dialect: Dialect, recovery: Recovery) -> list[Problem]:
    """All problems; conflicts come first."""
    problems = [
        *(problem for group in desk.table.groups.values() for problem in _check_group(desk, dialect, group)),
        *_check_services(desk, dialect, recovery),
        *(Problem("group-removed", {"group": key}) for key in desk.table.list_removed()),
        *(Problem(finding.code, finding.facts(), finding.conflict) for finding in desk.sightings.findings()),
        *_check_nodes(desk, dialect),
        *_check_links(desk),
        *dialect.list_problems(),
    ]
    return sorted(problems, key=lambda problem: not problem.conflict)


def explain_obstacle(desk: Desk, key: str) -> Problem | None:
    """Why a group is not taken from a silent peer, in either dialect; None if no silent peer is the reason."""
    obstacle, suspect = desk.silent_peers.find_obstacle(desk.table.groups[key]), desk.suspect()
    if obstacle is not None:
        return Problem(obstacle.code, {"group": key, "peer": obstacle.peer})
    return None if suspect is None else Problem("no-holder-unfenced", {"group": key, "peer": suspect})


def _check_group(desk: Desk, dialect: Dialect, group: Group) -> Iterator[Problem]:
    key, hold = group.key, desk.hold(group.key)
    holders = dialect.holders(key)
    if len(holders) > 1:
        yield Problem("two-holders", {"group": key, "nodes": " and ".join(holders)}, conflict=True)
    if dialect.holder(key) is None:
        yield dialect.explain_no_holder(key)
    if hold.state is State.FAILED:
        yield Problem("group-failed", {"group": key, "node": desk.name})
    if hold.state is State.STUCK:
        yield Problem("group-stuck", {"group": key, "node": desk.name})


def _check_services(desk: Desk, dialect: Dialect, recovery: Recovery) -> Iterator[Problem]:
    services = desk.services
    for label, own_state in services.here.items():
        peer_states = {peer.name: services.get_peer_state(peer.name, label) for peer in desk.membership.alive()}
        states = {desk.name: own_state, **peer_states}
        keys = services.groups.get(label, [])
        name = strip_arguments(label)
        holders = {dialect.holder(key): key for key in keys}
        for node, state in states.items():
            facts = {"service": name, "node": node, "group": holders.get(node, keys[0] if keys else "")}
            blocker = recovery.find_blocker(label) if node == desk.name and state is ServiceState.WAITING else None
            if blocker is not None:
                yield Problem("service-waits", {**facts, "peer": blocker})
            elif state is ServiceState.WAITING and services.is_paused():
                yield Problem("service-paused", facts)
            elif state in (ServiceState.UNANSWERED, ServiceState.ABSENT):
                yield Problem("service-absent" if state is ServiceState.ABSENT else "service-unknown", facts)
            elif node in holders and state in _HOLDER_CODES:
                yield Problem(_HOLDER_CODES[state], facts)
            elif node not in holders and (state in OWNED or state is ServiceState.STRAY):
                yield Problem("service-stuck" if state is ServiceState.STUCK else "service-stray", facts)
        runners = [node for node, state in states.items() if state in PRESENT]
        if keys and not services.is_shared(label):
            runners += filter(None, [desk.silent_peers.find_runner(desk.table.groups[keys[0]], known_only=True)])
            if len(runners) > 1:
                facts = {"group": keys[0], "service": name, "nodes": " and ".join(runners)}
                yield Problem("service-twice", facts, conflict=True)


def _check_nodes(desk: Desk, dialect: Dialect) -> Iterator[Problem]:
    if dialect.leaving() or desk.status != ACTIVE:
        yield Problem("node-not-active", {"node": desk.name, "state": "leaving" if dialect.leaving() else desk.status})
    filtered = desk.silent_peers.list_filtered()
    for peer in desk.membership.peers.values():
        if peer.name in filtered:
            yield Problem("firewall-drops", {"peer": peer.name})
        elif peer.status != ACTIVE or peer.goodbye:
            yield Problem("node-not-active", {"node": peer.name, "state": "stopped" if peer.goodbye else peer.status})
        elif peer.last_status_ns is not None and _is_overdue(desk, peer.last_status_ns):
            yield Problem("peer-overdue", {"peer": peer.name})
    for ping in desk.membership.pings.values():
        if ping.status == DEAD:
            yield Problem("ping-dead", {"ping": ping.name})


def _is_overdue(desk: Desk, last_heard_ns: int) -> bool:
    """The status does not wait for the dead time, which may be much longer than a monitor interval."""
    settings = desk.configuration.settings
    return desk.now - last_heard_ns > max(settings.monitor_interval_ms, SILENT_KEEPALIVES * settings.keepalive_ms) * MS


def _check_links(desk: Desk) -> Iterator[Problem]:
    settings, peers = desk.configuration.settings, desk.membership.alive()
    vip_devices = {address.device for group in desk.table.groups.values() for address in group.addresses()}
    for device in sorted(desk.carrier_lost):
        yield Problem("carrier-down", {"device": device})
    for device in desk.sightings.list_flushed():
        yield Problem("own-address-gone", {"device": device, "node": desk.name})
    used = {device for peer in desk.membership.peers.values() for device in peer.links}
    for peer in peers:
        dead = {device for device, link in peer.links.items() if not link.up or _is_overdue(desk, link.last_ns)}
        # All nodes are on the network of the VIPs, so a peer that was never heard there is cut off.
        dead |= {device for device in used if device in vip_devices and device not in peer.links}
        for device in sorted(dead - desk.carrier_lost):
            needs_ping = device in vip_devices and not settings.ipfail and len(settings.nodes) == 2
            yield Problem("vip-link-dead" if needs_ping else "link-dead", {"peer": peer.name, "link": device})
    if peers:
        for device in sorted({medium.device for medium in settings.media} - used - desk.carrier_lost):
            yield Problem("link-silent", {"link": device})
