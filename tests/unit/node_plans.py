# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the role node on plain data, and refuses as its gates would."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

import node_platforms
from module_utils.catalogue.acceptance import Acceptance
from module_utils.catalogue.finding import Finding
from module_utils.node import layout
from module_utils.node.gates import GATES
from module_utils.pipeline.plan import Plan
from module_utils.pipeline.refusal import require_acceptance

EVERY_GATE = [gate.name for gate in GATES]


def plan_hosts(hosts: list[str], params: Any, states: Any, accepted: Sequence[str] = ()) -> tuple[Plan, Any]:
    """Return the plan, and the changes of each host. ``accepted`` is ``-e ha_accept``. Raises ValidationError."""
    plan, configs = node_platforms.plan_hosts(hosts, params, states)
    findings = [Finding(**data) for config in configs.values() for data in config["findings"]]
    require_acceptance(findings, Acceptance(accepted, is_extra=True))
    return plan, configs


def run_steps(state: dict[str, Any], others: dict[str, Any] | None = None, **variables: Any) -> tuple[Plan, Any]:
    accepted = variables.pop("accept", ())
    states = {"a": state, **(others or {})}
    params = {host: node_platforms.build_params(host, **{"manage_hosts": False, **variables}) for host in states}
    return plan_hosts(["a"], params, states, accepted)


def make_plan(state: dict[str, Any], others: dict[str, Any] | None = None, **variables: Any) -> Plan:
    return run_steps(state, others, **variables)[0]


def simulate_run(state: dict[str, Any], others: dict[str, Any] | None = None, **variables: Any) -> dict[str, Any]:
    """Bring files and record to where a run leaves them; return its changes."""
    changes = run_steps(state, others, **variables)[1]["a"]["changes"]
    apply_changes(state, changes)
    return changes


def apply_changes(state: dict[str, Any], changes: dict[str, Any]) -> None:
    """Write the files and the record of these changes."""
    for prerequisite, change in changes.items():
        state["files"] = {path: text for path, text in {**state["files"], **change["files"]}.items() if text}
        state["record"].pop(prerequisite, None)
        if change["wanted"]:
            state["record"][prerequisite] = {"before": change["before"], "wanted": change["wanted"]}
    if "firewall" in changes:
        state.update({key: [*state[key], layout.FIREWALL_UNIT] for key in ("active", "enabled")})
