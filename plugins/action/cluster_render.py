# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_render: render the templates of one host. Errors are returned, and the plan shows them.

It must not run with ``run_once``: a template would then see the variables of the first host only.
"""

from __future__ import annotations

from collections.abc import Mapping
from typing import ClassVar

from ansible.utils.display import Display

from ..module_utils.pipeline.errors import ValidationError
from ..module_utils.pipeline.refusal import list_messages
from ..module_utils.pipeline.rendered_files import mask_secrets
from ..module_utils.pipeline.types import Host
from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.steps import prerequisites
from ..plugin_utils.steps.step import SKIPPED, StepAction, StepResult
from ..plugin_utils.variables.resolve import to_builtin
from ..plugin_utils.variables.templates import Renderer


class ActionModule(StepAction):
    _requires_connection = False
    options: ClassVar[Mapping[str, Option]] = {"always": {"type": "bool", "default": False}}

    def run_step(self) -> StepResult:
        values = self.get_result("values").get("by_host", {})
        if (
            not (self.may_change or self.arguments["always"])
            or self.host not in values
            or not self.needs_step("render")
        ):
            return SKIPPED
        params = to_builtin(self.get_result("params"))
        state = prerequisites.predict_state(self, self.host, to_builtin(self.get_result("state")))
        host = Host(params["params"], state, to_builtin(values[self.host]))
        variables = params["variables"]
        secrets = self.system.list_secrets(host)
        render = Renderer(self._loader, self._templar, self.task_vars, variables, self._task.get_search_path())
        try:
            config = self.system.render_config(host, render)
        except ValidationError as error:
            return {"errors": [mask_secrets(message, [*secrets, *render.secrets]) for message in list_messages(error)]}
        for warning in render.warnings:
            Display().warning(warning)
        return {
            "config": config,
            "secrets": [*secrets, *render.secrets],
            "units": render.units,
            "errors": [],
            "_ansible_no_log": self.is_hidden,
        }
