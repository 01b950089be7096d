# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action site_verdict: print the results of all clusters as one table."""

from __future__ import annotations

from typing import Any, Optional, TypedDict

from ansible.plugins.action import ActionBase

from ..module_utils.drill.report.text import format_table
from ..module_utils.pipeline.inventory.clusters import list_clusters
from ..module_utils.pipeline.operations.site_health import ClusterHealth, HostHealth, judge_cluster
from ..plugin_utils.runtime.ansible_internals import get_raw_variables
from ..plugin_utils.runtime.inventory import open_inventory
from ..plugin_utils.runtime.output import STOPS_ON_ALL_HOSTS, print_section
from ..plugin_utils.steps.results import END, ClusterVerdict
from ..plugin_utils.variables.resolve import to_builtin


class TaskResult(TypedDict):
    """The rows of the table."""

    clusters: list[ClusterHealth]
    #: empty if no cluster has failed
    error: str


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: Optional[str] = None, task_vars: Any = None) -> TaskResult:
        """It does not fail, so that the next task can save the rows."""
        super().run(tmp, task_vars)
        arguments = self.validate_argument_spec(argument_spec={"title": {"type": "str", "required": True}})[1]
        clusters = list_clusters(open_inventory(task_vars))
        hosts = {node: _read_host(task_vars, node) for cluster in clusters for node in cluster.nodes}
        selected = task_vars["ansible_play_hosts_all"] if task_vars.get("ansible_limit") else hosts
        rows = [judge_cluster(cluster, hosts, selected) for cluster in clusters]
        failed = [row for row in rows if row["result"] == "failed"]
        for row in failed:
            print_section(f"Failed: {row['system']} ({', '.join(row['nodes'])})", row["detail"], color="red")
        cells = [
            [
                row["system"],
                ", ".join(row["nodes"]),
                row["result"].upper(),
                "See above." if row in failed else row["detail"],
            ]
            for row in rows
        ]
        advice = "Read the warnings above." if any(row["has_warnings"] for row in rows) else ""
        print_section(
            f"Result: {arguments['title']}", format_table(["SYSTEM", "NODES", "RESULT", "DETAIL"], cells), advice
        )
        return {"clusters": rows, "error": f"{len(failed)} of {len(rows)} clusters failed." if failed else ""}


def _read_host(task_vars: Any, host: str) -> HostHealth:
    hostvars = task_vars["hostvars"]
    variables = get_raw_variables(hostvars, host) if host in hostvars else {}
    verdicts: dict[str, ClusterVerdict] = to_builtin(END.get(variables).get("verdicts", {}))
    reasons = to_builtin(variables.get("__site_failed", {}))
    return HostHealth(
        passed={verdict["system"]: verdict["result"] for verdict in verdicts.values() if host in verdict["hosts"]},
        failed={system: "" if STOPS_ON_ALL_HOSTS in reason else reason for system, reason in reasons.items()},
    )
