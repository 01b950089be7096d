# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a keepalived group for a drill: its master, the probes, and the longest outage for each fault."""

from __future__ import annotations

from ....drill.profile import NO_OUTAGE, REACTION_MS, Bound, Effect, Profile
from ....host.listeners import Listener, Offer
from ....pipeline.operations.drill import DrillQuery, choose_vip, format_timer
from ..config.calls import RUNNER
from ..config.timing import compute_bounds
from ..types import Delays, State

#: A track_process has no interval: the kernel tells keepalived when the process ends.
_PROCESS_CHECK_S = 1


def describe_drill(query: DrillQuery[State]) -> Profile:
    """Return the profile of one VRRP instance. Raises ValidationError."""
    service = choose_vip({node: _list_offers(state) for node, state in query.states.items()}, query)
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
    delays = state["delays"].get(name, Delays(check=0, firewall=0, cloud=0, cloud_repeat=0))
    check_s = delays["check"] or (_PROCESS_CHECK_S if service.offer["has_services"] else 0)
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
        cause = f"{format_timer('the longest time until the check fails', check_s * 1000)}, and {skew}"
        bounds[Effect.SERVICE] = Bound(limits["check_fault"], cause)
    firewall_ms = 1000 * delays["firewall"]
    if firewall_ms + limits["clean_stop"] > silence.outage_ms:
        cause = f"{format_timer('the time until firewall_check fails', firewall_ms)}, and {skew}"
        bounds[Effect.SILENCE] = Bound(firewall_ms + limits["clean_stop"], cause)
    if delays["cloud"]:
        for effect in bounds.keys() - {Effect.RETURN}:
            call_ms = 1000 * (delays["cloud"] + (delays["cloud_repeat"] if effect is Effect.REJOIN else 0))
            cause = f"{bounds[effect].cause}; {format_timer('the time for the call to the provider', call_ms)}"
            bounds[effect] = Bound(bounds[effect].outage_ms + call_ms, cause)
    return Profile(
        summary=service.summary,
        holder=service.holder,
        standbys=backups,
        units={
            node: f"{query.get_variable(node, 'keepalived_service_name') or 'keepalived'}.service"
            for node in query.states
        },
        # The journal may not find the unit of a check, which ends at once.
        journals=[f"--identifier={RUNNER}"],
        probes=service.probes,
        optional_probes=service.optional_probes,
        service_probes=service.service_probes,
        unasked=service.unasked,
        bounds={service.holder: bounds},
        vips=[address for node_state in query.states.values() for address in node_state["vips"]],
        vip=service.address,
        other_vips=service.other_vips,
        watched=[*service.offer.get("checked_units", ()), *service.offer["listeners"]] if check_s else None,
        bystanders=[node for node in query.states if node not in instances],
    )


def _list_offers(state: State) -> list[Offer]:
    """A virtual server has no socket. But a client outside of the cluster can ask it as if it had one."""
    servers = [entry["server"] for entry in state["virtual_services"] if entry["server"]["name"].startswith("TCP")]
    offers: list[Offer] = []
    for offer in state["offers"]:
        listeners = [
            Listener(protocol="tcp", address=server["address"], port=server["port"], owners=[], pids=[], uid=0)
            for server in servers
            if server["address"] in offer["addresses"] and server["port"]
        ]
        offers.append({**offer, "listeners": {**offer["listeners"], "LVS": listeners}} if listeners else offer)
    return offers
