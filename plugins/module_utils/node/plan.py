# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan: what changes on the nodes, in the order in which it is done."""

from __future__ import annotations

from collections.abc import Iterator
from dataclasses import replace
from typing import TypedDict

from ..host.availability import PackageRequest, build_request
from ..pipeline.errors import shorten_reasons
from ..pipeline.plan import BasePhase, Plan, Step
from . import health
from .prerequisites.clock import compare_clocks
from .prerequisites.table import UNRECORDED
from .risks import find_risks
from .types import Config, NodeCluster, Params, State

#: A change of these needs no health check afterwards.
_WITHOUT_HEALTH_CHECK = (*UNRECORDED, "hostname", "hosts", "ssh", "needrestart", "needs")


class Phase(BasePhase):
    """The phases of the settings and the chores, in their order."""

    NETWORK = "node_network"
    PACKAGES = "node_packages", "install"
    #: The package archive may be reached by a new network only. Then the packages come after that change.
    LATE_PACKAGES = "node_packages"
    #: Other steps need the result, so the nodes are read again after it.
    EARLY = "node_early"
    TIMER = "node_timer"
    SETTINGS = "node_settings"
    #: These two come when the daemons have changed.
    LAST_TIMER = "node_last_timer"
    LAST = "node_last"


class Changes(TypedDict, total=False):
    """The arguments of a step."""

    #: keys of ``Config.changes``
    changes: list[str]
    #: only for packages
    packages: list[str]


def list_changing(cluster: NodeCluster) -> list[str]:
    """Return the prerequisites that change on any host."""
    return sorted({name for node in cluster.rendered.values() for name in node.config["changes"]})


def _needs_health_check(cluster: NodeCluster) -> bool:
    """Return whether the run ends with a check of the prerequisites."""
    if changing := list_changing(cluster):
        return not set(changing) <= set(_WITHOUT_HEALTH_CHECK)
    return bool(health.find_fatal_problems(_select_states(cluster)))


def plan_change(cluster: NodeCluster) -> Plan:
    """Return what the run does on these hosts."""
    changing = list_changing(cluster)
    configs = {host: node.config for host, node in cluster.rendered.items()}
    package_phase = Phase.LATE_PACKAGES if "network" in changing else Phase.PACKAGES
    steps = [
        step
        for node in cluster.rendered.values()
        for step in _plan_host(node.host, node.config, node.state, package_phase)
    ]
    for host, config in configs.items():
        if "last" in config["changes"]:
            steps += [
                *_plan_timer(Phase.LAST_TIMER, host, config, "last"),
                _describe_change(Phase.LAST, host, config, "last"),
            ]
    warnings = []
    checks_health = _needs_health_check(cluster)
    if not checks_health:
        states = _select_states(cluster)
        params = {host: node.params for host, node in cluster.nodes.items()}
        warnings = compare_clocks(states) if changing else health.find_problems(states, params)
    return Plan(steps=steps, warnings=warnings, findings=find_risks(cluster), ends_with_health=checks_health)


def list_first_steps(plan: Plan) -> list[Step]:
    """Return the steps after which the nodes are read again for the first time."""
    installs = any(step.phase.key == Phase.PACKAGES.key for step in plan.steps)
    phases = (Phase.NETWORK, Phase.PACKAGES, Phase.LATE_PACKAGES) if installs else (Phase.NETWORK, Phase.EARLY)
    return [step for step in plan.steps if step.phase in phases]


def _plan_host(host: str, config: Config, state: State, package_phase: Phase) -> Iterator[Step]:
    """Yield the steps of one host, but for the last one."""
    changes = config["changes"]
    if "network" in changes:
        yield _describe_change(Phase.NETWORK, host, config, "network")
    names = [name for name in changes if name not in ("network", "last")]
    if config["packages"]:
        needing = [name for name in names if changes[name]["packages"]]
        reasons = ["in node_packages" if name == "packages" else "needed by the steps below" for name in needing]
        arguments = Changes(packages=config["packages"], changes=[name for name in needing if name != "firewall"])
        action = f"install {', '.join(config['packages'])}"
        yield Step(package_phase, host, action, ", or ".join(dict.fromkeys(reasons)), arguments=arguments)
        # The step above names them. The plan after it records them.
        names = [name for name in names if name != "packages" or name not in needing]
    yield from _plan_timer(Phase.TIMER, host, config, "first")
    for name in sorted(names, key=lambda name: not changes[name]["is_early"]):
        step = _describe_change(Phase.EARLY if changes[name]["is_early"] else Phase.SETTINGS, host, config, name)
        if name == "packages" and state["record"].get(name, {}).get("is_open"):
            step = replace(step, action="record the installed packages", reason="verify checks them from now on")
        yield step


def _plan_timer(phase: Phase, host: str, config: Config, name: str) -> Iterator[Step]:
    if timer := config["timers"].get(name):
        yield Step(phase, host, timer["action"], timer["reasons"][0], arguments={"change": timer})


def _describe_change(phase: Phase, host: str, config: Config, name: str) -> Step:
    change = config["changes"][name]
    reason = shorten_reasons(change["reasons"])
    return Step(phase, host, change["action"], reason, change["clients"], arguments=Changes(changes=[name]))


def _select_states(cluster: NodeCluster) -> health.States:
    return {host: health.restrict(node.state, node.params["scope"]) for host, node in cluster.rendered.items()}


def list_packages(params: Params, config: Config) -> list[PackageRequest]:
    """Return what the run installs on a node."""
    declared = [name for name in config["packages"] if name in params["packages"]]
    return [build_request((config["packages"], "node_package_names"), (declared, "node_packages"))]
