# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a change of Pacemaker saves, and how it is judged. The nodes save the CIB themselves: see ``save.py``."""

from __future__ import annotations

from ....checkpoint.types import ABSENT, ANY, Scope
from ....pipeline.plan import Plan
from ....pipeline.transaction.interface import Transaction, hash_entries, hash_text
from ..config.corosync.parser import index_nodes
from ..config.layout import get_config_path
from ..config.nodes import get_own_name, list_resources_on
from ..rules.change import FAILED_SINCE_CHANGE
from ..types import Config, PacemakerCluster, PacemakerNode, Params, State, Validation, Values
from .cib_steps import list_adopted
from .phases import Phase
from .preconditions import ClusterChange
from .way_back import Details, merge_details, plan_way_back

_SBD_PHASES = (Phase.NEW_SBD_HEADERS, Phase.WITHDRAW_SBD, Phase.RENEW_SBD_HEADERS, Phase.SBD_ON, Phase.SBD_OFF)


def _describe_scopes(cluster: PacemakerCluster, plan: Plan) -> dict[str, Scope]:
    coordinator = next(iter(cluster.nodes.values())).values["coordinator"]
    change = ClusterChange(cluster, coordinator, restarts_corosync=False, is_cold_start=False)
    is_changing = any(node.config["change"]["action"] != "none" for node in cluster.nodes.values()) and (
        change.state["corosync"]["file"]["checksum"] != hash_text(change.config["corosync_conf"]["content"])
    )
    known = index_nodes(change.state["corosync"]["file"]["keys"])
    added = [host for host, node in cluster.nodes.items() if node.config["change"]["node_id"] not in known]
    reason = _explain_final_file(change, added) if is_changing else ""
    saves_file = is_changing and not reason
    scopes = {}
    for host, node in cluster.nodes.items():
        details = Details(
            layout=node.params["layout"],
            environment_file=node.params["environment_file"],
            timeout=node.params["settle_timeout"],
            former_keys=dict(change.state["corosync"]["file"]["keys"] if saves_file else change.keys),
            new_keys=dict(change.keys),
            ids={name: member.config["change"]["node_id"] for name, member in cluster.nodes.items()},
            added=added if saves_file else [],
            holders=[name for name, state in cluster.states.items() if list_resources_on(state, get_own_name(state))],
            adopted=list(list_adopted(change)),
            stays=[f"corosync.conf, because {reason}"] if reason else [],
            is_upgrade=any(step.phase is Phase.UPGRADE for step in plan.steps),
            changes_sbd=any(step.phase in _SBD_PHASES for step in plan.steps),
        )
        scopes[host] = _describe_scope(node, details, saves_file=saves_file)
    return scopes


def _explain_final_file(change: ClusterChange, added: list[str]) -> str:
    """Return why the former corosync.conf must not return, or ''."""
    if change.config["change"]["removed_nodes"]:
        return "the former file has a member that was removed"
    checksum = change.state["corosync"]["file"]["checksum"]
    for host, node in change.cluster.nodes.items():
        if host not in added and (
            node.state["corosync"]["file"]["checksum"] != checksum or node.values["reset_reason"]
        ):
            return f"{host} did not have the former file"
    return ""


def _describe_scope(node: PacemakerNode, details: Details, *, saves_file: bool) -> Scope:
    """No key is saved, so a replaced one never returns."""
    config = node.config
    layout = node.params["layout"]
    files = hash_entries([*config["agents"], *config["record_files"]])
    files.update({file["path"]: [hash_text(file["content"])] for file in config["drop_ins"]})
    if node.validation["environment_differs"]:
        files[node.params["environment_file"]] = [ANY]
    if saves_file and not node.values["reset_reason"]:
        # The way back removes the file of a new member.
        removed = [ABSENT] if node.host in details["added"] else []
        files[get_config_path(layout)] = [hash_text(config["corosync_conf"]["content"]), *removed]
    units = layout["services"]
    return Scope(
        files=files,
        units=list(units.values()),
        # A resource that ran before stays in the cluster, and must not start at boot, too.
        boot_units=[] if details["adopted"] else list(node.validation["enabled_units"]),
        log_matches=[f"--unit={units['corosync']}", f"--unit={units['pacemaker']}", "--priority=warning"],
        details=dict(details),
    )


TRANSACTION: Transaction[Params, State, Values, Config, Validation] = Transaction(
    describe_scopes=_describe_scopes,
    plan_way_back=plan_way_back,
    step_rules=(FAILED_SINCE_CHANGE.name,),
    watch_arguments={"predicts": {}},
    merge_details=merge_details,
)
