# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_values: work out what depends on several hosts. Runs once. Errors are returned."""

from __future__ import annotations

import dataclasses

from ..module_utils.pipeline.errors import ValidationError
from ..module_utils.pipeline.operations.verbs import check_node
from ..module_utils.pipeline.refusal import list_messages
from ..plugin_utils.steps import prerequisites
from ..plugin_utils.steps.results import collect_cluster, read_inventory
from ..plugin_utils.steps.step import SKIPPED, StepAction, StepResult


class ActionModule(StepAction):
    _requires_connection = False

    def run_step(self) -> StepResult:
        if not self.selected_tags:
            return SKIPPED
        try:
            request = self.request  # First, so that its errors do not have the names of all hosts.
            cluster = collect_cluster(self, f"__{self.system.name}_state")
            check_node(self.system.name, request.node, cluster.members, cluster.params)
            if not self.needs_step("values"):
                return {"by_host": {}, "errors": []}
            cluster = dataclasses.replace(
                cluster,
                states={host: prerequisites.predict_state(self, host, state) for host, state in cluster.states.items()},
                inventory=read_inventory(self, excluded=cluster.params) if self.system.needs_all_members else {},
                pending_prerequisites=prerequisites.list_pending(self),
                request=request,
            )
            return {
                "by_host": dict(self.system.compute_values(cluster)),
                "errors": [],
                "_ansible_no_log": self.is_hidden,
            }
        except ValidationError as error:
            return {"errors": list_messages(error)}
