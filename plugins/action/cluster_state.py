# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_state: run the module SYSTEM_info, for tasks that serve all systems."""

from __future__ import annotations

import dataclasses
import time
from collections.abc import Mapping
from typing import Any, ClassVar, Union

from ..module_utils.catalogue.machine import subtract_clock
from ..module_utils.pipeline.types import Arguments, StateQuery
from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.steps.footprints import build_footprint
from ..plugin_utils.steps.results import list_hosts, read_results
from ..plugin_utils.steps.step import SKIPPED, StepAction
from ..plugin_utils.variables.resolve import to_builtin


class ActionModule(StepAction):
    options: ClassVar[Mapping[str, Option]] = {
        "wait": {"type": "float", "default": 0.0},
        "absent": {"type": "list", "elements": "str"},
        "parts": {"type": "list", "elements": "str", "default": ["files", "runtime", "machine"]},
        "expected": {"type": "dict", "default": {}},
    }

    def run_step(self) -> Arguments:
        params = to_builtin(self.get_result("params").get("params"))
        if params is None and f"__{self.system.name}_params" in self.task_vars:
            return SKIPPED
        if self.request.verb == "uninstall":
            return self._read_removal()
        absent = self.arguments["absent"]
        if absent is None:
            absent = params["absent_members"] if params else []
        query = StateQuery(params, self._get_variable, self.host, absent, request=self.request)
        arguments = {
            **self.system.build_state_arguments(query),
            **self._choose_parts(),
            **self.arguments["expected"],
            "wait": self.arguments["wait"],
        }
        started = time.time()
        state = self.run_module(f"steadfast.ha.{self.system.name}_info", arguments)
        # With this, the clocks of the nodes can be compared.
        state["read_between"] = [started, time.time()]
        if state.get("failed"):
            return state
        if "machine" in state:
            subtract_clock(state["machine"], *state["read_between"])
        # A state has parts of the running configuration, into which a user's template may have put secrets.
        return {**state, "_ansible_no_log": self.is_hidden}

    def _choose_parts(self) -> dict[str, Union[str, list[str]]]:
        """The role node has no reader: it compares its own record."""
        if self.system.name == "node":
            return {}
        # The other members are read first.
        hosts = [*self.read_others("params"), *list_hosts(self)][:1] if self.stage else [self.host]
        params = read_results(self, f"__{self.system.name}_params", hosts).get(hosts[0], {})
        return {"parts": self.arguments["parts"], "salt": params.get("salt", "")}

    def _read_removal(self) -> Arguments:
        """Ask the record of the node, and not the cluster: that may be broken, or half removed."""
        footprint = to_builtin(dataclasses.asdict(build_footprint(self.system, to_builtin(self.get_result("params")))))
        arguments = {"system": self.system.name, "footprint": footprint, "delete_data": self.request.delete_data}
        state = self.run_module("steadfast.ha.cluster_uninstall", {**arguments, "step": "read"})
        return {**state, "footprint": footprint}

    def _get_variable(self, host: str, name: str) -> Any:
        if host == self.host:
            return to_builtin(self._templar.template(self.task_vars.get(name)))
        hostvars = self.task_vars["hostvars"]
        return to_builtin(hostvars[host].get(name)) if host in hostvars else None
