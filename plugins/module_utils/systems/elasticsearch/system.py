# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system Elasticsearch."""

from __future__ import annotations

from ...pipeline.system import System
from ...pipeline.verbs import Verb
from . import backups, config, drill, health, packages, params, plan, rotation, rules, state, values, verbs
from .exposure import DANGERS, list_planned_exposures
from .types import Config, Params, State, Validation, Values
from .uninstall import describe_footprint

ELASTICSEARCH: System[Params, State, Values, Config, Validation] = System(
    name="elasticsearch",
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
    list_served=health.list_served,
    list_secrets=config.list_secrets,
    describe_drill=drill.describe_drill,
    logs="'journalctl -u elasticsearch'",
    list_client_ports=health.list_client_ports,
    list_packages=packages.list_packages,
    verbs={
        "drain": Verb(verbs.plan_drain),
        "undrain": Verb(verbs.plan_undrain),
        "move": Verb(verbs.plan_move),
        "restart": Verb(verbs.plan_restart),
        "rotate": Verb(rotation.plan_rotate, needs="validate"),
        "backup": Verb(backups.plan_backup, needs_all_members=False),
        "restore": Verb(backups.plan_restore),
        "restore_drill": Verb(backups.plan_restore_drill, needs_all_members=False),
    },
    # Each node has shards.
    count_served=lambda state: 1 + len(health.list_served(state)),
    list_drained=verbs.list_drained,
    facts=("distribution", "network"),
)
