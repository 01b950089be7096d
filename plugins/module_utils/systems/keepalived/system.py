# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system keepalived."""

from __future__ import annotations

from typing import TypedDict

from ...pipeline.system import System
from ...pipeline.types import StateQuery
from .adopt import variables
from .change import check, plan
from .change.transaction import TRANSACTION
from .config import params, render, values
from .config.options import DEFAULT_CONFIG_DIR
from .read import cluster, members
from .rules.catalogue import RULES
from .types import Config, Params, State, Validation, Values
from .verbs import drill, plans
from .verbs.uninstall import describe_footprint


class StateArguments(TypedDict):
    """Arguments of the module keepalived_info."""

    service_name: str
    config_dir: str


def build_state_arguments(query: StateQuery[Params]) -> StateArguments:
    """Return the arguments for the module keepalived_info."""
    return {
        "service_name": query.get_variable(query.host, "keepalived_service_name") or "keepalived",
        "config_dir": query.get_variable(query.host, "keepalived_config_dir") or DEFAULT_CONFIG_DIR,
    }


KEEPALIVED: System[Params, State, Values, Config, Validation] = System(
    name="keepalived",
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
    gates=plan.GATES,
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
    logs="'journalctl -u keepalived'",
    list_packages=plan.list_packages,
    facts=("distribution",),
)
