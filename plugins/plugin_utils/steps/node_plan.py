# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The plan of the role node. It is made once, and therefore it never fails: it returns ``error``."""

from __future__ import annotations

import dataclasses

from ansible.utils.display import Display

from ...module_utils.catalogue.rule import Results
from ...module_utils.node import plan as planning
from ...module_utils.node.gates import GATES
from ...module_utils.node.types import NodeCluster
from ...module_utils.pipeline.errors import ValidationError, raise_errors
from ...module_utils.pipeline.inventory.clusters import list_clusters
from ...module_utils.pipeline.operations.maintenance import Members
from ...module_utils.pipeline.plan import Plan, format_rows, list_rows, merge_rows
from ...module_utils.pipeline.planning.policy import judge_plan, list_warnings
from ...module_utils.pipeline.refusal import RefusalError, format_refusal
from ...module_utils.pipeline.render.diffs import format_diffs
from ..runtime.ansible_internals import list_extra_names
from ..runtime.inventory import open_inventory
from ..runtime.output import CHECK_MODE_OUTCOME, print_section, print_warning
from ..variables.acceptance import check_accepted_names, read_acceptance
from .checks import read_validations
from .cluster import add_accepted, raise_host_errors
from .history import History, describe_changes, require_install_tag
from .prerequisites import collect_node_changes, list_gate_findings
from .results import FILES, HOST, VALUES, PlanResult, hand_over_steps
from .settings import CONSENTS
from .step import StepAction


def plan_chores(action: StepAction) -> PlanResult:
    """Print the plan, and return it for the task files."""
    history = History(action)
    result = PlanResult(error="", hosts=action.hosts, has_steps=False, is_check_mode=action.is_check_mode)
    try:
        raise_errors(VALUES.get(action.task_vars)["errors"])
        raise_host_errors(FILES.collect(action.task_vars, action.hosts))
        nodes = collect_node_changes(action)
        changing = planning.list_changing(nodes)
        # The packages come after a change of the network.
        nodes = dataclasses.replace(nodes, pending_prerequisites=["network"] if "network" in changing else [])
        plan = _decide(action, nodes)
        require_install_tag(action, plan.install_rows)
    except ValidationError as error:
        return {**result, "error": format_refusal(describe_changes(history.done), error)}
    _print_plan(action, nodes, plan, history)
    if action.is_check_mode:
        return {**result, "outcome": CHECK_MODE_OUTCOME if changing else "Nothing to do."}
    earlier = history.last_plan
    checks_health = plan.ends_with_health or earlier.get("checks_node", False)
    has_work = bool(changing or checks_health or earlier)
    is_configuring = "config" in action.tags
    outcome = "The plan was carried out." if is_configuring else "The tag config was left out."
    return {
        **result,
        **history.add_plan([*plan.install_rows, *plan.rows], {"packages": list_rows(planning.list_first_steps(plan))}),
        **hand_over_steps(plan.steps if is_configuring else plan.install_steps, action.hosts),
        "has_steps": bool(plan.install_steps) or (is_configuring and has_work),
        "prepares": is_configuring,
        "checks_node": checks_health,
        "changes_facts": "network" in changing or "hostname" in changing or earlier.get("changes_facts", False),
        "clusters": _list_touched_clusters(action, nodes),
        "outcome": outcome if has_work else "Nothing to do.",
        "_ansible_no_log": action.is_hidden,
    }


def _decide(action: StepAction, nodes: NodeCluster) -> Plan:
    """Print the warnings, and return the plan. Raises ValidationError with every reason against it."""
    acceptance = read_acceptance(action.task_vars, action._templar.template, list_extra_names(action))
    acceptance = add_accepted(acceptance, HOST.collect(action.own_vars, action.hosts))
    raise_errors(check_accepted_names(acceptance.names, [gate.name for gate in GATES]))
    errors, warnings, postponed = read_validations(nodes)
    plan = planning.plan_change(nodes)
    verdict = judge_plan(Results(), Results(), [*list_gate_findings(nodes), *plan.findings], acceptance)
    warnings += [f"not checked until the network has changed: {message}" for message in postponed]
    for warning in (*warnings, *list_warnings(verdict), *plan.warnings):
        print_warning(warning)
    if errors or verdict.errors:
        raise RefusalError(verdict.errors, acceptance, errors, CONSENTS, verdict)
    return plan


def _print_plan(action: StepAction, nodes: NodeCluster, plan: Plan, history: History) -> None:
    paragraphs = []
    if action._task.diff and not history.last_plan:
        diffs = {host: node.validation["diffs"] for host, node in nodes.validated.items()}
        paragraphs.append(format_diffs(diffs, (), is_verbose=Display().verbosity > 0))
    rows = merge_rows(history.select_new(plan.install_rows))
    if "config" in action.tags:
        rows += merge_rows(history.select_new(plan.rows))
    elif plan.rows and not history.last_plan:
        paragraphs.append(f"{len(plan.rows)} more steps are left out. They need the tag config.")
    title = "node, further steps" if history.last_plan else "prerequisites of the nodes"
    print_section(f"Plan: {title}", *paragraphs, format_rows(rows) if rows else "")


def _list_touched_clusters(action: StepAction, nodes: NodeCluster) -> list[Members]:
    """Return the clusters of the hosts that are going to change, each with its hosts in this play."""
    changing = {host for host, node in nodes.validated.items() if node.validation["is_pending"]}
    batch = set(action.task_vars["ansible_play_batch"])
    return [
        Members(system=cluster.system, hosts=[host for host in cluster.nodes if host in batch])
        for cluster in (list_clusters(open_inventory(action.task_vars)) if changing else ())
        if not changing.isdisjoint(cluster.nodes)
    ]
