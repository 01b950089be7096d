# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action node_health: judge the prerequisites of all nodes. It runs once, and therefore it never fails."""

from __future__ import annotations

import contextlib
from collections.abc import Mapping
from typing import ClassVar, Union

from ansible.errors import AnsibleError
from ansible.utils.display import Display

from ..module_utils.node import health
from ..module_utils.node.types import State
from ..module_utils.pipeline.errors import format_list
from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.runtime.output import print_section
from ..plugin_utils.steps.results import list_hosts, read_results
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.resolve import to_builtin


class ActionModule(StepAction):
    _requires_connection = False
    options: ClassVar[Mapping[str, Option]] = {"strict": {"type": "bool", "default": False}}

    def run_step(self) -> dict[str, Union[str, list[str]]]:
        states: dict[str, State] = to_builtin(read_results(self, "__node_state"))
        if not states:
            return {"error": "", "summary": ""}
        results = read_results(self, "__node_params")
        params = {host: result["params"] for host, result in results.items() if "params" in result}
        problems = health.find_problems(states, params)
        if self.arguments["strict"]:
            for host, state in states.items():
                # A value may need facts or variables that only the provisioning play has.
                with contextlib.suppress(AnsibleError):
                    missing = health.find_never_applied(self.task_vars["hostvars"][host], state)
                    problems += [f"{host}: {problem}" for problem in missing]
        fatal = problems if self.arguments["strict"] else health.find_fatal_problems(states)
        summary = health.summarize(states)
        is_verdict = self.arguments["strict"] and not self.stage and not fatal
        if "__maintain_node" not in self.task_vars and not is_verdict:
            print_section("Nodes", summary)
        for problem in problems:
            if problem not in fatal:
                Display().warning(problem)
        error = format_list("The nodes are not healthy.", fatal) if fatal else ""
        return {"error": error, "summary": summary, "hosts": list_hosts(self)}
