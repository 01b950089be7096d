# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The role node as a system of the pipeline."""

from __future__ import annotations

from ..pipeline.system import System
from ..pipeline.types import CommonValidation
from . import config, gates, params, plan, state, values
from .types import Config, Params, State, Values

NODE: System[Params, State, Values, Config, CommonValidation] = System(
    name="node",
    templates=(),
    parse_params=params.parse_params,
    build_state_arguments=state.build_state_arguments,
    compute_values=values.compute_values,
    render_config=config.render_config,
    check_configs=lambda _cluster: [],
    plan_change=plan.plan_change,
    # It is no cluster. It compares each node with its record: see health.py.
    rules=(),
    gates=gates.GATES,
    list_members=lambda _state: [],
    list_planned_members=lambda _params, _config, _validation: [],
    describe_cluster=lambda _states: "",
    list_served=lambda _state: [],
    list_secrets=lambda _host: [],
    logs="'journalctl'",
    list_packages=plan.list_packages,
    facts=("distribution", "network", "platform"),
    needs_all_members=False,
    # The variables of node_exporter begin with node_, too.
    misspelt="ignore",
)
