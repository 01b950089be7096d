# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the command steadfast-health reads and judges on a node."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any

from ....catalogue.monitor import COMPARING_RULES, USUAL_PARTS, Monitor, list_vip_services
from ....catalogue.rules.vips import NO_STANDBY
from ....host.inspection import Inspector
from ..rules.catalogue import RULES
from ..types import State
from .members import list_members
from .state import Daemon, read_state


def _read_state(node: Inspector, arguments: Mapping[str, Any]) -> State:
    daemon = Daemon(f"{arguments['service_name']}.service", arguments["config_dir"], reuses_dumps=True)
    return read_state(node, daemon, USUAL_PARTS)


MONITOR: Monitor[State] = Monitor(
    read_state=_read_state,
    list_members=list_members,
    list_services=lambda state: list_vip_services(list_members(state)[0], NO_STANDBY.name),
    rules=RULES,
    verify_only=(
        *COMPARING_RULES,
        "vip-hides-members",
        "vip-not-on-one-host",
        "no-standby",
        "not-one-master",
        "running-instances-disagree",
        "instances-disagree",
        "unicast-peer-missing",
        "no-common-network",
        "equal-priorities",
        "instance-names-differ",
        "settings-differ",
        "check-cannot-move-vip",
        "check-fails-everywhere",
        "real-server-misrouted",
    ),
    blocking_rules=("member-not-ready", "check-fails-on-member", "service-config-invalid"),
)
