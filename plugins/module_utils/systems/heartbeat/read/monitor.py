# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the command steadfast-health reads and judges on a node."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ....catalogue.monitor import COMPARING_RULES, USUAL_PARTS, Monitor, list_vip_services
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


MONITOR: Monitor[State] = Monitor(
    read_state=_read_state,
    list_members=list_members,
    list_services=lambda state: list_vip_services(list_members(state)[0], NO_STANDBY.name),
    rules=RULES,
    verify_only=(
        *COMPARING_RULES,
        "vip-not-on-one-host",
        "no-standby",
        "no-link-to-peer",
        "service-port-taken",
        "network-answers-arp",
    ),
    blocking_rules=("health-check-fails", "service-cannot-start", "service-config-invalid"),
)
