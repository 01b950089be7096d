# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system keepalived."""

from __future__ import annotations

from ...pipeline.system import System
from . import config, drill, health, params, plan, rules, state, values, verbs
from .exposure import DANGERS, list_planned_exposures
from .types import Config, Params, State, Validation, Values
from .uninstall import describe_footprint

KEEPALIVED: System[Params, State, Values, Config, Validation] = System(
    name="keepalived",
    templates=config.TEMPLATES,
    parse_params=params.parse_params,
    build_state_arguments=state.build_state_arguments,
    compute_values=values.compute_values,
    render_config=config.render_config,
    check_configs=rules.check_configs,
    list_exposures=list_planned_exposures,
    dangers=DANGERS,
    plan_change=plan.plan_change,
    describe_footprint=describe_footprint,
    check_health=health.check_health,
    list_missing=health.list_missing,
    list_served=health.list_served,
    list_secrets=config.list_secrets,
    list_offers=lambda state: state["offers"],
    describe_drill=drill.describe_drill,
    verbs=verbs.VERBS,
    list_drained=health.list_drained,
    logs="'journalctl -u keepalived'",
    list_packages=plan.list_packages,
    facts=("distribution",),
)
