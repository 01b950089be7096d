# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the command steadfast-health reads and judges on a node."""

from __future__ import annotations

import time
from collections.abc import Mapping
from typing import Any, cast

from ....catalogue.monitor import COMPARING_RULES, USUAL_PARTS, Monitor, Service
from ....host.inspection import Inspector
from ..config import service
from ..rules.catalogue import RULES
from ..rules.node import check_node
from ..types import ServiceOptions, State
from .kept_index import find_write_error
from .local import LocalNode, locate_node
from .members import list_members, list_served
from .secrets import add_generated_login
from .state import read_state


def _read_state(node: Inspector, arguments: Mapping[str, Any]) -> State:
    unit = service.Service.from_options(cast(ServiceOptions, arguments))
    local = LocalNode(node.run, arguments["user"], arguments["password"] or "", unit)
    local = add_generated_login(locate_node(local))
    node.hide(local.password)
    state = read_state(local, check_node, 0, USUAL_PARTS)
    state["unreplicated_patterns"] = arguments["unreplicated_patterns"]
    if state["master"]:
        state["write_error"] = find_write_error(local.client, state, state["version"], int(time.time()))
    return state


def _list_services(state: State) -> list[Service]:
    """Only one node may be the elected master."""
    return [
        Service("indices", member.is_serving, member.is_serving and not member.is_drained, bool(list_served(state)))
        for member in list_members(state)
    ]


MONITOR: Monitor[State] = Monitor(
    read_state=_read_state,
    list_members=list_members,
    list_services=_list_services,
    rules=RULES,
    verify_only=(
        *COMPARING_RULES,
        "clients-not-served",
        "two-clusters",
        "members-collide",
        "seed-hosts-incomplete",
        "master-count",
        "nodes-share-machine",
        "zone-missing",
        "repository-path-missing",
        "recovery-needs-all",
        "no-room-for-lost-node",
        "keystore-expires",
        "heap-can-swap",
        "deprecated",
        "no-backup",
    ),
    blocking_rules=(),
)
