# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_values: work out what depends on several hosts. Runs once. Errors are returned."""

from __future__ import annotations

import dataclasses

from ..module_utils.node import values
from ..module_utils.pipeline.errors import ValidationError
from ..module_utils.pipeline.operations.verbs import check_node
from ..module_utils.pipeline.refusal import list_messages
from ..module_utils.pipeline.types import Arguments
from ..plugin_utils.steps.cluster import check_acceptance, collect_cluster, read_inventory
from ..plugin_utils.steps.lock import find_lock_error
from ..plugin_utils.steps.passes import run_for_each_stage
from ..plugin_utils.steps.prerequisites import collect_nodes
from ..plugin_utils.steps.results import ValuesResult
from ..plugin_utils.steps.step import StepAction


class ActionModule(StepAction):
    _requires_connection = False

    def run_step(self) -> Arguments:
        return run_for_each_stage(self, ActionModule.compute_cluster_values)

    def compute_cluster_values(self) -> ValuesResult:
        """Return the values of one cluster, or its errors."""
        if find_lock_error(self) or not self.read_variable("cluster_needs_values", True):
            return {"skipped": True}
        try:
            check_acceptance(self)  # First, so that its errors do not have the names of all hosts.
            cluster = collect_cluster(self)
            check_node(self.system.name, self.request.node, cluster.members, cluster.nodes)
            if not self.needs_step("values"):
                return {"by_host": {}, "errors": []}
            cluster = dataclasses.replace(cluster, inventory=read_inventory(self, excluded=cluster.nodes))
            return {
                "by_host": dict(self.system.compute_values(cluster)),
                "node": values.compute_values(collect_nodes(self)),
                "errors": [],
                "_ansible_no_log": self.is_hidden,
            }
        except ValidationError as error:
            return {"errors": list_messages(error)}
