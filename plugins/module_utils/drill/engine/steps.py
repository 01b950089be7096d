# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Makes a step concrete: which node, which unit, what it may cost, and when it heals by itself."""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field, replace
from typing import Optional, Union

from ..analysis.measures import BLIND_MS, COARSE_MS, EVERY_PROBE, Budgets
from ..fault.types import FaultOptions
from ..probe.spec import ProbeOptions
from ..profile import NO_OUTAGE, Bound, Effect, Profile
from .pace import get_interval_ms
from .series import RETURNS, format_title
from .types import DrillError, NodeFacts, Settings, Step

#: faults that take the system's unit unless they name another one
_UNIT_FAULTS = ("service_stop", "service_start", "service_restart", "process_kill", "freeze", "clock_prepare")
_EFFECTS = {
    "service_stop": Effect.STOP,
    "service_restart": Effect.STOP,
    "reboot": Effect.REBOOT,
    "process_kill": Effect.CRASH,
    "freeze": Effect.HANG,
    **dict.fromkeys(("power_off", "isolate", "cut", "nic_down", "unplug"), Effect.SILENCE),
    "disk_full": Effect.FULL_DISK,
}
#: for a system that has no separate bounds for these effects
_SIMILAR_EFFECTS = {Effect.REBOOT: Effect.STOP, Effect.FULL_DISK: Effect.SILENCE, Effect.HANG: Effect.SILENCE}
#: After these faults, a node has kept running without its peers.
_SPLITS = ("isolate", "cut", "freeze", "nic_down", "unplug")
#: These run on ``drill_power_host``.
_HOOK_FAULTS = ("power_off", "power_on", "unplug")
#: Seconds until the auto-heal timer heals, beside twice the expected outage; and what a later step needs to begin.
_SPARE_S = 40
_NEXT_STEP_S = 20
#: The same with budgets of the user, if this step heals and if a later one does.
_DEFAULT_S = 60
_UNTIL_RETURN_S = 600
#: A service may move back only when the node has been reachable for some time. Seconds that the probes wait for that.
_FAILBACK_S = 10


@dataclass(frozen=True)
class DrillCluster:
    """What is known when a drill begins."""

    facts: Mapping[str, NodeFacts]
    holders: Sequence[str]
    profile: Optional[Profile]
    #: why there is no profile
    profile_error: str = ""
    #: see ``Assessment``
    other_profiles: Mapping[str, Union[Profile, str]] = field(default_factory=dict)

    def select_vip(self, vip: str) -> DrillCluster:
        """Return the cluster as a client of one VIP sees it."""
        profile = self.other_profiles.get(vip)
        return replace(self, holders=[profile.holder], profile=profile) if isinstance(profile, Profile) else self


@dataclass(frozen=True)
class PlannedStep:
    """A step with everything filled in."""

    step: Step
    title: str
    target: str
    #: where the module drill_fault runs
    host: str
    options: FaultOptions
    #: whether its fault is healed directly after the measurement
    is_healed: bool
    budgets: Budgets
    #: Set if a budget follows from the timers of the cluster. It includes ``drill_budget_factor``.
    bound: Optional[Bound]
    #: the timers that explain an outage
    cause: str
    #: seconds to go on measuring while no attempt is lost
    watch_s: float
    #: seconds until the auto-heal timer heals
    max_seconds: float
    #: a unit that the fault kills and that the cluster does not watch, so that the drill has to start it again; or ''
    restarts_unit: str = ""
    #: see ``Profile``; it runs when all faults are healed
    cleanup_command: str = ""
    #: milliseconds that a failover may take by the timers, if the auto-heal timer heals the fault sooner; or 0
    missed_failover_ms: float = 0
    #: whether the target has the VIP when the drill begins
    hits_vip_holder: bool = False
    #: see ``Profile.rebuilds``; or ''
    rebuild: str = ""
    #: whether the series ends with this step, because nothing would rebuild its node
    is_last: bool = False
    #: whether the user's playbook rebuilds the node when it is back
    rejoins: bool = False
    effect: Optional[Effect] = None

    @property
    def fault(self) -> str:
        """The kind of fault, or ``heal``."""
        return self.step["fault"]

    @property
    def loses_vip_holder(self) -> bool:
        """Whether the node that has the VIP vanishes, so that a client of that VIP has to notice something."""
        return self.hits_vip_holder and self.fault in ("power_off", "isolate")


def plan_steps(
    settings: Settings, cluster: DrillCluster, steps: Sequence[Step], probes: Sequence[ProbeOptions], last_target: str
) -> list[PlannedStep]:
    """Return the steps of one drill. Raises DrillError if a target or a unit is not known."""
    planned: list[PlannedStep] = []
    pending = list(steps)
    while pending:
        step = pending.pop(0)
        previous = planned[-1] if planned else None
        target = _choose_target(settings, cluster, step, previous.target if previous else last_target)
        options = _fill_options(settings, cluster, step, target, previous)
        own_units = [get_unit(settings, cluster, target), *(cluster.profile.other_units if cluster.profile else ())]
        effect = _classify_effect(step, options, own_units, previous)
        bound = _find_bound(cluster.profile, target, effect)
        if bound and cluster.profile and step["fault"] in ("reboot", "service_restart"):
            bound = _add_return(bound, cluster.profile.bounds.get(target, {}).get(Effect.RETURN))
        bound = bound and replace(bound, outage_ms=bound.outage_ms * settings.budget_factor)
        is_unwatched = effect is Effect.SERVICE and not _is_service_monitored(cluster.profile)
        budgets, is_derived = _merge_budgets(settings, cluster, step, probes, bound)
        rebuild = _find_rebuild(cluster.profile, target, effect)
        is_last = bool(rebuild) and not settings.rejoin_playbook
        if rebuild and not is_last and not (pending and pending[0]["fault"] in RETURNS):
            pending.insert(0, {"title": "Return of the lost node", "fault": "heal", "target": "last"})
        is_healed = is_last if rebuild else not pending or step.get("heal", pending[0]["fault"] not in RETURNS)
        watch_s = _compute_watch_s(cluster.profile, effect, bound)
        seconds = (
            _SPARE_S + (0 if is_healed else _NEXT_STEP_S) + 2 * max(watch_s, bound.outage_ms / 1000 if bound else 0)
        )
        if not is_derived:
            seconds = max(seconds, _DEFAULT_S if is_healed else _UNTIL_RETURN_S)
        if effect is Effect.SERVICE:
            seconds = max(seconds, _SPARE_S + max(list_outage_budgets(budgets), default=0) / 1000)
        if cluster.profile and step["fault"] in ("service_stop", "service_start"):
            options.update(_build_start_options(cluster.profile, options.get("unit", "")))
        cleanup = _build_cleanup_command(cluster.profile, effect)
        max_seconds = step.get("max_seconds") or settings.max_downtime or round(seconds)
        is_lasting = step["fault"] not in (*RETURNS, "service_restart", "process_kill", "reboot")
        failover_ms = bound.delay_ms + bound.outage_ms if bound else 0
        missed_ms = failover_ms if is_lasting and 1000 * max_seconds < failover_ms else 0
        cause = f"the fault ends by itself after {max_seconds:g} s, which may be before a failover" if missed_ms else ""
        planned.append(
            PlannedStep(
                step=step,
                title=format_title(step),
                target=target,
                host=settings.power_host if step["fault"] in _HOOK_FAULTS else target,
                options=options,
                is_healed=is_healed,
                budgets=budgets,
                bound=bound if is_derived else None,
                cause=cause or (bound.cause if bound else ""),
                watch_s=watch_s if is_derived else 0,
                max_seconds=max_seconds,
                missed_failover_ms=missed_ms,
                hits_vip_holder=_has_vip(cluster.profile, target),
                restarts_unit=options.get("unit", "") if is_unwatched and step["fault"] == "process_kill" else "",
                cleanup_command=previous.cleanup_command if previous and step["fault"] in RETURNS else cleanup,
                rebuild=rebuild,
                is_last=is_last,
                rejoins=bool(previous and previous.rebuild),
                effect=effect,
            )
        )
        if is_last:
            break
    return planned


def list_outage_budgets(budgets: Budgets) -> list[float]:
    """Return the milliseconds that each probe of a planned step may lose, if it has such a limit."""
    return [float(entry["outage_ms"]) for entry in budgets.values() if isinstance(entry, dict) and "outage_ms" in entry]


def find_data_risk(planned: PlannedStep, cluster: DrillCluster) -> str:
    """Return how a step can destroy stored data, or ''."""
    if planned.fault == "disk_full":
        return "programs that cannot write may damage their files"
    if planned.fault == "reboot" and planned.options.get("method") == "forced":
        return "what is not yet on the disk is lost"
    if planned.fault == "clock":
        return "data that expires is deleted early"
    stops = ("service_stop", "service_restart", "process_kill", "power_off", "reboot")
    if cluster.profile and planned.target in cluster.profile.sole_copies and planned.fault in (*stops, "isolate"):
        return cluster.profile.sole_copies[planned.target]
    if cluster.profile and planned.fault in stops:
        return cluster.profile.restart_risk
    is_split = planned.fault in _SPLITS and planned.effect is not Effect.SERVICE
    return cluster.profile.data_risk if cluster.profile and is_split else ""


def describe_other_systems(settings: Settings, cluster: DrillCluster, steps: Sequence[PlannedStep]) -> list[str]:
    """Return a warning for each node that also runs other systems, if a step breaks more than one unit."""
    losses = [planned for planned in steps if planned.fault not in (*_UNIT_FAULTS, *RETURNS)]
    if not settings.system:
        return []
    targets = {planned.target for planned in losses}
    if any(planned.step["target"] not in settings.nodes for planned in losses):
        # The holder changes during a series.
        targets.update([cluster.profile.holder, *cluster.profile.standbys] if cluster.profile else settings.nodes)
    others = {
        node: sorted(set(facts.get("systems", ())) - set(settings.systems))
        for node, facts in cluster.facts.items()
        if node in targets
    }
    return [
        f"WARNING: {node} also runs {', '.join(names)}. Its loss interrupts their clients, too"
        f"{', and Pacemaker may fence it' if 'pacemaker' in names else ''}. "
        "To spare them: -e drill_fault=service_stop"
        for node, names in others.items()
        if names
    ]


def has_local_standby(planned: PlannedStep, cluster: DrillCluster) -> bool:
    """Return whether a step concerns only one of the members that share the only machine."""
    profile = cluster.profile
    is_of_unit = planned.fault in _UNIT_FAULTS and profile and planned.options.get("unit") in profile.units.values()
    return bool(profile and profile.is_one_machine and (is_of_unit or planned.fault == "heal"))


def get_unit(settings: Settings, cluster: DrillCluster, node: str) -> str:
    """Return the unit that a fault acts on, or ''."""
    return settings.service or (cluster.profile.units.get(node, "") if cluster.profile else "")


def _choose_target(settings: Settings, cluster: DrillCluster, step: Step, last_target: str) -> str:
    target = step["target"]
    if target == "balancer" and target not in settings.nodes:
        if cluster.profile is None:
            raise DrillError(f"'{format_title(step)}': the balancer is not known. {cluster.profile_error}.")
        return cluster.profile.balancer
    if target not in ("holder", "other"):
        return last_target if target == "last" else target
    if len(cluster.holders) != 1:
        holders = f"{len(cluster.holders)} nodes hold the service ({', '.join(cluster.holders) or 'none'})"
        cause = cluster.profile_error or "Set drill_vip or drill_holder_command"
        raise DrillError(f"'{format_title(step)}': {holders}, but it must be one. {cause}.")
    if target == "holder":
        return cluster.holders[0]
    candidates = cluster.profile.standbys if cluster.profile else settings.nodes
    others = [node for node in candidates if node not in (*cluster.holders, settings.client)]
    if not others:
        raise DrillError(
            f"'{format_title(step)}': no node could take over from {cluster.holders[0]}"
            f"{', except for the client' if settings.client in candidates else ''}. "
            "Add a node, end its drain or standby, or set drill_series."
        )
    return others[0]


def _fill_options(
    settings: Settings, cluster: DrillCluster, step: Step, target: str, previous: Optional[PlannedStep]
) -> FaultOptions:
    options = step.get("options", {}).copy()
    fault = step["fault"]
    commands = settings.get_commands(target)
    if fault in _UNIT_FAULTS and "pattern" not in options and "unit" not in options:
        stopped = previous.options.get("unit") if previous and fault in RETURNS else ""
        options["unit"] = stopped or get_unit(settings, cluster, target)
        if not options["unit"]:
            raise DrillError(f"'{format_title(step)}': the unit on {target} is not known. Set drill_service.")
    if fault == "power_off":
        options["off_command"] = list(commands.power_off)
    if fault.startswith("power_"):
        options["on_command"] = list(commands.power_on)
    if fault == "unplug":
        # Not in hook_environment: its values are masked in the errors of a hook.
        options["off_command"] = ["env", f"NODE={target}", *options["off_command"]]
        options["on_command"] = ["env", f"NODE={target}", *options["on_command"]]
    if fault in _HOOK_FAULTS:
        options["hook_environment"] = dict(settings.power_environment)
    if peers := step.get("from") or (["others"] if fault == "isolate" else []):
        # A VIP moves, and a bridge of Docker has the same address on every node.
        shared = {settings.vip, *(cluster.profile.vips if cluster.profile else ()), *cluster.facts[target]["addresses"]}
        nodes = settings.nodes if "others" in peers else peers
        addresses = [address for node in nodes for address in cluster.facts[node]["addresses"] if address not in shared]
        options["peers"] = [*options.get("peers", ()), *addresses]
    return options


def _classify_effect(
    step: Step, options: FaultOptions, own_units: Sequence[str], previous: Optional[PlannedStep]
) -> Optional[Effect]:
    if step["fault"] in RETURNS:
        return Effect.REJOIN if previous and previous.fault in _SPLITS else Effect.RETURN
    is_own_unit = is_unit_among(options.get("unit", ""), own_units)
    if step["fault"] in ("service_stop", "service_restart", "process_kill", "freeze") and not is_own_unit:
        return Effect.SERVICE
    return Effect.SILENCE if options.get("method") == "forced" else _EFFECTS.get(step["fault"])


def _build_cleanup_command(profile: Optional[Profile], effect: Optional[Effect]) -> str:
    command = profile.cleanup_command if profile else ""
    if command and effect is Effect.HANG:
        # A check that was frozen with its daemon times out. If the node was fenced instead, its daemon may not be back.
        return f"{command} || true"
    return command if effect in (Effect.SERVICE, Effect.FULL_DISK) else ""


def _build_start_options(profile: Profile, unit: str) -> FaultOptions:
    """Return the options that let a unit of the cluster start only on the node that has its address."""
    for name, address in profile.managed_units.items():
        if is_unit_among(unit, [name]):
            return {"managed": True, "vip": address} if address else {"managed": True}
    return {}


def _has_vip(profile: Optional[Profile], node: str) -> bool:
    return profile is not None and bool(profile.vips) and node == (profile.balancer or profile.holder)


def is_unit_among(unit: str, units: Sequence[str]) -> bool:
    """Return whether a unit is one of these, with or without ``.service``."""
    return unit.removesuffix(".service") in {other.removesuffix(".service") for other in units}


def _is_service_monitored(profile: Optional[Profile]) -> bool:
    """Return whether the cluster may monitor and move services.

    Unknown counts as yes: to start a service that the cluster has moved would make it run twice. A profile describes
    one address. If there are more, the service may belong to another one.
    """
    if profile is None or len(set(profile.vips)) > 1:
        return True
    return Effect.SERVICE in profile.bounds.get(profile.balancer or profile.holder, {})


def _find_bound(profile: Optional[Profile], target: str, effect: Optional[Effect]) -> Optional[Bound]:
    if profile is None or effect is None:
        return None
    if target not in profile.bounds:
        return NO_OUTAGE
    bounds = profile.bounds[target]
    return bounds.get(effect) or bounds.get(_SIMILAR_EFFECTS.get(effect, effect))


def _find_rebuild(profile: Optional[Profile], target: str, effect: Optional[Effect]) -> str:
    return profile.rebuilds.get(target, {}).get(effect, "") if profile and effect else ""


def _add_return(loss: Bound, return_bound: Optional[Bound]) -> Bound:
    """Return the bound of a step that measures both the loss of a node and its return."""
    return replace(loss, outage_ms=loss.outage_ms + return_bound.outage_ms) if return_bound else loss


def _compute_watch_s(profile: Optional[Profile], effect: Optional[Effect], bound: Optional[Bound]) -> float:
    """Return how long to keep measuring while no attempt is lost.

    The loss of a standby node has an effect only when the others notice it. That takes as long as for the holder.
    """
    holder_bound = _find_bound(profile, profile.holder, effect) if profile else None
    seconds = max(entry.delay_ms + entry.outage_ms for entry in (holder_bound, bound, NO_OUTAGE) if entry) / 1000
    return max(seconds, _FAILBACK_S) if effect is Effect.REJOIN else seconds


def _merge_budgets(
    settings: Settings, cluster: DrillCluster, step: Step, probes: Sequence[ProbeOptions], bound: Optional[Bound]
) -> tuple[Budgets, bool]:
    """Return the budget of each probe, and whether ``bound`` is in one of them."""
    configured = {**settings.budgets, **step.get("budgets", {})}
    limits = cluster.profile.limits if cluster.profile and not settings.probes else {}
    budgets: dict[str, Union[float, Mapping[str, float]]] = {}
    is_derived = False
    for probe in probes:
        budget = next(
            (configured[key] for key in (probe["name"], probe["kind"], EVERY_PROBE) if key in configured), None
        )
        if budget is None:
            is_derived |= bound is not None
            budget = _derive_budget(settings, probe, bound) if bound else {}
        budget = budget if isinstance(budget, Mapping) else {"outage_ms": budget}
        of_writes = {"lost_writes": 0} if probe.get("read_command") else {}
        budgets[probe["name"]] = {**of_writes, **limits.get(probe["name"], {}), **budget}
    return budgets, is_derived


def _derive_budget(settings: Settings, probe: ProbeOptions, bound: Bound) -> dict[str, float]:
    """A bound allows for the usual pace of a probe. One that asks seldom may see an outage one interval longer."""
    interval_ms = get_interval_ms(probe)
    outage_ms = bound.outage_ms + (interval_ms if interval_ms > COARSE_MS else 0)
    return {"outage_ms": outage_ms, "blind_ms": BLIND_MS * settings.budget_factor}
