# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan: what changes on the nodes, in the order in which it is done."""

from __future__ import annotations

from collections.abc import Callable
from typing import TypedDict

from ..host.availability import PackageRequest, build_request
from ..pipeline.errors import shorten_reasons
from ..pipeline.plan import Plan, Step
from . import health
from .prerequisites.clock import compare_clocks
from .prerequisites.table import UNRECORDED
from .risks import find_risks
from .state_types import PlannedChange
from .types import Config, NodeCluster, Params

#: A change of these needs no health check afterwards.
_WITHOUT_HEALTH_CHECK = (*UNRECORDED, "hostname", "hosts", "ssh", "needrestart", "needs")


class Details(TypedDict):
    """What the task files read as ``__cluster_plan.node``."""

    #: the prerequisites that change on any host
    pending: list[str]
    #: the hosts whose network changes
    new_networks: list[str]
    #: whether any host needs a package. That can bring files which other steps change, so the nodes are read again.
    installs: bool
    #: whether other steps need the result of an early one
    has_early_steps: bool
    #: whether the facts of Ansible are out of date afterwards
    changes_facts: bool
    checks_health: bool


def summarize_changes(cluster: NodeCluster) -> Details:
    """Return which kinds of work the nodes need."""
    configs = cluster.configs
    pending = sorted({name for config in configs.values() for name in config["changes"]})
    is_unhealthy = not pending and health.find_fatal_problems(_select_states(cluster))
    return Details(
        pending=pending,
        new_networks=[host for host, config in configs.items() if "network" in config["changes"]],
        installs=any(config["packages"] for config in configs.values()),
        has_early_steps=any(config["early"] for config in configs.values()),
        changes_facts="network" in pending or "hostname" in pending,
        checks_health=bool(set(pending) - set(_WITHOUT_HEALTH_CHECK) or is_unhealthy),
    )


def plan_change(cluster: NodeCluster) -> Plan:
    """Return what the run does on these hosts, but for ``list_last_steps``."""
    details = summarize_changes(cluster)
    install_steps = [
        Step(host, f"install {', '.join(config['packages'])}", _explain_packages(config))
        for host, config in cluster.configs.items()
        if config["packages"]
    ]
    steps = _list_steps(cluster, lambda change: change["prerequisite"] != "last")
    # The package archive may be reached by the new network only. Then the packages come after it.
    if details["new_networks"]:
        install_steps = []
    warnings = []
    if not details["checks_health"]:
        states = _select_states(cluster)
        warnings = compare_clocks(states) if details["pending"] else health.find_problems(states, cluster.params)
    return Plan(
        install_steps=install_steps,
        steps=_drop_repeated(cluster, steps, bool(install_steps)),
        warnings=warnings,
        findings=find_risks(cluster),
        ends_with_health=False,
    )


def list_first_steps(cluster: NodeCluster) -> list[Step]:
    """Return the steps beside the packages after which the nodes are read again."""
    installs = any(config["packages"] for config in cluster.configs.values())
    return _list_steps(cluster, lambda change: bool(change["guard"]) or (change["is_early"] and not installs))


def list_last_steps(cluster: NodeCluster) -> list[Step]:
    """Return the steps that wait until the daemons have changed."""
    return _list_steps(cluster, lambda change: change["prerequisite"] == "last")


def _select_states(cluster: NodeCluster) -> health.States:
    return {host: health.restrict(cluster.states[host], cluster.params[host]["scope"]) for host in cluster.configs}


def _drop_repeated(cluster: NodeCluster, steps: list[Step], has_install_steps: bool) -> list[Step]:
    """Leave out ``node_packages`` where an install step names them, or has just installed them."""
    repeated = []
    for host, config in cluster.configs.items():
        change = config["changes"].get("packages")
        has_begun = cluster.states[host]["record"].get("packages", {}).get("is_open")
        if change and (has_install_steps if change["packages"] else has_begun):
            repeated.append((host, change["action"]))
    return [step for step in steps if (step.node, step.action) not in repeated]


def _explain_packages(config: Config) -> str:
    reasons = ["in node_packages" if name == "packages" else "needed by the steps below" for name in config["install"]]
    return ", or ".join(dict.fromkeys(reasons))


def _list_steps(cluster: NodeCluster, is_included: Callable[[PlannedChange], bool]) -> list[Step]:
    return [
        Step(host, change["action"], shorten_reasons(change["reasons"]), change["clients"])
        for host, config in cluster.configs.items()
        for change in sorted(
            config["changes"].values(), key=lambda change: (not change["guard"], not change["is_early"])
        )
        if is_included(change)
    ]


def list_packages(params: Params, config: Config) -> list[PackageRequest]:
    """Return what the run installs on a node."""
    declared = [name for name in config["packages"] if name in params["packages"]]
    return [build_request((config["packages"], "node_package_names"), (declared, "node_packages"))]
