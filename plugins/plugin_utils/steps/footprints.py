# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells the nodes what a system brings to them, so that they can record what they had before."""

from __future__ import annotations

import dataclasses
from typing import Any

from ...module_utils.pipeline.system import AnySystem
from ...module_utils.pipeline.types import AnyCluster
from ...module_utils.uninstall.types import Footprint
from ..runtime.no_log import Result
from ..variables.resolve import to_builtin
from .results import read_results
from .step import StepAction


def build_footprint(system: AnySystem, checked: Result, config: Any = None) -> Footprint:
    """Return the footprint of a host. ``checked`` is the result of the step params."""
    variables = {name.removeprefix(f"{system.name}_"): value for name, value in checked["variables"].items()}
    footprint = (
        system.describe_footprint(variables, checked["params"], config) if system.describe_footprint else Footprint()
    )
    openings = [opening["name"] for opening in variables["firewall_openings"] or ()]
    return dataclasses.replace(footprint, members=checked["params"]["members"], openings=openings)


def add_recording(action: StepAction, cluster: AnyCluster, plan: Result) -> Result:
    """Return a plan whose task lists begin with the record. A plan that changes nothing stays as it is."""
    system = action.system
    lists = [key for key in ("install_tasks", "tasks") if set(plan[key]) - {"health", "report_change"}]
    if not lists or not system.describe_footprint:
        return plan
    # These two have the VIPs of a user's template, too.
    vips = [probe["address"] for entry in cluster.validations.values() for probe in entry.get("new_addresses", ())]
    if system.list_offers:
        running = [state for state in cluster.states.values() if state["running"]]
        vips += [vip for state in running for offer in system.list_offers(state) for vip in offer["addresses"]]
    footprints = {}
    for host, checked in read_results(action, f"__{system.name}_params", cluster.configs).items():
        config = cluster.configs[host]
        validation = cluster.validations[host]
        footprint = build_footprint(system, checked, config)
        requests = system.list_packages(checked["params"], config, validation) if system.list_packages else ()
        packages = {*footprint.packages, *(name for request in requests for name in request["packages"])}
        footprint = dataclasses.replace(
            footprint, addresses=sorted({*footprint.addresses, *vips}), packages=sorted(packages)
        )
        footprints[host] = to_builtin(dataclasses.asdict(footprint))
    if action.task_vars.get("__cluster_is_replanning"):
        is_recorded = to_builtin(action.get_result("plan").get("footprints")) == footprints
        lists = [] if is_recorded else lists
    return {**plan, **{key: ["record_before", *plan[key]] for key in lists}, "footprints": footprints}
