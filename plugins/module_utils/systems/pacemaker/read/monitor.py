# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the command steadfast-health reads and judges on a node."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ....catalogue.monitor import COMPARING_RULES, USUAL_PARTS, Monitor, Service, list_vip_services
from ....host.inspection import Inspector
from ....pipeline.types import select_keys
from ..config.nodes import is_banned
from ..rules.catalogue import RULES
from ..rules.local import may_run_later
from ..types import Expectation, State
from .inspection import build_cli, hide_secrets
from .members import list_members
from .state import Query, read_state


def _read_state(node: Inspector, arguments: Mapping[str, Any]) -> State:
    """The part slow simulates the loss of this node. It runs no fence agent, and asks no provider."""
    query = Query(arguments["layout"], select_keys(Expectation, arguments), (*USUAL_PARTS, "slow"))
    state = read_state(node, build_cli(node), query)
    hide_secrets(node, state)
    return state


def _list_services(state: State) -> list[Service]:
    """Rules judge an address that is switched off, or that a clone puts on several nodes."""
    member = list_members(state)[0]
    addresses = [
        local["address"]
        for name, local in state["local"].items()
        if (resource := state["resources"].get(name)) and (resource["cloned"] or resource["target_role"] == "Stopped")
    ]
    vips = [vip for vip in member.vips if vip.partition("/")[0] not in addresses]
    services = list_vip_services(replace(member, vips=vips), "no-takeover")
    if not (state["running"] and state["symmetric"]):
        return services
    return [placed for service in services for placed in _apply_bans(state, service)]


def _apply_bans(state: State, service: Service) -> list[Service]:
    """The ban of a move makes this node not ready. With any other ban, it has no part in the service."""
    limited = state["slow"]["failover"]["limited"] if state["slow"] else []
    for name, local in state["local"].items():
        if local["address"] == service.name:
            if not (service.is_held or may_run_later(state, local)):
                return []
            is_ready = service.is_ready and not is_banned(state, local)
            return [replace(service, is_ready=is_ready, standby_rule="" if name in limited else service.standby_rule)]
    return [service]


MONITOR: Monitor[State] = Monitor(
    read_state=_read_state,
    list_members=list_members,
    list_services=_list_services,
    rules=RULES,
    verify_only=(
        *COMPARING_RULES,
        "vip-hides-members",
        "cluster-split",
        "fence-device-unreachable",
        "service-port-taken",
    ),
    blocking_rules=(
        "no-quorum",
        "daemon-missing",
        "resource-cannot-start",
        "agent-cannot-run",
        "service-config-invalid",
    ),
)
