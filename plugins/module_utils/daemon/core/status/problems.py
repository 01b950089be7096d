# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Everything that is wrong in the cluster now, as this node sees it. ``hbctl status``, verify and metrics use it.

Rule: the list is empty only if every group is served by exactly one node, and could move to another one.
"""

from __future__ import annotations

from collections.abc import Iterator
from typing import TYPE_CHECKING

from ...protocol.clock import MS
from ...protocol.events import CheckState, ServiceState
from ...protocol.labels import strip_arguments
from ...protocol.reasons import Problem
from ..ownership import State
from ..peers.membership import ACTIVE, DEAD
from ..service_table import OWNED, PRESENT

if TYPE_CHECKING:
    from ...config.model import Group
    from ..context import Context
    from ..dialect import Dialect
    from ..service_recovery import Recovery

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


def find_problems(context: Context, dialect: Dialect, recovery: Recovery) -> list[Problem]:
    """Return all problems, conflicts first."""
    problems = [
        *(problem for group in context.table.groups.values() for problem in _check_group(context, dialect, group)),
        *_check_services(context, dialect, recovery),
        *_check_health(context, dialect),
        *(Problem("group-removed", {"group": key}) for key in context.table.list_removed()),
        *(
            Problem(finding.code, finding.to_facts(), finding.conflict)
            for finding in context.address_conflicts.list_findings()
        ),
        *_check_nodes(context, dialect),
        *_check_links(context),
        *dialect.list_problems(),
    ]
    return sorted(problems, key=lambda problem: not problem.conflict)


def explain_obstacle(context: Context, key: str) -> Problem | None:
    """Return why a silent peer prevents this node from taking a group, or None if none does."""
    obstacle = context.silent_peers.find_obstacle(context.table.groups[key])
    unfenced_peer = context.find_unfenced_peer()
    if obstacle is not None:
        return Problem(obstacle.code, {"group": key, "peer": obstacle.peer})
    return None if unfenced_peer is None else Problem("no-holder-unfenced", {"group": key, "peer": unfenced_peer})


def _check_group(context: Context, dialect: Dialect, group: Group) -> Iterator[Problem]:
    key = group.key
    local_state = context.get_group(group.key)
    holders = dialect.list_holders(key)
    if len(holders) > 1:
        yield Problem("two-holders", {"group": key, "nodes": " and ".join(holders)}, conflict=True)
    if dialect.find_holder(key) is None:
        yield dialect.explain_no_holder(key)
    if local_state.state is State.FAILED:
        yield Problem("group-failed", {"group": key, "node": context.name})
    if local_state.state is State.STUCK:
        yield Problem("group-stuck", {"group": key, "node": context.name})


def _check_services(context: Context, dialect: Dialect, recovery: Recovery) -> Iterator[Problem]:
    services = context.services
    for label, own_state in services.here.items():
        peer_states = {peer.name: services.get_peer_state(peer.name, label) for peer in context.membership.list_alive()}
        states = {context.name: own_state, **peer_states}
        keys = services.groups.get(label, [])
        name = strip_arguments(label)
        holders = {dialect.find_holder(key): key for key in keys}
        for node, state in states.items():
            facts = {"service": name, "node": node, "group": holders.get(node, keys[0] if keys else "")}
            blocker = recovery.find_blocker(label) if node == context.name and state is ServiceState.WAITING else None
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
        running_nodes = [node for node, state in states.items() if state in PRESENT]
        if keys and not services.is_shared(label):
            running_nodes += filter(
                None, [context.silent_peers.find_service_host(context.table.groups[keys[0]], known_only=True)]
            )
            if len(running_nodes) > 1:
                facts = {"group": keys[0], "service": name, "nodes": " and ".join(running_nodes)}
                yield Problem("service-twice", facts, conflict=True)


def _check_health(context: Context, dialect: Dialect) -> Iterator[Problem]:
    for key, results in context.health.results.items():
        if dialect.name != "native" and not all(result.restarts for result in results):
            yield Problem("check-classic", {"group": key})
        is_held = key in context.table and context.get_group(key).is_held()
        for result in results:
            is_expected = is_held or not (result.primary_only or result.restarts)
            if not is_expected or (result.state is CheckState.PASSING and not result.error):
                continue
            if result.state in (CheckState.IDLE, CheckState.STARTING) or not result.error:
                code = "check-waits"
            else:
                code = "check-fails" if result.has_passed or result.restarts else "check-never-passed"
            detail = result.error or "it needs another try"
            yield Problem(code, {"group": key, "check": result.name, "node": context.name, "detail": detail})


def _check_nodes(context: Context, dialect: Dialect) -> Iterator[Problem]:
    if dialect.is_leaving() or context.status != ACTIVE:
        yield Problem(
            "node-not-active", {"node": context.name, "state": "leaving" if dialect.is_leaving() else context.status}
        )
    filtered = context.silent_peers.list_filtered()
    for peer in context.membership.peers.values():
        if peer.name in filtered:
            yield Problem("firewall-drops", {"peer": peer.name})
        elif peer.status != ACTIVE or peer.has_left:
            yield Problem("node-not-active", {"node": peer.name, "state": "stopped" if peer.has_left else peer.status})
        elif peer.last_status_ns is not None and _is_overdue(context, peer.last_status_ns):
            yield Problem("peer-overdue", {"peer": peer.name})
    for ping in context.membership.pings.values():
        if ping.status == DEAD:
            yield Problem("ping-dead", {"ping": ping.name})


def _is_overdue(context: Context, last_heard_ns: int) -> bool:
    """Return whether a heartbeat is late enough to report. The dead time may be much longer than this limit."""
    settings = context.configuration.settings
    return (
        context.now - last_heard_ns > max(settings.monitor_interval_ms, SILENT_KEEPALIVES * settings.keepalive_ms) * MS
    )


def _check_links(context: Context) -> Iterator[Problem]:
    settings = context.configuration.settings
    peers = context.membership.list_alive()
    vip_devices = {address.device for group in context.table.groups.values() for address in group.addresses()}
    for device in sorted(context.carrier_lost):
        yield Problem("carrier-down", {"device": device})
    for device in context.address_conflicts.list_flushed():
        yield Problem("own-address-gone", {"device": device, "node": context.name})
    used = {device for peer in context.membership.peers.values() for device in peer.links}
    for peer in peers:
        dead = {device for device, link in peer.links.items() if not link.up or _is_overdue(context, link.last_ns)}
        # All nodes are on the network of the VIPs, so a peer that was never heard there is cut off.
        dead |= {device for device in used if device in vip_devices and device not in peer.links}
        for device in sorted(dead - context.carrier_lost):
            needs_ping = device in vip_devices and not settings.ipfail and len(settings.nodes) == 2
            yield Problem("vip-link-dead" if needs_ping else "link-dead", {"peer": peer.name, "link": device})
    if peers:
        for device in sorted({medium.device for medium in settings.media} - used - context.carrier_lost):
            yield Problem("link-silent", {"link": device})
