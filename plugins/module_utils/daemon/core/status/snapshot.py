# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status report as a JSON value: ``schema_version`` 1, as far as the core knows it."""

from __future__ import annotations

from ...config.model import Address, Failback, Resource
from ...protocol.clock import MS, to_ms
from ...protocol.events import ServiceState
from ...protocol.labels import make_service_id, strip_arguments
from ...protocol.reasons import Problem, format_reason
from ..context import Context
from ..dialect import Dialect
from ..native.conditions import compute_failback_ns
from ..ownership import State
from ..peers.address_conflicts import AddressFinding
from ..peers.membership import ACTIVE, Peer
from ..service_table import SERVING

Json = dict[str, object]

#: Short-lived states and the two kinds of failure are reported under simpler names.
_STATE_NAMES = {State.LEFTOVER: "wanting", State.CLAIMING: "wanting", State.STUCK: "failed", State.FAILING: "releasing"}
_SERVICE_STATE_NAMES = {
    **dict.fromkeys((*SERVING, ServiceState.STUCK), "running"),
    **dict.fromkeys(
        (ServiceState.STOPPED, ServiceState.WAITING, ServiceState.MISSING, ServiceState.DEAD, ServiceState.ABSENT),
        "stopped",
    ),
    ServiceState.CHANGING: "changing",
}


def build_snapshot(context: Context, dialect: Dialect, problems: list[Problem], now: int) -> Json:
    """Return the state of this node, its peers and its groups. All times are in ms."""
    return {
        "schema_version": 1,
        "node": context.name,
        "state": "leaving" if dialect.is_leaving() else context.status,
        "uptime_ms": to_ms(now - context.started_ns),
        "dialect": dialect.name,
        "peers": [_describe_peer(peer, now) for peer in context.membership.peers.values()],
        "pings": [{"name": ping.name, "state": ping.status} for ping in context.membership.pings.values()],
        "groups": [_describe_group(context, dialect, key, now) for key in context.table.list_configured()],
        "problems": [problem.describe() for problem in problems],
        "monitoring_paused": context.services.is_paused(),
        "network_answers_arp": context.configuration.settings.network_answers_arp,
        "duplicates": [_describe_finding(finding) for finding in context.address_conflicts.list_findings()],
        "rscstatus": dialect.compute_rscstatus(),
        "last_move": _describe_last_move(context, now),
        "moves": [
            {"from": origin, "to": target, "code": code, "count": count}
            for (origin, target, code), count in sorted(context.moves.items())
        ],
        "fencing": [_describe_fencing(context, peer) for peer in context.fencing.pending],
        "differences": [],  # the classic dialect does not report them
        **dialect.build_status_details(),
    }


def _describe_peer(peer: Peer, now: int) -> Json:
    links: list[Json] = [
        {"name": name, "state": "up" if link.up else "dead", "last_heard_ms": to_ms(now - link.last_ns)}
        for name, link in sorted(peer.links.items())
    ]
    last_heard_ms = None if peer.last_status_ns is None else to_ms(now - peer.last_status_ns)
    return {
        "name": peer.name,
        "state": peer.status,
        "dialect": peer.dialect.value,
        "last_heard_ms": last_heard_ms,
        "dead_ms": to_ms(peer.dead_time_ns),
        "links": links,
    }


def _describe_group(context: Context, dialect: Dialect, key: str, now: int) -> Json:
    group = context.table.groups[key]
    local_state = context.get_group(key)
    addresses = [_format_address(address) for address in group.addresses()]
    return {
        "key": key,
        "preferred": group.preferred,
        "state": _STATE_NAMES.get(local_state.state, local_state.state.value),
        "holder": dialect.find_holder(key),
        "holders": list(dialect.list_holders(key)),
        "claim": dialect.get_claim(key),
        "addresses": addresses,
        "addresses_here": local_state.has_addresses,
        "resources": [_name_resource(resource) or key for resource in group.resources],
        "services": [_describe_service(context, service.label()) for service in group.services()],
        "checks": [
            {"name": check.name, "state": check.state.value, "error": check.error, "primary_only": check.primary_only}
            for check in context.health.results.get(key, ())
        ],
        "why": local_state.why,
        "since_ms": to_ms(now - local_state.since_ns),
        "failback_in_ms": _compute_failback_in_ms(context, key, now) if dialect.name == "native" else None,
    }


def _compute_failback_in_ms(context: Context, key: str, now: int) -> int | None:
    """Return how long a group of this node still waits for its preferred node, or None if it does not."""
    settings = context.configuration.settings
    preferred = context.membership.peers.get(context.table.groups[key].preferred)
    is_held = context.get_group(key).state is State.HELD
    if not is_held or settings.auto_failback is Failback.OFF or preferred is None or preferred.status != ACTIVE:
        return None
    remaining_ns = compute_failback_ns(preferred, settings.keepalive_ms * MS, now) - now
    return to_ms(remaining_ns) if remaining_ns > 0 else None


def _name_resource(resource: Resource) -> str:
    return resource.text if isinstance(resource, Address) else strip_arguments(resource.text)


def _describe_service(context: Context, label: str) -> Json:
    return {
        "name": strip_arguments(label),
        "id": make_service_id(label),
        "state": _SERVICE_STATE_NAMES.get(context.services.here.get(label, ServiceState.UNCHECKED), "unknown"),
    }


def _describe_fencing(context: Context, peer: str) -> Json:
    request = context.fencing.pending[peer]
    seconds = max(0, to_ms(request.next_ns - context.now)) // 1000
    code = "fencing-failed" if request.detail and not request.is_busy else "fencing" if request.is_busy else "unfenced"
    facts = {"peer": peer, "tries": str(request.tries), "detail": request.detail, "seconds": str(seconds)}
    return {
        "peer": peer,
        "tries": request.tries,
        "last_error": request.detail,
        "code": code,
        "why": format_reason(code, facts),
    }


def _describe_finding(finding: AddressFinding) -> Json:
    return {
        "key": finding.group,
        "address": finding.address,
        "at": finding.at,
        "code": finding.code,
        "conflict": finding.conflict,
        "why": format_reason(finding.code, finding.to_facts()),
    }


def _format_address(address: Address) -> str:
    prefix = "" if address.prefix is None else f"/{address.prefix}"
    device = "" if address.device is None else f" dev {address.device}"
    return f"{address.ip}{prefix}{device}"


def _describe_last_move(context: Context, now: int) -> Json | None:
    move = context.last_move
    if move is None:
        return None
    return {
        "key": move.key,
        "from": move.origin,
        "to": move.target,
        "code": move.code,
        "why": format_reason(move.code, {"group": move.key, **move.facts}),
        "ago_ms": to_ms(now - move.at_ns),
    }


_IN_TRANSITION = (State.LEFTOVER, State.CLAIMING, State.TAKING, State.GIVING, State.RELEASING, State.FAILING)


def compute_rscstatus(context: Context, *, alone: bool) -> str:
    """Return all, local, foreign, none or transition.

    An empty local class always counts as held. An empty foreign class counts as held only if the node is ``alone``.
    """
    keys = context.table.list_configured()
    if context.status != ACTIVE or any(context.get_group(key).state in _IN_TRANSITION for key in keys):
        return "transition"
    held = set(context.table.list_held())
    foreign = [key for key in keys if not context.is_preferred_here(key)]
    has_local = all(key in held for key in keys if context.is_preferred_here(key))
    has_foreign = all(key in held for key in foreign) if foreign else alone
    if has_local:
        return "all" if has_foreign else "local"
    return "foreign" if has_foreign else "none"
