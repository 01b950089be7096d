# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of a system's run that plans the command steadfast-health."""

from __future__ import annotations

from typing import Any

from ...module_utils.catalogue import clients
from ...module_utils.health.installation import Installed, InstalledQuery
from ...module_utils.health.plan import (
    METRICS_VARIABLE,
    Installation,
    list_warnings,
    name_cluster,
    parse_metrics_directory,
    plan_installation,
)
from ...module_utils.health.settings import Settings
from ...module_utils.pipeline.errors import ValidationError, group_by_message, raise_errors
from ...module_utils.pipeline.plan import Plan, Step
from ...module_utils.pipeline.types import StateQuery, Variables
from ...module_utils.pipeline.variables.clients import parse_client_ports
from ..variables.resolve import to_builtin
from .results import HOST, MEMBER, HealthCommandResult, HostResult
from .step import StepAction
from .transaction import name_checkpoint


def build_query(action: StepAction, variables: Variables) -> InstalledQuery:
    """Return what the module node_info reads of the command. Raises ValidationError."""
    unit: Any = {"service_name": variables.get(f"{action.system.name}_service_name")}
    try:
        directory = action.read_variable(METRICS_VARIABLE)
    except Exception as error:  # A template can raise anything.
        raise ValidationError(f"{METRICS_VARIABLE}: {error}") from None
    return InstalledQuery(
        name=name_checkpoint(action.system.name, unit), metrics_directory=parse_metrics_directory(directory)
    )


def describe_host(action: StepAction, query: InstalledQuery, installed: Installed, params: Any) -> HealthCommandResult:
    """Return what only the variables of this host tell. Raises ValidationError."""
    raise_errors(installed["errors"])
    system = action.system
    # A member that is absent today may be back tomorrow, without a run. So the command expects all.
    state_query = StateQuery(params, lambda _host, name: action.read_variable(name), action.host, [])
    return HealthCommandResult(
        query=query,
        installed=installed,
        arguments=to_builtin((system.build_health_arguments or system.build_state_arguments)(state_query)),
        client_ports=action.read_variable(clients.VARIABLE),
    )


def plan_health_command(action: StepAction) -> Plan:
    """Return the steps for all hosts of the cluster. A verb has none. Raises ValidationError."""
    results: dict[str, HostResult] = HOST.collect(action.task_vars, action.hosts)
    hosts = {
        host: to_builtin(result["health_command"]) for host, result in results.items() if "health_command" in result
    }
    if not hosts:
        return Plan()
    cluster, members = _describe_cluster(action)
    accepted = sorted({str(name) for result in results.values() for name in result["accepted"]})
    steps: list[Step] = []
    warnings = {}
    for host, result in hosts.items():
        installed: Installed = result["installed"]
        directory = result["query"]["metrics_directory"]
        client_ports = parse_client_ports(result["client_ports"])
        settings = Settings(
            system=action.system.name,
            cluster=cluster,
            node=host,
            members=members,
            # What -e accepts counts for one run. It also hides what the inventory has.
            accepted=installed["accepted"] if action.request.acceptance.is_extra else accepted,
            client_ports=None if client_ports is None else list(client_ports),
            arguments=result["arguments"],
            metrics_directory=directory,
        )
        steps += plan_installation(host, Installation(name=result["query"]["name"], settings=settings), installed)
        warnings[host] = list_warnings(installed, directory)
    return Plan(steps=steps, warnings=group_by_message(warnings))


def _describe_cluster(action: StepAction) -> tuple[str, list[str]]:
    """Return its name and all its hosts. Balancers get the name of their Tomcats."""
    entries = [to_builtin(result["membership"]) for result in MEMBER.collect(action.task_vars, action.hosts).values()]
    groups = action.task_vars["groups"]
    names = [name_cluster(entry["group"], entry["members"], groups) for entry in entries if entry["members"]]
    members = {*action.hosts, *(host for entry in entries for host in entry["partners"])}
    return min(names, default=entries[0]["group"]), sorted(members)
