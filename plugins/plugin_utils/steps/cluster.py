# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collects what the hosts have registered, for the steps that see the whole cluster."""

from __future__ import annotations

from collections.abc import Collection, Mapping
from dataclasses import replace
from typing import Optional

from ...module_utils.catalogue.acceptance import Acceptance, merge_acceptances
from ...module_utils.node.gates import GATES
from ...module_utils.pipeline.errors import group_by_message, raise_errors
from ...module_utils.pipeline.inventory.members import check_all_present
from ...module_utils.pipeline.types import AnyCluster, Cluster, CommonState, Variables, build_nodes
from ...module_utils.pipeline.variables.addresses import strip_prefixes
from ..variables.acceptance import check_accepted_names
from ..variables.resolve import to_builtin
from .results import HOST, OTHER_HOSTS, HostResult, TaskResult
from .step import StepAction

#: What the inventory may say about the address of a host that is down.
_ADDRESS_VARIABLES = ("ansible_host", "node_cluster_address")


def collect_others(action: StepAction) -> dict[str, HostResult]:
    """Return those of ``Stage.others`` that could be read. What an earlier batch has registered is out of date."""
    results = OTHER_HOSTS.get(action.own_vars).get("results", []) if action.others else []
    return {str(result["__cluster_other"]): result for result in results if not result.get("skipped")}


def collect_hosts(action: StepAction) -> dict[str, HostResult]:
    """Return the hosts of the stage, and then the other members that were read for them."""
    return {**HOST.collect(action.own_vars, action.hosts), **collect_others(action)}


def add_accepted(acceptance: Acceptance, results: Mapping[str, HostResult]) -> Acceptance:
    """Add what the other hosts accept. A task that runs once has only the variables of the first one."""
    others = [Acceptance(to_builtin(result.get("accepted", []))) for result in results.values()]
    return merge_acceptances([acceptance, *others])


def check_acceptance(action: StepAction) -> None:
    """Raise ValidationError if ``ha_accept`` has an unknown name, or the variables of a verb are wrong."""
    usual_names = [rule.name for rule in action.system.rules] + [gate.name for gate in (*action.system.gates, *GATES)]
    acceptance = add_accepted(action.request.acceptance, collect_hosts(action) if action.stage else {})
    raise_errors(check_accepted_names(acceptance.names, usual_names))


def raise_host_errors(results: Mapping[str, TaskResult]) -> None:
    """Raise ValidationError if a result has ``errors``. Equal messages of several hosts are shown once."""
    raise_errors(group_by_message({host: to_builtin(result["errors"]) for host, result in results.items()}))


def collect_cluster(action: StepAction, states: Optional[Mapping[str, CommonState]] = None) -> AnyCluster:
    """Return the cluster with params and states. By default, the states are those that were read with the params.

    Raises ValidationError if a host has invalid variables, or if a member is missing without being declared absent.
    """
    results = collect_hosts(action)
    raise_host_errors(results)
    if states is None:
        states = {host: result["state"] for host, result in results.items()}
    params = {host: to_builtin(result["params"]) for host, result in results.items() if host in states}
    members = to_builtin(results[action.host]["params"]["members"])
    if action.others:
        unread = [host for host in action.others if host not in params]
        # In the order of a run with all members, which may decide who coordinates.
        params = {host: params[host] for host in dict.fromkeys([*members, *params]) if host in params}
        for host_params in params.values():
            host_params["absent_members"] += unread
    # If the members are in several inventory groups, each group may name its own absent ones.
    absent = [member for host_params in params.values() for member in host_params["absent_members"]]
    if not action.request.verb or action.system.verbs[action.request.verb].needs_all_members:
        raise_errors(check_all_present(action.system.name, members, absent, list(params)))
    states = {host: to_builtin(states[host]) for host in params}
    variables = {host: results[host]["variables"] for host in params}
    request = replace(action.request, acceptance=add_accepted(action.request.acceptance, results))
    return Cluster(members, build_nodes(params, states), variables=variables, request=request)


def read_inventory(action: StepAction, excluded: Collection[str]) -> Mapping[str, Variables]:
    """Return ``Cluster.inventory``: the system's variables of all hosts except those ``excluded``."""
    hostvars = action.task_vars["hostvars"]
    prefix = f"{action.system.name}_"
    inventory = {}
    for host in hostvars:
        if host in excluded:
            continue
        host_variables = hostvars[host]
        variables = {"group_names": to_builtin(host_variables.get("group_names", []))}
        for name in [name for name in host_variables if name.startswith(prefix) or name in _ADDRESS_VARIABLES]:
            try:
                variables[name.removeprefix(prefix)] = strip_prefixes(name, to_builtin(host_variables[name]))
            except Exception:  # noqa: S112 - it may need facts or results that this host lacks
                continue
        inventory[str(host)] = variables
    return inventory
