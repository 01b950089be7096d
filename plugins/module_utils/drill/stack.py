# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The profile of a stack: Tomcats and their balancers, behind the VIP of another cluster."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace

from .profile import Bound, Effect, Profile

#: Milliseconds until TCP repeats a lost SYN. Each further pause is twice as long (RFC 6298, 2.1 and 5.5).
_FIRST_REPEAT_MS = 1000


def choose_address(front: Profile, back: Profile) -> str:
    """Return the VIP at which the user asks. A site may be bound to one of several."""
    address = back.probes[0]["target"]
    return address if address in front.vips else front.probes[0]["target"]


def join_profiles(front: Profile, back: Profile) -> Profile:
    """Return one profile for the user of ``back``. Both describe the same VIP."""
    moves = {effect: _add_repeats(bound) for effect, bound in front.bounds[front.holder].items()}
    bounds = dict(back.bounds)
    # An earlier step of the same drill may have moved the VIP to a standby.
    for node in (front.holder, *front.standbys):
        bounds[node] = _add_bounds(back.bounds.get(node, {}), moves) if node in back.units else moves
    pings = [probe for probe in front.probes if probe["kind"] == "icmp"]
    return replace(
        back,
        summary=f"{front.summary} The user of the drill begins at the Tomcat of {back.holder}.",
        balancer=front.holder,
        units={**front.units, **back.units},
        journals=[*front.journals, *back.journals],
        other_units=[*front.other_units, *front.units.values()],
        managed_units=front.managed_units,
        probes=[*back.probes, *pings],
        optional_probes=[*back.optional_probes, *(probe["name"] for probe in pings)],
        bounds=bounds,
        vips=front.vips,
        vip=front.vip,
        other_vips=front.other_vips,
        watched=front.watched,
        rebuilds=front.rebuilds,
        bystanders=[node for node in front.bystanders if node not in back.units],
        data_risk=front.data_risk or back.data_risk,
        restart_risk=front.restart_risk or back.restart_risk,
        warning=f"{front.warning} {back.warning}".strip(),
    )


def _add_repeats(bound: Bound) -> Bound:
    """A user waits for an open request. Its next repetition may come long after the VIP has moved."""
    cause = f"{bound.cause}; then the user waits until TCP repeats the request" if bound.cause else ""
    return replace(bound, outage_ms=2 * bound.outage_ms + _FIRST_REPEAT_MS, cause=cause)


def _add_bounds(first: Mapping[Effect, Bound], second: Mapping[Effect, Bound]) -> dict[Effect, Bound]:
    """A node that is a balancer and a Tomcat costs both failovers."""
    bounds = {**first, **second}
    for effect in first.keys() & second.keys():
        both = (first[effect], second[effect])
        bounds[effect] = Bound(
            sum(bound.outage_ms for bound in both),
            "; ".join(bound.cause for bound in both if bound.cause),
            max(bound.delay_ms for bound in both),
        )
    return bounds
