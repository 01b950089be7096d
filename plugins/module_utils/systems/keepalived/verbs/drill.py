# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a keepalived group for a drill: its master, the probes, and the longest outage for each fault."""

from __future__ import annotations

from ....drill.profile import NO_OUTAGE, REACTION_MS, Bound, Effect, Profile
from ....pipeline.drill import DrillQuery, choose_vip, format_timer
from ..config.timing import compute_bounds
from ..types import State


def describe_drill(query: DrillQuery[State]) -> Profile:
    """Return the profile of one VRRP instance. Raises ValidationError."""
    service = choose_vip({node: state["offers"] for node, state in query.states.items()}, query)
    name = service.offer["name"]
    state = query.states[service.holder]
    instances = {
        node: node_state["instances"][name]
        for node, node_state in query.states.items()
        if name in node_state["instances"]
    }
    backups = [node for node, instance in instances.items() if instance["state"] == "backup"]
    backups.sort(key=lambda node: -instances[node]["effective_priority"])
    # The backup with the highest priority has the shortest skew, and takes over.
    successor = instances[(backups or [service.holder])[0]]
    advert_s = successor["advert_interval"]
    check_s = state["check_seconds"].get(name, 0)
    limits = compute_bounds(advert_s, successor["version"], successor["effective_priority"], check_s, REACTION_MS)
    skew = f"a backup with priority {successor['effective_priority']} waits {limits['clean_stop'] - REACTION_MS:.0f} ms"
    advert = format_timer("advert_interval", advert_s * 1000)
    silence = Bound(limits["silent_loss"], f"{advert}; three adverts must be missed, and {skew}")
    bounds = {
        Effect.STOP: Bound(limits["clean_stop"], skew),
        Effect.RETURN: NO_OUTAGE,
        Effect.CRASH: silence,
        Effect.SILENCE: silence,
        Effect.REJOIN: Bound(advert_s * 1000 + REACTION_MS, f"{advert}; two masters have to hear each other"),
    }
    if check_s:
        cause = f"{format_timer('the time until the check fails', check_s * 1000)}, and {skew}"
        bounds[Effect.SERVICE] = Bound(limits["check_fault"], cause)
    return Profile(
        summary=service.summary,
        holder=service.holder,
        standbys=backups,
        units={
            node: f"{query.get_variable(node, 'keepalived_service_name') or 'keepalived'}.service"
            for node in query.states
        },
        log_reader="any",
        probes=service.probes,
        optional_probes=service.optional_probes,
        bounds={service.holder: bounds},
        vips=[address for node_state in query.states.values() for address in node_state["vips"]],
        bystanders=[node for node in query.states if node not in instances],
    )
