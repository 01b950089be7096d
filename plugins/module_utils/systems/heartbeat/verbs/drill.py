# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a drill has to know about a heartbeat cluster."""

from __future__ import annotations

from collections.abc import Sequence

from ....daemon.core.peers.fencing import RACE_DELAY_NS
from ....drill.profile import NO_OUTAGE, REACTION_MS, Bound, Effect, Profile
from ....pipeline.errors import ValidationError
from ....pipeline.operations.drill import FENCE_WARNING, FENCING_MS, DrillQuery, choose_vip, format_timer
from ..config.status import STORAGE, list_addresses
from ..types import State

#: No timer says how long a service needs to stop and to start. This is what each one gets, in milliseconds.
_SERVICE_MS = 1500
#: Linux-HA starts and stops each address by shell scripts, and waits for its peer's timers of one second.
_LINUX_HA_MS = 4000
_LINUX_HA_ADDRESS_MS = 1500
#: the default of ``heartbeat_monitor_interval``, for a daemon that is too old to report it
_MONITOR_MS = 2000
#: what a service that fails its health check has for its stop, before it is killed
_HUNG_STOP_MS = 500


def describe_drill(query: DrillQuery[State]) -> Profile:
    """Return the profile of one group. Raises ValidationError."""
    service = choose_vip({node: state["offers"] for node, state in query.states.items()}, query)
    state = query.states[service.holder]
    if not state["timers_ms"]:
        raise ValidationError(f"The daemon on {service.holder} does not report its timers. Check it with hbctl status")
    groups = state["status"]["groups"]
    names = [
        entry["name"]
        for group in groups
        if group["key"] == service.offer["name"]
        for entry in group.get("services", ())
    ]
    services_ms = _SERVICE_MS * len(names)
    restart = f"{', '.join(names)} must start on the other node" if names else ""
    move = Bound(REACTION_MS + services_ms, restart) if names else NO_OUTAGE
    is_linux_ha = any(node_state.get("is_linux_ha") for node_state in query.states.values())
    if is_linux_ha:
        scripts_ms = _LINUX_HA_MS + _LINUX_HA_ADDRESS_MS * len(service.offer["addresses"])
        move = Bound(scripts_ms + services_ms, "Linux-HA stops the whole group before its peer starts it")
    if assign_ms := state.get("assign_ms", {}).get(service.offer["name"]):
        move = Bound(move.outage_ms + assign_ms, format_timer("the timeout of cloud_address", assign_ms))
    deadtime_ms = state["timers_ms"]["deadtime"]
    keepalive_ms = state["timers_ms"]["keepalive"]
    fencing_ms = _compute_fencing_ms([entry for node, entry in query.states.items() if node != service.holder])
    causes = [format_timer("heartbeat_deadtime", deadtime_ms), "then the node is fenced" if fencing_ms else "", restart]
    silence = Bound(deadtime_ms + fencing_ms + move.outage_ms, ", and ".join(filter(None, causes)))
    bounds = {
        Effect.STOP: move,
        Effect.RETURN: move,
        Effect.CRASH: silence,
        Effect.SILENCE: silence,
        Effect.REJOIN: Bound(
            2 * keepalive_ms + move.outage_ms,
            ", and ".join(filter(None, [format_timer("heartbeat_keepalive", keepalive_ms), restart])),
        ),
    }
    if names and not is_linux_ha:
        monitor_ms = state["timers_ms"].get("monitor_interval", _MONITOR_MS)
        cause = f"{format_timer('heartbeat_monitor_interval', monitor_ms)}, and two checks must fail"
        bounds[Effect.SERVICE] = Bound(2 * monitor_ms + move.outage_ms, cause)
    if detection_ms := state.get("detection_ms", {}).get(service.offer["name"]):
        cause = format_timer("the time until a health check fails", detection_ms)
        hang = Bound(detection_ms + (_HUNG_STOP_MS if names else 0) + move.outage_ms, cause)
        bounds[Effect.SERVICE] = max(hang, bounds.get(Effect.SERVICE, hang), key=lambda bound: bound.outage_ms)
    storage = [
        entry["name"] for group in groups for entry in group.get("services", ()) if STORAGE.search(entry["name"])
    ]
    warning = f"A node that is cut off and not fenced goes on running {', '.join(names)}." if names else ""
    return Profile(
        summary=service.summary,
        holder=service.holder,
        standbys=[node for node in query.states if node != service.holder],
        units={
            node: f"{query.get_variable(node, 'heartbeat_service_name') or 'heartbeat'}.service"
            for node in query.states
        },
        probes=service.probes,
        optional_probes=service.optional_probes,
        service_probes=service.service_probes,
        unasked=service.unasked,
        bounds={service.holder: bounds},
        vips=[address for group in groups for address in list_addresses(group)],
        vip=service.address,
        other_vips=service.other_vips,
        watched=names if Effect.SERVICE in bounds else None,
        managed_units={
            entry["name"]: next(iter(list_addresses(group)), "")
            for group in groups
            for entry in group.get("services", ())
        },
        cleanup_command="" if is_linux_ha else "hbctl cleanup",
        data_risk=f"without fencing, {storage[0]} then runs on two nodes" if storage and not fencing_ms else "",
        warning=FENCE_WARNING if fencing_ms else warning,
    )


def _compute_fencing_ms(standbys: Sequence[State]) -> int:
    """Return 0 unless each of them fences. One that holds a group may wait first, so that only one node shoots."""
    if not standbys or not all(state.get("has_fencing") for state in standbys):
        return 0
    return FENCING_MS + (RACE_DELAY_NS // 1_000_000 if any(state["held_here"] for state in standbys) else 0)
