# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system tomcat, for the table of systems."""

from __future__ import annotations

from ...pipeline.system import System
from ...pipeline.types import Arguments, StateQuery
from ...pipeline.verbs import Verb
from . import drain, verbs
from .config import TEMPLATES, list_secrets, render_config
from .drill import describe_drill
from .exposure import DANGERS, list_planned_exposures
from .health import check_health, list_client_ports, list_drained, list_served, list_stopped_by_hand
from .params import parse_params
from .plan import list_packages, plan_change
from .rules import check_configs
from .types import Config, Params, State, Validation, Values
from .uninstall import describe_footprint
from .values import compute_values


def build_state_arguments(query: StateQuery[Params]) -> Arguments:
    """Return the arguments for the module tomcat_info. A drill has no params, and reads the inventory."""
    params = query.params
    if params:
        layout = params["balancer"]["layout"] if params["balancer"] else None
        arguments = {"service_name": params["service_name"], "record_file": params["record_file"], "layout": layout}
    else:
        names = ("service_name", "record_file", "former_units")
        arguments = {name: query.get_variable(query.host, f"tomcat_{name}") for name in names}
    # A run touches no Tomcat that the inventory does not name.
    discovery = {"discovers": False, "former_units": params["former_units"]} if params else {}
    if not params or params["former_units"]:
        discovery["paths"] = query.get_variable(query.host, "mod_jk_context_paths") or []
    return {
        "absent": list(query.absent),
        **discovery,
        **{argument: value for argument, value in arguments.items() if value},
    }


TOMCAT = System[Params, State, Values, Config, Validation](
    name="tomcat",
    templates=TEMPLATES,
    parse_params=parse_params,
    build_state_arguments=build_state_arguments,
    compute_values=compute_values,
    render_config=render_config,
    check_configs=check_configs,
    list_exposures=list_planned_exposures,
    dangers=DANGERS,
    plan_change=plan_change,
    describe_footprint=describe_footprint,
    check_health=check_health,
    list_served=list_served,
    list_secrets=list_secrets,
    describe_drill=describe_drill,
    verbs={
        "drain": Verb(drain.plan_drain, "validate"),
        "undrain": Verb(drain.plan_undrain, "validate"),
        "restart": Verb(verbs.plan_restart, "validate"),
        "rotate": Verb(verbs.plan_rotate, "validate"),
    },
    count_served=lambda state: len(state["instances"]) + bool(state["balancer"]),
    list_stopped=list_stopped_by_hand,
    list_drained=list_drained,
    logs="'journalctl -u steadfast-tomcat@NAME', mod_jk.log and Apache's error log",
    list_client_ports=list_client_ports,
    list_packages=list_packages,
    facts=("distribution",),
    other_roles=("mod_jk",),
)
