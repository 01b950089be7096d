# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Redis Cluster in the table of systems."""

from __future__ import annotations

from ...host.availability import PackageRequest, build_request
from ...pipeline.operations.verbs import Verb
from ...pipeline.system import System
from ...pipeline.types import Arguments, StateQuery
from .adopt.variables import adopt_cluster
from .change.check import check_configs
from .change.plan import plan_change
from .change.planned import list_planned_members
from .change.refusals import GATES
from .change.transaction import TRANSACTION
from .config import render
from .config.facts import Place
from .config.hosts import describe_cluster, find_stopped_members, list_drained, list_served
from .config.params import parse_params
from .config.values import compute_values
from .read.members import list_members
from .rules.catalogue import RULES
from .types import Layout, NodeConfig, Params, State, Validation, Values
from .verbs import backup, handover, plans
from .verbs.drill import describe_drill
from .verbs.uninstall import describe_footprint


def build_state_arguments(query: StateQuery[Params]) -> Arguments:
    """Return the arguments of redis_cluster_info. A drill has no params, and reads all instances of a node."""
    # Runs and drills do not move masters after a failover. So only verify fails for a machine with most of them.
    common = {"absent": list(query.absent), "check_majority": False}
    if query.params is None:
        layout = {name: query.get_variable(query.host, f"redis_cluster_{name}") for name in Layout.__annotations__}
        user = query.get_variable(query.host, "redis_cluster_service_user")
        options = {**layout, "service_users": [user] if user else None}
        return {**common, **{name: value for name, value in options.items() if value}}
    ports = [instance["port"] for instance in query.params["instances"]]
    return {
        **common,
        "ports": ports,
        "places": _list_places(query.params),
        "data_dir": query.params["data_dir"],
        "write_test": True,
        # The controller keeps the state of each host. All instances in each would fill its memory.
        "brief": True,
        "service_users": [query.params["service_user"]],
        **query.params["layout"],
    }


def _list_places(params: Params) -> dict[str, Place]:
    places = {}
    for instance in params["instances"]:
        machine = str(instance.get("machine") or params["machine"])
        places[str(instance["port"])] = Place(
            machine="" if machine == params["host"] else machine, may_be_master=instance.get("role") != "replica"
        )
    return places


def list_packages(params: Params, node: NodeConfig, validation: Validation) -> list[PackageRequest]:
    """Return what the run installs on a node."""
    packages = node["server"]["packages"]
    if validation["is_installed"]:
        return []
    if params["source"]:
        return [build_request((packages, "redis_cluster_build_packages"))]
    variables = f"redis_cluster_packages or redis_cluster_{'version' if params['version'] else 'flavour'}"
    repositories = params["distribution"]["repositories"].get(params["flavour"], [])
    return [build_request((packages, variables), repositories=repositories)]


REDIS_CLUSTER: System[Params, State, Values, NodeConfig, Validation] = System(
    name="redis_cluster",
    templates=[render.CONFIG, render.ACL, render.UNIT, render.WATCH_UNIT, render.TMPFILES],
    parse_params=parse_params,
    build_state_arguments=build_state_arguments,
    compute_values=compute_values,
    render_config=render.render_config,
    check_configs=check_configs,
    plan_change=plan_change,
    describe_footprint=describe_footprint,
    transaction=TRANSACTION,
    rules=RULES,
    gates=GATES,
    list_members=list_members,
    list_planned_members=list_planned_members,
    describe_cluster=describe_cluster,
    adopt=adopt_cluster,
    list_served=list_served,
    list_secrets=render.list_secrets,
    describe_drill=describe_drill,
    verbs={
        "drain": Verb(handover.plan_drain, "validate"),
        "undrain": Verb(handover.plan_undrain, "validate"),
        "move": Verb(handover.plan_move, "validate"),
        "restart": Verb(plans.plan_restart, "validate"),
        "rotate": Verb(plans.plan_rotate, "validate"),
        "backup": Verb(backup.plan_backup, "render"),
        "restore": Verb(backup.plan_restore, "render"),
    },
    count_served=lambda state: sum(bool(instance["slots"]) for instance in state["instances"].values()),
    list_stopped=find_stopped_members,
    list_drained=list_drained,
    logs="the journal of the instances (by default: journalctl -u 'steadfast-redis@*')",
    list_packages=list_packages,
    facts=["distribution", "network"],
)
