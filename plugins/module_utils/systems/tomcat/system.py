# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system tomcat, for the table of systems."""

from __future__ import annotations

from ...pipeline.operations.verbs import Verb
from ...pipeline.system import System
from ...pipeline.types import Arguments, StateQuery
from .adopt.variables import adopt_cluster
from .change import gates
from .change.check import check_configs
from .change.plan import list_packages, plan_change
from .change.transaction import TRANSACTION
from .config.params import parse_params
from .config.render import TEMPLATES, list_secrets, render_config
from .config.states import list_client_ports, list_drained, list_served, list_stopped_by_hand
from .config.values import compute_values
from .read.cluster import describe_cluster, list_planned_members
from .read.members import list_members
from .rules.catalogue import RULES
from .types import Config, Params, State, Validation, Values
from .verbs import drain, plans
from .verbs.drill import describe_drill
from .verbs.uninstall import describe_footprint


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
    plan_change=plan_change,
    describe_footprint=describe_footprint,
    transaction=TRANSACTION,
    rules=RULES,
    gates=(*gates.GATES, *drain.GATES, *plans.GATES),
    list_members=list_members,
    list_planned_members=list_planned_members,
    describe_cluster=describe_cluster,
    adopt=adopt_cluster,
    list_served=list_served,
    list_secrets=list_secrets,
    describe_drill=describe_drill,
    verbs={
        "drain": Verb(drain.plan_drain, "validate"),
        "undrain": Verb(drain.plan_undrain, "validate"),
        "restart": Verb(plans.plan_restart, "validate"),
        "rotate": Verb(plans.plan_rotate, "validate"),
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
