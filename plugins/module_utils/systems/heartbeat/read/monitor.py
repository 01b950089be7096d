# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the command steadfast-health reads and judges on a node."""

from __future__ import annotations

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from ....catalogue.monitor import COMPARING_RULES, USUAL_PARTS, Monitor, Service, list_vip_services
from ....catalogue.rules.vips import NO_STANDBY
from ....daemon.control.client import send_request
from ....host.inspection import Inspector
from ..rules.catalogue import RULES
from ..rules.node import Expected
from ..types import State
from .members import list_members
from .state import Installation, read_state


def _read_state(node: Inspector, arguments: Mapping[str, Any]) -> State:
    installation = Installation(arguments["service_name"], arguments["config_dir"], arguments["linux_ha"])
    return read_state(node, send_request, Expected(), installation=installation, parts=USUAL_PARTS)


def _list_services(state: State) -> list[Service]:
    """The rule service-cannot-start also reports what a peer lacks, so it cannot say whether this node is ready."""
    member = list_members(state)[0]
    lacks_service = state.get("unusable_units") or state.get("missing_services")
    return list_vip_services(replace(member, can_serve=member.can_serve and not lacks_service), NO_STANDBY.name)


MONITOR: Monitor[State] = Monitor(
    read_state=_read_state,
    list_members=list_members,
    list_services=_list_services,
    rules=RULES,
    verify_only=(
        *COMPARING_RULES,
        "vip-hides-members",
        "vip-not-on-one-host",
        "no-standby",
        "no-link-to-peer",
        "service-port-taken",
        "network-answers-arp",
    ),
    blocking_rules=("health-check-fails", "service-config-invalid"),
)
