# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Chooses the packages of a node, and finds those that are outdated."""

from __future__ import annotations

import fnmatch
from collections.abc import Sequence
from typing import Optional

from ....host.availability import PackageRequest, build_request
from ..types import Config, Params, Validation
from .cib.types import GroupAgents
from .distribution import Packages
from .sbd.types import PACKAGE, SbdConfig


def choose_packages(
    params: Params, template_agents: Sequence[str], *, has_qdevice: bool, sbd: Optional[SbdConfig] = None
) -> Packages:
    """Return the packages of the variables, or else those of the distribution."""
    distribution = params["distribution"]
    cluster = list(distribution["packages"])
    if params["manage_pcs"]:
        cluster += distribution["pcs_packages"]
    if has_qdevice:
        cluster += distribution["qdevice_packages"]
    requested = list(params["agent_packages"] or distribution["agent_packages"])
    if sbd:
        requested += [PACKAGE, "fence-agents-sbd"] if sbd["devices"] else [PACKAGE]
    agents = []
    for name in requested:
        aliases = distribution["agent_aliases"].items()
        matches = [names for pattern, names in aliases if fnmatch.fnmatch(name, pattern) and name not in names]
        agents += matches[0] if matches else [name]
    devices = params["configuration"]["fence_devices"]
    fence_agents = [(device["agent"] or "").rpartition(":")[2] for device in devices]
    fence_agents += [name.rpartition(":")[2] for name in template_agents]
    for package, patterns in distribution["agent_programs"].items():
        if any(fnmatch.filter(fence_agents, pattern) for pattern in patterns):
            agents.append(package)
    groups: list[GroupAgents] = [*params["configuration"]["groups"], *params["configuration"]["web_servers"]]
    if any("url" in check for group in groups for check in group.get("health_checks", ())):
        agents += distribution["curl_packages"]
    return Packages(
        cluster=params["packages"] or cluster,
        agents=list(dict.fromkeys(agents)),
        repositories=[params["repository"]] if params["repository"] else distribution["repositories"],
    )


def list_packages(_params: Params, config: Config, validation: Validation) -> list[PackageRequest]:
    """Return what the run installs on a node."""
    packages = config["packages"]
    request = build_request(
        (packages["cluster"], "pacemaker_packages"),
        (packages["agents"], "pacemaker_agent_packages"),
        repositories=packages["repositories"],
        repository_variable="pacemaker_repository",
    )
    return [request] if validation["missing_packages"] else []
