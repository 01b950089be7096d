# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the command steadfast-health reads and judges on a node."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, cast

from ....catalogue.monitor import COMPARING_RULES, USUAL_PARTS, Monitor, Service
from ....host.inspection import Inspector
from ..rules.catalogue import RULES
from ..types import State
from .members import list_members
from .state import InfoArguments, read_state


def _read_state(node: Inspector, arguments: Mapping[str, Any]) -> State:
    """Without the option nodes, it asks the members that a local instance knows, with the login of that instance."""
    return read_state(node, cast(InfoArguments, {**arguments, "nodes": None, "parts": list(USUAL_PARTS)}))


def _list_services(state: State) -> list[Service]:
    members = list_members(state)
    instances = state["instances"].values()
    are_linked = all(instance["is_linked"] for instance in instances)
    is_ready = are_linked and not any(member.is_drained for member in members)
    return [Service("keys", any(member.is_serving for member in members), is_ready)] if members else []


MONITOR: Monitor[State] = Monitor(
    read_state=_read_state,
    list_members=list_members,
    list_services=_list_services,
    rules=RULES,
    verify_only=(*COMPARING_RULES, "topology-not-as-declared", "replica-smaller", "no-backup"),
    blocking_rules=("cluster-down", "failover-off", "masterauth-wrong"),
)
