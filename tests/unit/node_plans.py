# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the role node on plain data, and refuses as its gates would."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import node_platforms
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.finding import Finding
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.refusal import require_acceptance
from module_utils.systems.node.gates import GATES

EVERY_GATE = [gate.name for gate in GATES]


def plan_hosts(hosts: list[str], params: Any, states: Any, accepted: Sequence[str] = ()) -> tuple[Plan, Any]:
    """Return the plan, and the changes of each host. ``accepted`` is ``-e ha_accept``. Raises ValidationError."""
    plan, configs = node_platforms.plan_hosts(hosts, params, states)
    findings = [Finding(**data) for config in configs.values() for data in config["findings"]]
    require_acceptance(findings, Acceptance(accepted, is_extra=True))
    return plan, configs
