# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of the action cluster_plan for a run with only some members: it passes if they need no change."""

from __future__ import annotations

from ...module_utils.catalogue.output import format_findings
from ...module_utils.pipeline.errors import ValidationError, format_list, group_by_message, raise_errors
from ...module_utils.pipeline.inventory.members import format_whole_cluster_advice
from ...module_utils.pipeline.planning.assessment import verify_cluster
from ..runtime.output import print_warning
from .clients import collect_clients
from .cluster import collect_cluster
from .results import FILES, VALUES
from .step import StepAction


def check_batch(action: StepAction) -> str:
    """Return the outcome of the run. Raises ValidationError if a host of the batch needs a change."""
    name = action.system.name
    cluster = collect_cluster(action)
    hosts = [host for host in cluster.states if host not in action.others]
    unread = [host for host in action.others if host not in cluster.nodes]
    left_out = f"--limit, serial, a condition or a failure leaves out {', '.join(action.others)}"
    notice = f"The whole {name} cluster was not checked: {left_out}."
    files = FILES.collect(action.task_vars, hosts)
    errors = list(VALUES.get(action.task_vars)["errors"])
    errors += group_by_message({host: result["errors"] for host, result in files.items()})
    is_built = all(cluster.nodes[host].state["running"] for host in hosts)
    if errors and unread and is_built and not action.is_own_playbook:
        outcome = f"Nothing was changed or compared, because {', '.join(unread)} cannot be read. {notice}"
        outcome += f" It may have no standby now: run steadfast.ha.{name}_verify."
        print_warning(outcome)
        return outcome
    if errors:
        raise ValidationError(*errors, f"{left_out}. {format_whole_cluster_advice(name)}")
    validations = {host: result["validation"] for host, result in files.items()}
    unprepared = [host for host, result in files.items() if "node" in result and result["node"]["config"]["changes"]]
    pending = [host for host in files if validations[host]["is_pending"] or host in unprepared]
    if pending:
        reason = f"{', '.join(pending)}: a change is needed, and that takes all members. But {left_out}"
        raise ValidationError(
            reason,
            f"steadfast.ha.{name} with --check --diff shows the change. "
            "If it comes back in each run, a task of yours undoes it",
            format_whole_cluster_advice(name),
        )
    raise_errors(group_by_message({host: validation["errors"] for host, validation in validations.items()}))
    clients = collect_clients(action, cluster.states, files)
    problems = format_findings(verify_cluster(action.system, cluster, clients, is_strict=False).errors)
    if problems and action.is_own_playbook:
        raise ValidationError(f"The {name} cluster is not healthy", *problems)
    if problems:
        print_warning(format_list(f"The {name} cluster is not healthy.", problems))
    return f"Nothing to do on {', '.join(hosts)}. {notice}"
