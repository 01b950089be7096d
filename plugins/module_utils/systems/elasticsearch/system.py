# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The system Elasticsearch."""

from __future__ import annotations

from ...pipeline.operations.verbs import Verb
from ...pipeline.system import System
from ...pipeline.types import Arguments, StateQuery
from .adopt import variables
from .change import check, gates, packages, plan
from .change.transaction import TRANSACTION
from .config import params, render, values
from .config.declared import list_unreplicated_patterns
from .read import cluster, members
from .rules.catalogue import RULES
from .types import Config, Params, State, Validation, Values
from .verbs import backups, drill, plans, rotation
from .verbs.uninstall import describe_footprint


def build_state_arguments(query: StateQuery[Params]) -> Arguments:
    """Return the arguments of the module elasticsearch_info.

    A node that leaves does not have to be healthy. A drill needs all nodes, also one that an operator has stopped.
    """
    if params := query.params:
        expect = "nothing" if query.host in params["leaving"] else "healthy_or_stopped"
        arguments = {**{key: params.get(key) for key in _OPTIONS}, "absent": query.absent, "expect": expect}
        arguments["repository_paths"] = params["repository_paths"]
        arguments["unreplicated_patterns"] = list_unreplicated_patterns(params["objects"])
        if query.request.verb in ("backup", "restore", "restore_drill"):
            arguments["repository"] = query.request.backup.partition("/")[0]
        if query.request.verb == "rotate":
            arguments["former_password"] = params["former_password"]
        return arguments
    options = {key: query.get_variable(query.host, f"elasticsearch_{key}") for key in _OPTIONS}
    return {**{key: value for key, value in options.items() if value is not None}, "absent": query.absent}


ELASTICSEARCH: System[Params, State, Values, Config, Validation] = System(
    name="elasticsearch",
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
    gates=gates.GATES,
    list_members=members.list_members,
    list_planned_members=cluster.list_planned_members,
    describe_cluster=cluster.describe_cluster,
    adopt=variables.adopt_cluster,
    list_served=members.list_served,
    list_secrets=render.list_secrets,
    describe_drill=drill.describe_drill,
    logs="'journalctl -u elasticsearch'",
    list_client_ports=cluster.list_client_ports,
    list_packages=packages.list_packages,
    verbs={
        "drain": Verb(plans.plan_drain),
        "undrain": Verb(plans.plan_undrain),
        "move": Verb(plans.plan_move),
        "restart": Verb(plans.plan_restart),
        "rotate": Verb(rotation.plan_rotate, needs="validate"),
        "backup": Verb(backups.plan_backup, needs_all_members=False),
        "restore": Verb(backups.plan_restore),
        "restore_drill": Verb(backups.plan_restore_drill, needs_all_members=False),
    },
    # Each node has shards.
    count_served=lambda state: 1 + len(members.list_served(state)),
    list_drained=plans.list_drained,
    facts=("distribution", "network"),
)
#: the variables that the module takes
_OPTIONS = ("user", "password", "service_name", "service_user", "work_dir")
