# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Tells the nodes what a system brings to them, so that they can record what they had before."""

from __future__ import annotations

import dataclasses
from typing import Any

from ...module_utils.checkpoint.store import DIRECTORY as CHECKPOINTS
from ...module_utils.pipeline.system import AnySystem
from ...module_utils.pipeline.types import AnyCluster
from ...module_utils.uninstall.types import Footprint
from ..variables.resolve import to_builtin
from .results import HOST, Footprints, HostResult
from .step import StepAction
from .transaction import name_checkpoint


def build_footprint(system: AnySystem, checked: HostResult, config: Any = None) -> Footprint:
    """Return the footprint of a host."""
    variables = to_builtin(checked["variables"])
    variables = {name.removeprefix(f"{system.name}_"): value for name, value in variables.items()}
    params = to_builtin(checked["params"])
    footprint = system.describe_footprint(variables, params, config)
    openings = [opening["name"] for opening in variables["firewall_openings"] or ()]
    # It has copies of the secrets, and a later cluster must not go back to it.
    secrets = [*footprint.secrets, f"{CHECKPOINTS}/{name_checkpoint(system.name, params)}"]
    return dataclasses.replace(footprint, members=params["members"], openings=openings, secrets=secrets)


def list_footprints(action: StepAction, cluster: AnyCluster) -> Footprints:
    """Return host -> its footprint as plain data, with the VIPs and the packages of this plan."""
    system = action.system
    # These two have the VIPs of a user's template, too.
    vips = [
        probe["address"] for node in cluster.validated.values() for probe in node.validation.get("new_addresses", ())
    ]
    if system.list_offers:
        running = [state for state in cluster.states.values() if state["running"]]
        vips += [vip for state in running for offer in system.list_offers(state) for vip in offer["addresses"]]
    footprints = {}
    for host, checked in HOST.collect(action.task_vars, cluster.rendered).items():
        config = cluster.nodes[host].config
        validation = cluster.nodes[host].validation
        footprint = build_footprint(system, checked, config)
        requests = system.list_packages(cluster.nodes[host].params, config, validation) if system.list_packages else ()
        packages = {*footprint.packages, *(name for request in requests for name in request["packages"])}
        footprint = dataclasses.replace(
            footprint, addresses=sorted({*footprint.addresses, *vips}), packages=sorted(packages)
        )
        footprints[host] = to_builtin(dataclasses.asdict(footprint))
    return footprints


def is_recorded(footprints: Footprints, recorded: Footprints) -> bool:
    """Return whether an earlier plan of this run has had each entry."""
    return all(
        host in recorded and entry in recorded[host][key]
        for host, footprint in footprints.items()
        for key, entries in footprint.items()
        for entry in entries
    )
