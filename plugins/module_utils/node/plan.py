# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Step plan: the task files that the nodes go through, in their order."""

from __future__ import annotations

import re
from collections.abc import Callable
from typing import TypedDict

from ..host.availability import PackageRequest, build_request
from ..pipeline.errors import shorten_reasons
from ..pipeline.plan import Plan, Step
from ..pipeline.types import CommonValidation
from . import health
from .prerequisites.clock import compare_clocks
from .prerequisites.table import UNRECORDED
from .risks import find_risks
from .types import Config, Network, NodeCluster, Params, PlannedChange

#: A change of these needs no health check afterwards.
_WITHOUT_HEALTH_CHECK = (*UNRECORDED, "hostname", "hosts", "ssh")


class Details(TypedDict):
    """What the task files and the pipelines of the systems read from the plan."""

    #: the prerequisites that change on any host
    pending: list[str]
    #: each host whose network changes -> its new networks
    new_networks: dict[str, list[Network]]
    #: whether one of ``node_packages`` is not installed yet
    lacks_user_packages: bool


def plan_change(cluster: NodeCluster) -> Plan:
    """Return what the run does on the hosts of this play."""
    configs = cluster.configs
    pending = sorted({name for config in configs.values() for name in config["changes"]})
    install_steps = [
        Step(host, f"install {', '.join(config['packages'])}", _explain_packages(config))
        for host, config in configs.items()
        if config["packages"]
    ]
    # A package can bring files that the other steps change, so the nodes are read again.
    install_tasks = ["install", "replan"] if install_steps else []
    tasks = []
    steps_before_replan = install_steps or _list_steps(cluster, lambda change: change["is_early"])
    if "network" in pending:
        steps_before_replan = [*_list_steps(cluster, lambda change: bool(change["guard"])), *steps_before_replan]
        # The package archive may be reached by the new network only.
        tasks = ["network", *install_tasks]
        install_steps = []
        install_tasks = []
    if any(config["early"] for config in configs.values()):
        tasks += ["early", "replan"]
    if any(config["apply"] for config in configs.values()):
        tasks.append("apply")
    if "network" in pending or "hostname" in pending:
        tasks.append("facts")
    if "last" in pending:
        tasks.append("last")
    states = {host: cluster.states[host] for host in configs}
    if set(pending) - set(_WITHOUT_HEALTH_CHECK) or (not pending and health.find_fatal_problems(states)):
        tasks.append("check_health")
    changes = {host: config["changes"]["network"] for host, config in configs.items() if "network" in config["changes"]}
    return Plan(
        install_steps=install_steps,
        install_tasks=install_tasks,
        package_steps=steps_before_replan,
        steps=_drop_repeated(cluster, _list_steps(cluster, lambda _change: True), bool(install_steps)),
        tasks=tasks,
        details=Details(
            pending=pending + (["repositories"] if _installs_repository(cluster) else []),
            new_networks={host: change["guard"]["coming"] for host, change in changes.items()},
            lacks_user_packages=any("packages" in config["install"] for config in configs.values()),
        ),
        warnings=[]
        if "check_health" in tasks
        else compare_clocks(states)
        if tasks
        else health.find_problems(states, cluster.params),
        findings=find_risks(cluster),
        ends_with_health=False,
    )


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


def _installs_repository(cluster: NodeCluster) -> bool:
    """Return whether a package such as epel-release is installed. It may bring the packages of the systems."""
    names = [name for config in cluster.configs.values() for name in config["packages"]]
    return any(re.search(r"\b(release|repos?|repository|keyring)\b", name) for name in names)


def _list_steps(cluster: NodeCluster, is_included: Callable[[PlannedChange], bool]) -> list[Step]:
    return [
        Step(host, change["action"], shorten_reasons(change["reasons"]), change["clients"])
        for host, config in cluster.configs.items()
        for change in sorted(
            config["changes"].values(), key=lambda change: (not change["guard"], not change["is_early"])
        )
        if is_included(change)
    ]


def list_packages(params: Params, config: Config, _validation: CommonValidation) -> list[PackageRequest]:
    """Return what the run installs on a node."""
    declared = [name for name in config["packages"] if name in params["packages"]]
    return [build_request((config["packages"], "node_package_names"), (declared, "node_packages"))]
