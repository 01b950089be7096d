# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change of heartbeat saves, how it is judged, and how it is taken back."""

from __future__ import annotations

from dataclasses import replace
from typing import Optional

from ....checkpoint.types import Scope
from ....pipeline.phases import SharedPhase
from ....pipeline.plan import Plan, Step
from ....pipeline.transaction import vip_way_back
from ....pipeline.transaction.interface import Situation, Transaction, WayBack, hash_entries
from ..read.cluster import list_drained
from ..types import Config, HeartbeatCluster, HeartbeatNode, Params, State, Validation, Values
from .phases import ClearFailures, Phase

#: for the services of the next holder, and for the clients' ARP caches
_MARGIN_S = 3


def compute_patience_s(cluster: HeartbeatCluster) -> float:
    """Return how long a planned move may leave clients without an answer: as long as the loss of a node."""
    deadtimes_ms = [state["timers_ms"].get("deadtime", 0) for state in cluster.states.values() if state["running"]]
    return max(deadtimes_ms, default=0) / 1000 + _MARGIN_S


def _describe_scopes(cluster: HeartbeatCluster, plan: Plan) -> Optional[dict[str, Scope]]:
    """The migration from Linux-HA has a way back of its own: ``direction=back``."""
    if any(node.config["migration"] for node in cluster.nodes.values()):
        return None
    return {host: _describe_scope(node, plan) for host, node in cluster.nodes.items()}


def _describe_scope(node: HeartbeatNode, plan: Plan) -> Scope:
    config = node.config
    service_name = node.params["service_name"]
    daemon_files = {**hash_entries(config["daemon_files"]), config["zipapp_path"]: [config["zipapp_sha256"]]}
    details = vip_way_back.Details(
        service_name=service_name,
        daemon_paths=list(daemon_files),
        action=node.validation["action"],
        must_agree=node.validation["action"] != "none" and not plan.is_rolling,
        is_upgrade=False,
        changes_interface=node.validation["changes_interface"],
        peer_wait_s=files["initdead_ms"] / 1000 if (files := node.state["files"]) else 0,
        revoking_paths=[f"{config['config_dir']}/authkeys"] if node.validation["revokes_key"] else [],
    )
    return Scope(
        files={
            **hash_entries([*config["support_files"], *config["hook_files"], config["metrics_unit"]]),
            **daemon_files,
        },
        units=[f"{service_name}.service", f"{service_name}-metrics.service"],
        boot_units=node.validation["boot_units"],
        details=dict(details),
    )


def _plan_way_back(situation: Situation[Params, State]) -> WayBack:
    cluster = situation.cluster
    held = {host: state["held_here"] for host, state in cluster.states.items()}
    ready = [
        host
        for host, state in cluster.states.items()
        if state.get("state") == "active" and host not in list_drained(cluster.states) and not _has_failed_group(state)
    ]
    way_back = vip_way_back.plan_way_back(situation, held, ready)
    steps = []
    for step in way_back.steps:
        steps.append(step)
        # A reload keeps the failures.
        if step.phase is SharedPhase.LOAD:
            params = cluster.nodes[step.host].params
            arguments = ClearFailures(python=params["python"], zipapp_path=params["zipapp_path"])
            words = ("clear the failures of groups", "the change may have caused some")
            steps.append(Step(Phase.CLEAR_FAILURES, step.host, *words, arguments=arguments, turn=step.turn))
    return replace(way_back, steps=steps)


def _has_failed_group(state: State) -> bool:
    return state["running"] and any(group["state"] == "failed" for group in state["status"]["groups"])


TRANSACTION: Transaction[Params, State, Values, Config, Validation] = Transaction(
    describe_scopes=_describe_scopes,
    plan_way_back=_plan_way_back,
    step_rules=("two-holders", "address-conflict", "cloud-address-not-routed"),
    has_given_up=_has_failed_group,
    merge_details=vip_way_back.merge_details,
)
