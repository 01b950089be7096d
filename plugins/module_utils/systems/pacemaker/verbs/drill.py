# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Describes a Pacemaker cluster for a drill: the holder, the probes and the expected outages."""

from __future__ import annotations

from ....drill.profile import NO_OUTAGE, Bound, Effect, Profile
from ....pipeline.operations.drill import FENCE_WARNING, FENCING_MS, DrillQuery, choose_vip, format_timer
from ..config.corosync.timers import compute_consensus_timeout, compute_token_timeout, select_totem
from ..config.databases import get_type, list_databases, list_promoted, list_replicated
from ..config.nodes import get_own_name
from ..types import LocalResource, State

#: Estimates for which there is no timer, in ms: one action of an agent with the scheduler's run before it, the
#: stop or start of a systemd unit (Pacemaker asks every two seconds whether it is done), and the election of a DC.
_ACTION_MS = 500
_UNIT_MS = 2000
_ELECTION_MS = 1000
#: A database writes a checkpoint, restarts or ends its recovery, and its agent is notified up to six times.
_PROMOTION_MS = 6000
#: These may end in the fencing of the node.
_UNCLEAN = (Effect.SILENCE, Effect.CRASH, Effect.HANG, Effect.FULL_DISK)


def describe_drill(query: DrillQuery[State]) -> Profile:
    """Return the drill profile of one VIP and the resources that run with it. Raises ValidationError."""
    service = choose_vip({node: state["offers"] for node, state in query.states.items()}, query)
    state = query.states[service.holder]
    timers = state["cib"]["timers_ms"]
    containers = set(state["local"][service.offer["name"]]["containers"])
    members = [local for local in state["local"].values() if containers & set(local["containers"])]
    units = [local["unit"] for local in members if local["unit"]]
    start_ms = sum(_UNIT_MS if local["unit"] else _ACTION_MS for local in members)
    start_ms += _UNIT_MS if len(members) == 1 and service.offer["has_services"] else 0
    promoted = list_promoted(state, get_own_name(state))
    start_ms += _PROMOTION_MS if promoted else 0
    delay_ms = timers["transition-delay"] + timers["cloud"]
    move = Bound(delay_ms + 2 * start_ms, "Pacemaker stops the resources, and starts them on another node")
    node_loss = _compute_node_loss_bound(state, delay_ms + start_ms)
    daemon_loss = _compute_daemon_loss_bound(state, move, node_loss)
    monitor = format_timer("the longest monitor interval with the health checks", timers["monitor"])
    banned = {ban["node"] for ban in state["bans"] if ban["resource"] in containers and not ban["promoted_only"]}
    bystanders = [node for node, node_state in query.states.items() if get_own_name(node_state) in banned]
    has_storage = any(
        resource["agent"].endswith(("Filesystem", "LVM-activate", "drbd")) for resource in state["resources"].values()
    )
    is_fenced = state["fencing"]["enabled"]
    warning = FENCE_WARNING if is_fenced else ""
    if replicated := ", ".join(list_replicated(state)):
        warning += f" A lost primary of {replicated} needs a rebuild."
    databases = ", ".join(list_databases(state))
    unchecked = {"lost_writes": f"the drill writes nothing into {databases}"}
    return Profile(
        summary=service.summary + (f" It is the primary of {', '.join(promoted)}." if promoted else ""),
        holder=service.holder,
        standbys=[
            node
            for node, node_state in query.states.items()
            if node not in (service.holder, *bystanders) and not state["nodes"][get_own_name(node_state)]["standby"]
        ],
        units={node: entry["layout"]["services"]["pacemaker"] for node, entry in query.states.items()},
        other_units=[state["layout"]["services"]["corosync"]],
        journals=["--unit=sbd.service", "--unit=corosync-qdevice.service"],
        probes=service.probes,
        optional_probes=service.optional_probes,
        service_probes=service.service_probes,
        unasked=service.unasked,
        bounds={
            service.holder: {
                Effect.STOP: move,
                Effect.CRASH: daemon_loss,
                Effect.HANG: daemon_loss,
                Effect.SILENCE: node_loss,
                Effect.SERVICE: Bound(timers["monitor"] + move.outage_ms, monitor),
                # Without stickiness, or with a preferred node, the resources move back.
                Effect.RETURN: move if state["cib"]["may_fail_back"] else NO_OUTAGE,
                Effect.REJOIN: move if state["cib"]["may_fail_back"] or not is_fenced else NO_OUTAGE,
            }
        },
        vips=state["cib"]["addresses"],
        vip=service.address,
        other_vips=service.other_vips,
        watched=[*units, *service.offer["listeners"]] if service.offer["has_services"] else None,
        bystanders=bystanders,
        managed_units={
            local["unit"]: _find_address(state, local) for local in state["local"].values() if local["unit"]
        },
        cleanup_command="crm_resource --cleanup",
        data_risk="without fencing, two nodes then write to the same storage" if has_storage and not is_fenced else "",
        warning=warning.strip(),
        untested={probe["name"]: unchecked for probe in service.probes[1:] or service.probes} if databases else {},
        rebuilds={node: _describe_rebuilds(node_state) for node, node_state in query.states.items()},
    )


def _describe_rebuilds(state: State) -> dict[Effect, str]:
    """Return the faults after which a primary on this node must not rejoin by itself."""
    names = [name for name in list_replicated(state) if name in list_promoted(state, get_own_name(state))]
    effects = list(_UNCLEAN) if names else []
    # This agent leaves a lock file after a clean stop, too.
    if any(get_type(state["resources"][name]["agent"]) == "pgsql" for name in names):
        effects += [Effect.STOP, Effect.REBOOT]
    advice = (
        f"Once another node is promoted, {', '.join(names)} needs a rebuild on the former primary, which cannot take "
        "over until then. See docs/examples/postgresql.md."
    )
    return dict.fromkeys(effects, advice)


def _compute_node_loss_bound(state: State, start_ms: float) -> Bound:
    """Return the longest expected outage when the serving node stops answering: detection, fencing and start."""
    totem = select_totem(state["corosync"]["loaded"])
    token_ms = compute_token_timeout(totem, len(state["nodes"]))
    consensus_ms = compute_consensus_timeout(totem, len(state["nodes"]))
    causes = [format_timer("corosync's token", token_ms), format_timer("consensus", consensus_ms)]
    outage_ms = token_ms + consensus_ms + _ELECTION_MS + start_ms
    if state["fencing"]["enabled"]:
        delay_ms = state["cib"]["fence_delays_ms"].get(get_own_name(state), 0)
        if delay_ms:
            causes.append(format_timer("the fence delay", delay_ms))
        causes.append("then the node is fenced")
        outage_ms += delay_ms + max(FENCING_MS, state["cib"]["timers_ms"]["watchdog"])
    return Bound(outage_ms, ", ".join(causes))


def _compute_daemon_loss_bound(state: State, move: Bound, node_loss: Bound) -> Bound:
    """Return the longest expected outage when Pacemaker crashes or hangs on the serving node.

    Without its daemons, a node serves until it is fenced. But a watchdog may reset it before its peers notice.
    """
    outage_ms = _ELECTION_MS + FENCING_MS + move.outage_ms
    if not state["fencing"]["enabled"] or state["cib"]["has_watchdog"] or outage_ms >= node_loss.outage_ms:
        return node_loss
    cause = "the node is fenced, and the resources start on another one"
    return Bound(outage_ms, cause, delay_ms=node_loss.outage_ms - outage_ms)


def _find_address(state: State, member: LocalResource) -> str:
    """Return an address in the group of a resource, or else the only one of the cluster, or ''."""
    addresses = {local["address"]: local["containers"] for local in state["local"].values() if local["address"]}
    grouped = [address for address, containers in addresses.items() if set(containers) & set(member["containers"])]
    if grouped:
        return grouped[0]
    return next(iter(addresses)) if len(addresses) == 1 else ""
