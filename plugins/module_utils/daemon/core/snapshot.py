# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The status report as a JSON value: ``schema_version`` 1, as far as the core knows it."""

from __future__ import annotations

from ..config.model import Address, Failback, Resource
from ..protocol.clock import MS, to_ms
from ..protocol.events import ServiceState
from ..protocol.labels import strip_arguments
from ..protocol.reasons import sentence
from .address_conflicts import Finding
from .context import Desk
from .dialect import Dialect
from .membership import ACTIVE, Peer
from .native.conditions import compute_failback_ns
from .ownership import State
from .problems import Problem
from .services import SERVING, make_service_id

Json = dict[str, object]

#: States that only last for moments, or are failures of two kinds, are reported by the word operators know.
_WORDS = {State.FOUND: "wanting", State.CLAIMING: "wanting", State.STUCK: "failed", State.FAILING: "releasing"}
_SERVICE_WORDS = {
    **dict.fromkeys((*SERVING, ServiceState.STUCK), "running"),
    **dict.fromkeys(
        (ServiceState.STOPPED, ServiceState.WAITING, ServiceState.MISSING, ServiceState.DEAD, ServiceState.ABSENT),
        "stopped",
    ),
    ServiceState.CHANGING: "changing",
}


def snapshot(desk: Desk, dialect: Dialect, problems: list[Problem], now: int) -> Json:
    """Everything about this node, its peers and its groups; all times in ms."""
    return {
        "schema_version": 1,
        "node": desk.name,
        "state": "leaving" if dialect.leaving() else desk.status,
        "uptime_ms": to_ms(now - desk.started_ns),
        "dialect": dialect.name,
        "peers": [_peer(peer, now) for peer in desk.membership.peers.values()],
        "pings": [{"name": ping.name, "state": ping.status} for ping in desk.membership.pings.values()],
        "groups": [_group(desk, dialect, key, now) for key in desk.table.configured()],
        "problems": [problem.describe() for problem in problems],
        "monitoring_paused": desk.services.is_paused(),
        "duplicates": [_finding(finding) for finding in desk.sightings.findings()],
        "rscstatus": dialect.rscstatus(),
        "last_move": _last_move(desk, now),
        "moves": [
            {"from": origin, "to": target, "code": code, "count": count}
            for (origin, target, code), count in sorted(desk.moves.items())
        ],
        "fencing": [_case(desk, peer) for peer in desk.fencing.cases],
        "differences": [],  # among C daemons nobody tells
        **dialect.facts(),
    }


def _peer(peer: Peer, now: int) -> Json:
    links: list[Json] = [
        {"name": name, "state": "up" if link.up else "dead", "last_heard_ms": to_ms(now - link.last_ns)}
        for name, link in sorted(peer.links.items())
    ]
    heard = None if peer.last_status_ns is None else to_ms(now - peer.last_status_ns)
    return {
        "name": peer.name,
        "state": peer.status,
        "dialect": peer.speech.value,
        "last_heard_ms": heard,
        "dead_ms": to_ms(peer.dt_ns),
        "links": links,
    }


def _group(desk: Desk, dialect: Dialect, key: str, now: int) -> Json:
    group, hold = desk.table.groups[key], desk.hold(key)
    addresses = [_address(address) for address in group.addresses()]
    return {
        "key": key,
        "preferred": group.preferred,
        "state": _WORDS.get(hold.state, hold.state.value),
        "holder": dialect.holder(key),
        "holders": list(dialect.holders(key)),
        "claim": dialect.claim(key),
        "addresses": addresses,
        "addresses_here": hold.address,
        "resources": [_name_resource(resource) or key for resource in group.resources],
        "services": [_service(desk, service.label()) for service in group.services()],
        "why": hold.why,
        "since_ms": to_ms(now - hold.since_ns),
        "failback_in_ms": _compute_failback_in_ms(desk, key, now) if dialect.name == "native" else None,
    }


def _compute_failback_in_ms(desk: Desk, key: str, now: int) -> int | None:
    """Return how long a group of this node still waits for its preferred node, or None if it does not."""
    settings, home = desk.configuration.settings, desk.membership.peers.get(desk.table.groups[key].preferred)
    is_held = desk.hold(key).state is State.HELD
    if not is_held or settings.auto_failback is Failback.OFF or home is None or home.status != ACTIVE:
        return None
    remaining_ns = compute_failback_ns(home, settings.keepalive_ms * MS, now) - now
    return to_ms(remaining_ns) if remaining_ns > 0 else None


def _name_resource(resource: Resource) -> str:
    return resource.text if isinstance(resource, Address) else strip_arguments(resource.text)


def _service(desk: Desk, label: str) -> Json:
    return {
        "name": strip_arguments(label),
        "id": make_service_id(label),
        "state": _SERVICE_WORDS.get(desk.services.here.get(label, ServiceState.UNCHECKED), "unknown"),
    }


def _case(desk: Desk, peer: str) -> Json:
    case = desk.fencing.cases[peer]
    seconds = max(0, to_ms(case.next_ns - desk.now)) // 1000
    code = "fencing-failed" if case.detail and not case.is_busy else "fencing" if case.is_busy else "unfenced"
    facts = {"peer": peer, "tries": str(case.tries), "detail": case.detail, "seconds": str(seconds)}
    return {"peer": peer, "tries": case.tries, "last_error": case.detail, "code": code, "why": sentence(code, facts)}


def _finding(finding: Finding) -> Json:
    return {
        "key": finding.group,
        "address": finding.address,
        "at": finding.at,
        "code": finding.code,
        "conflict": finding.conflict,
        "why": sentence(finding.code, finding.facts()),
    }


def _address(address: Address) -> str:
    prefix = "" if address.prefix is None else f"/{address.prefix}"
    device = "" if address.device is None else f" dev {address.device}"
    return f"{address.ip}{prefix}{device}"


def _last_move(desk: Desk, now: int) -> Json | None:
    move = desk.last_move
    if move is None:
        return None
    return {
        "key": move.key,
        "from": move.origin,
        "to": move.target,
        "code": move.code,
        "why": sentence(move.code, {"group": move.key, **move.facts}),
        "ago_ms": to_ms(now - move.at_ns),
    }


_UNSETTLED = (State.FOUND, State.CLAIMING, State.TAKING, State.GIVING, State.RELEASING, State.FAILING)


def rscstatus(desk: Desk, *, alone: bool) -> str:
    """all, local, foreign, none or transition. A class without groups counts as held: the local one always, the
    foreign one only while we are ``alone``."""
    keys = desk.table.configured()
    if desk.status != ACTIVE or any(desk.hold(key).state in _UNSETTLED for key in keys):
        return "transition"
    held = set(desk.table.held())
    foreign = [key for key in keys if not desk.local(key)]
    has_local = all(key in held for key in keys if desk.local(key))
    has_foreign = all(key in held for key in foreign) if foreign else alone
    if has_local:
        return "all" if has_foreign else "local"
    return "foreign" if has_foreign else "none"
