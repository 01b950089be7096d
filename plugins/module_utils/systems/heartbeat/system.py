# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system heartbeat."""

from __future__ import annotations

from ...pipeline.planning import vips
from ...pipeline.system import System
from .adopt import variables
from .change import check, plan
from .change.migration.plan import FILES_NOT_LOADED
from .config import params, render, values
from .read import members, state
from .rules.catalogue import RULES
from .types import Config, Params, State, Validation, Values
from .verbs import drill, plans
from .verbs.uninstall import describe_footprint

HEARTBEAT: System[Params, State, Values, Config, Validation] = System(
    name="heartbeat",
    templates=render.TEMPLATES,
    parse_params=params.parse_params,
    build_state_arguments=state.build_state_arguments,
    compute_values=values.compute_values,
    render_config=render.render_config,
    check_configs=check.check_configs,
    plan_change=plan.plan_change,
    describe_footprint=describe_footprint,
    rules=RULES,
    gates=(*vips.GATES, FILES_NOT_LOADED),
    list_members=members.list_members,
    list_planned_members=members.list_planned_members,
    describe_cluster=members.describe_cluster,
    adopt=variables.adopt_cluster,
    list_variables=variables.list_variables,
    list_missing=members.list_missing,
    list_served=members.list_served,
    list_secrets=render.list_secrets,
    list_offers=lambda state: state["offers"],
    describe_drill=drill.describe_drill,
    verbs=plans.VERBS,
    list_drained=members.list_drained,
    logs="'journalctl -u heartbeat'",
    # A misspelt variable leaves a default in force, and that would show only in the next failover.
    misspelt="error",
)
