# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system heartbeat."""

from __future__ import annotations

from typing import Optional, TypedDict

from ...pipeline.planning import vips
from ...pipeline.system import System
from ...pipeline.types import StateQuery
from .adopt import variables
from .change import check, plan
from .change.migration.plan import FILES_NOT_LOADED
from .change.transaction import TRANSACTION
from .config import params, render, values
from .read import cluster, members
from .read.state import DEFAULT_INSTALLATION
from .rules.catalogue import RULES
from .types import Config, Params, State, Validation, Values
from .verbs import drill, plans
from .verbs.uninstall import describe_footprint


class StateArguments(TypedDict):
    """The arguments of the module heartbeat_info."""

    absent: list[str]
    service_name: str
    config_dir: str
    linux_ha: bool


def build_state_arguments(query: StateQuery[Params]) -> StateArguments:
    """Name the members that are down on purpose. The daemon knows them by their node names."""
    names: list[Optional[str]] = [query.get_variable(host, "heartbeat_node_name") for host in query.absent]
    return {
        "absent": [name.lower() for name in (*query.absent, *names) if name],
        "service_name": query.get_variable(query.host, "heartbeat_service_name") or DEFAULT_INSTALLATION.service_name,
        "config_dir": query.get_variable(query.host, "heartbeat_config_dir") or DEFAULT_INSTALLATION.config_dir,
        # For verify and drills. A migration asks it by itself, and the verbs cannot steer it.
        "linux_ha": not (query.request.verb or (query.params and query.params["migration"])),
    }


HEARTBEAT: System[Params, State, Values, Config, Validation] = System(
    name="heartbeat",
    templates=render.TEMPLATES,
    parse_params=params.parse_params,
    build_state_arguments=build_state_arguments,
    compute_values=values.compute_values,
    render_config=render.render_config,
    check_configs=check.check_configs,
    plan_change=plan.plan_change,
    describe_footprint=describe_footprint,
    transaction=TRANSACTION,
    rules=RULES,
    gates=(*vips.GATES, FILES_NOT_LOADED),
    list_members=members.list_members,
    list_planned_members=cluster.list_planned_members,
    describe_cluster=cluster.describe_cluster,
    adopt=variables.adopt_cluster,
    list_variables=variables.list_variables,
    list_missing=cluster.list_missing,
    list_served=cluster.list_served,
    list_secrets=render.list_secrets,
    list_offers=lambda state: state["offers"],
    describe_drill=drill.describe_drill,
    verbs=plans.VERBS,
    list_drained=cluster.list_drained,
    logs="'journalctl -u heartbeat'",
)
