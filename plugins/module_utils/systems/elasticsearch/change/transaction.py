# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change of Elasticsearch saves, and how it is judged."""

from __future__ import annotations

from dataclasses import asdict
from typing import cast

from ....checkpoint.types import ANY, Scope
from ....pipeline.plan import Plan
from ....pipeline.transaction.interface import Transaction, hash_text
from ..config.files import has_security
from ..config.service import Service
from ..types import Config, ElasticsearchCluster, ElasticsearchNode, Params, ServiceOptions, State, Validation, Values
from . import saved
from .check import is_secured
from .details import Details, find_final_reason, merge_details
from .gates import SPLIT
from .phases import Phase
from .watches import list_master_settings
from .way_back import plan_way_back

_LOG_PATTERN = r"\]\[ERROR|\]\[WARN|^\S+Exception|Failed"


def _describe_scopes(cluster: ElasticsearchCluster, plan: Plan) -> dict[str, Scope]:
    return {host: _describe_scope(node, plan) for host, node in cluster.nodes.items()}


def _describe_scope(node: ElasticsearchNode, plan: Plan) -> Scope:
    config = node.config
    state = node.state
    service = Service.from_options(config)
    wiped = next((step.host for step in plan.steps if step.phase is Phase.APPLY and step.arguments["is_wiped"]), "")
    had_security = has_security(state["settings"], state["version"])
    details = Details(
        service=cast(ServiceOptions, asdict(service)),
        config_dir=config["config_dir"],
        names=sorted({state["name"], str(config["settings"].get("node.name", ""))} - {""}),
        is_new=not (state["version"] and (state["running"] or node.validation["identity"])),
        was_running=state["running"],
        had_only_copies=state["name"] in state["only_copies"],
        changes_plugins=any(" plugin " in reason for reason in node.validation["reasons"]),
        changes_master=bool(list_master_settings(node)),
        must_agree=any(finding.rule == SPLIT.name for finding in plan.findings),
        has_new_secrets=node.validation["has_other_ca"] or (is_secured(config) and not had_security),
        final_reason=find_final_reason(node, wiped),
    )
    if config["is_leaving"]:
        return Scope(details=dict(details))
    files = {
        **{f"{config['config_dir']}/{name}": [ANY] for name in saved.COMPOSED_FILES},
        **{path: [hash_text(text)] for path, text in config["files"].items()},
    }
    # A package brings some of them, and would not bring them again.
    return Scope(
        files={} if details["is_new"] else files,
        units=sorted({service.unit_name, state["unit"]} - {""}),
        log_matches=[f"--unit={service.unit_name}", f"--grep={_LOG_PATTERN}"],
        details=dict(details),
    )


TRANSACTION: Transaction[Params, State, Values, Config, Validation] = Transaction(
    describe_scopes=_describe_scopes,
    plan_way_back=plan_way_back,
    step_rules=(
        "member-stopped",
        "member-not-ready",
        "no-master",
        "two-clusters",
        "certificate-untrusted",
        "recovery-waits",
        "writes-blocked",
        "write-fails",
    ),
    watch_arguments={"write_test": True},
    is_serving=lambda state: bool(state["master"]) and not state["is_waiting_for_nodes"],
    merge_details=merge_details,
)
