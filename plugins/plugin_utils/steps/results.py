# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Collects what the hosts of a play have registered, for the steps that see the whole cluster."""

from __future__ import annotations

from collections.abc import Collection, Iterable, Mapping
from typing import Optional

from ...module_utils.pipeline.errors import group_by_message, raise_errors
from ...module_utils.pipeline.inventory.members import check_all_present
from ...module_utils.pipeline.types import AnyCluster, Cluster, Variables
from ...module_utils.pipeline.variables.addresses import strip_prefixes
from ..runtime.ansible_internals import get_raw_variables
from ..runtime.no_log import Result
from ..variables.resolve import to_builtin
from .step import StepAction

#: What the inventory may say about the address of a host that is down.
_ADDRESS_VARIABLES = ("ansible_host", "node_cluster_address")


def list_role_hosts(action: StepAction) -> list[str]:
    """Return the hosts that have entered the role together. A condition may have left some of the batch out."""
    variable = f"__{action.system.name}_membership"
    task = action.task_vars[variable]["task"]
    hostvars = action.task_vars["hostvars"]
    batch = map(str, action.task_vars["ansible_play_batch"])
    return [host for host in batch if get_raw_variables(hostvars, host).get(variable, {}).get("task") == task]


def list_hosts(action: StepAction) -> list[str]:
    """Return the hosts that run this task together, and then the other members that were read for them."""
    if not action.stage:
        return list_role_hosts(action)
    batch = set(action.task_vars["ansible_play_batch"])
    return [*(host for host in action.stage["hosts"] if host in batch), *action.read_others("state")]


def read_results(action: StepAction, variable: str, hosts: Optional[Iterable[str]] = None) -> dict[str, Result]:
    """Return host -> registered result, for the hosts on which that task has succeeded. The default is the batch."""
    hostvars = action.task_vars["hostvars"]
    hosts = list_hosts(action) if hosts is None else hosts
    # A result has no templates. Searching it for them takes long in a large cluster.
    results = {str(host): get_raw_variables(hostvars, host).get(variable) for host in hosts if host in hostvars}
    # What an earlier batch has registered for the other members is out of date.
    of_others = action.read_others(variable.removeprefix(f"__{action.system.name}_"))
    results.update({host: of_others.get(host) for host in action.others if host in results})
    return {
        host: to_builtin(result)
        for host, result in results.items()
        if result and not any(result.get(key) for key in ("failed", "skipped", "unreachable"))
    }


def raise_host_errors(results: Mapping[str, Result]) -> None:
    """Raise ValidationError if a result has ``errors``. Equal messages of several hosts are shown once."""
    raise_errors(group_by_message({host: result["errors"] for host, result in results.items()}))


def collect_cluster(action: StepAction, state_variable: str) -> AnyCluster:
    """Return the cluster with params and states.

    Raises ValidationError if a host has invalid variables, or if a member is missing without being declared absent.
    """
    name = action.system.name
    if not action.system.needs_all_members:
        return _collect_batch(action, state_variable)
    results = read_results(action, f"__{name}_params")
    raise_host_errors(results)
    states = read_results(action, state_variable)
    params = {host: result["params"] for host, result in results.items() if host in states}
    members = results[action.host]["params"]["members"]
    if action.others:
        unread = [host for host in action.others if host not in params]
        # In the order of a run with all members, which may decide who coordinates.
        params = {host: params[host] for host in dict.fromkeys([*members, *params]) if host in params}
        for host_params in params.values():
            host_params["absent_members"] += unread
    # If the members are in several inventory groups, each group may name its own absent ones.
    absent = [member for host_params in params.values() for member in host_params["absent_members"]]
    if not action.request.verb or action.system.verbs[action.request.verb].needs_all_members:
        raise_errors(check_all_present(name, members, absent, list(params)))
    return Cluster(members, params, {host: states[host] for host in params}, request=action.request)


def _collect_batch(action: StepAction, state_variable: str) -> AnyCluster:
    """Return the hosts of this batch, and those of their members that earlier plays or batches have read."""
    variable = f"__{action.system.name}_params"
    batch = read_results(action, variable)
    raise_host_errors(batch)
    others = {member for result in batch.values() for member in result["params"]["members"]} - set(batch)
    results = {**read_results(action, variable, sorted(others)), **batch}
    states = read_results(action, state_variable, results)
    params = {host: result["params"] for host, result in results.items() if host in states and not result["errors"]}
    return Cluster([host for host in batch if host in params], params, {host: states[host] for host in params})


def read_inventory(action: StepAction, excluded: Collection[str]) -> dict[str, Variables]:
    """Return ``Cluster.inventory``: the system's variables of all hosts except those ``excluded``."""
    hostvars = action.task_vars["hostvars"]
    prefix = f"{action.system.name}_"
    inventory: dict[str, Variables] = {}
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
