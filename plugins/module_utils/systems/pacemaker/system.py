# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps of the system pacemaker."""

from __future__ import annotations

from ...pipeline.system import System
from ...pipeline.types import Arguments, StateQuery
from .checks import check_configs
from .config import BOOT_DELAY, COROSYNC_CONF, ENVIRONMENT, LINK_AGENT, LINK_FENCE_AGENT, list_secrets, render_config
from .drill import describe_drill
from .exposure import DANGERS, list_planned_exposures
from .health import check_health, list_drained, list_missing, list_served_addresses
from .packages import list_packages
from .params import parse_params
from .plan import plan_change
from .predictions import PREDICTED_VERBS
from .types import Params
from .uninstall import describe_footprint
from .values import compute_values
from .verb_plans import VERBS


def build_state_arguments(query: StateQuery[Params]) -> Arguments:
    """Return the arguments for pacemaker_info in a run. verify.yml tolerates less."""
    if query.params is None:
        # A failure that the cluster has repaired is what a drill expects. It cleans that up after the heal.
        return {"absent": query.absent, "tolerates": ["failures"] if query.is_fault_measured else []}
    # the playbook opens the firewall of qnetd after the role, and checks the device then
    checked_later = query.get_variable(query.host, "__pacemaker_checked_later") or []
    request = query.request
    is_affected = request.verb in PREDICTED_VERBS and request.node in ("", query.host)
    return {
        **({"predicts": {"verb": request.verb, "resource": request.resource}} if is_affected else {}),
        "layout": query.params["layout"],
        "absent": query.absent,
        "wants_fencing": not query.params["configuration"]["without_fencing"],
        # what a run cannot or must not repair is a note
        "tolerates": ["failures", "maintenance", "probes", "takeover", *checked_later],
    }


PACEMAKER = System(
    name="pacemaker",
    templates=(COROSYNC_CONF, ENVIRONMENT, LINK_AGENT, LINK_FENCE_AGENT, BOOT_DELAY),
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
    list_missing=list_missing,
    list_served=list_served_addresses,
    list_secrets=list_secrets,
    list_offers=lambda state: state["offers"],
    describe_drill=describe_drill,
    verbs=VERBS,
    list_drained=list_drained,
    logs="'journalctl -u corosync -u pacemaker'",
    list_packages=list_packages,
    facts=("distribution", "network", "platform"),
)
