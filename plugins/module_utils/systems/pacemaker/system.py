# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the system pacemaker."""

from __future__ import annotations

from ...pipeline.system import System
from ...pipeline.types import Arguments, StateQuery
from .adopt.variables import adopt_cluster, list_variables
from .change.check import check_configs
from .change.gates import GATES, is_replica_needed
from .change.plan import plan_change
from .change.transaction import TRANSACTION
from .config.layout import DEFAULT_LAYOUT, complete_layout
from .config.nodes import build_expectation
from .config.packages import list_packages
from .config.params import parse_params
from .config.render import (
    BOOT_DELAY,
    CIB_XML,
    COROSYNC_CONF,
    ENVIRONMENT,
    GUARD_DROP_IN,
    list_secrets,
    render_config,
)
from .config.sbd.settings import SBD_DROP_IN, SBD_FILE
from .config.values import compute_values
from .read.cluster import describe_cluster, list_disabled_units, list_drained, list_missing, list_planned_members
from .read.members import list_members, list_served_addresses
from .rules.catalogue import RULES
from .types import Config, Params, State, Validation, Values
from .verbs.drill import describe_drill
from .verbs.plans import VERBS
from .verbs.predictions import PREDICTED_VERBS
from .verbs.uninstall import describe_footprint


def build_state_arguments(query: StateQuery[Params]) -> Arguments:
    """Return the arguments for pacemaker_info in a run. verify.yml tolerates less."""
    if query.params is None:
        # A failure that the cluster has repaired is what a drill expects. It cleans that up after the heal.
        layout = complete_layout({name: query.get_variable(query.host, f"pacemaker_{name}") for name in DEFAULT_LAYOUT})
        return {"layout": layout, "absent": query.absent, "tolerates": ["failures"] if query.is_fault_measured else []}
    # the playbook opens the firewall of qnetd after the role, and checks the device then
    checked_later = query.get_variable(query.host, "__pacemaker_checked_later") or []
    request = query.request
    wait_s = query.params["settle_timeout"] if is_replica_needed(request.acceptance) else 0
    predicts = {"verb": request.verb, "resource": request.resource, "wait_s": wait_s}
    is_affected = request.verb in PREDICTED_VERBS and request.node in ("", query.host)
    if request.verb == "move" and not is_affected and request.node in query.params["members"]:
        # Only a primary knows what its replicas have received.
        predicts["target"] = query.get_variable(request.node, "pacemaker_node_name") or request.node
        is_affected = True
    return {
        **({"predicts": predicts} if is_affected else {}),
        "layout": query.params["layout"],
        "absent": query.absent,
        "wants_fencing": not query.params["configuration"]["without_fencing"],
        # what a run cannot or must not repair is a warning
        "tolerates": ["failures", "maintenance", "probes", "takeover", *checked_later],
    }


def build_health_arguments(query: StateQuery[Params]) -> Arguments:
    """Return what verify expects of a node. See check_cluster.yml."""
    arguments = {**build_expectation(), **build_state_arguments(query)}
    if params := query.params:
        arguments.update(
            tolerates=params["tolerates"], expected_resources=params["expected_resources"], declared=params["declared"]
        )
    return arguments


PACEMAKER: System[Params, State, Values, Config, Validation] = System(
    name="pacemaker",
    templates=(COROSYNC_CONF, CIB_XML, ENVIRONMENT, BOOT_DELAY, GUARD_DROP_IN, SBD_FILE, SBD_DROP_IN),
    parse_params=parse_params,
    build_state_arguments=build_state_arguments,
    build_health_arguments=build_health_arguments,
    compute_values=compute_values,
    render_config=render_config,
    check_configs=check_configs,
    plan_change=plan_change,
    describe_footprint=describe_footprint,
    rules=RULES,
    gates=GATES,
    list_members=list_members,
    list_planned_members=list_planned_members,
    describe_cluster=describe_cluster,
    adopt=adopt_cluster,
    list_variables=list_variables,
    list_missing=list_missing,
    list_served=list_served_addresses,
    list_secrets=list_secrets,
    list_offers=lambda state: state["offers"],
    describe_drill=describe_drill,
    verbs=VERBS,
    list_drained=list_drained,
    list_disabled_units=list_disabled_units,
    logs="'journalctl -u corosync -u pacemaker'",
    list_packages=list_packages,
    transaction=TRANSACTION,
    facts=("distribution", "network", "platform"),
)
