# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_variables: check and convert the variables of a playbook that runs no role."""

from __future__ import annotations

from collections.abc import Mapping
from typing import ClassVar

from ..module_utils.pipeline.errors import ValidationError, format_list, raise_errors
from ..module_utils.pipeline.types import Arguments, Variables
from ..module_utils.pipeline.variables.options import Option
from ..plugin_utils.runtime.ansible_internals import list_extra_names
from ..plugin_utils.steps.step import StepAction
from ..plugin_utils.variables.acceptance import read_acceptance
from ..plugin_utils.variables.names import check_names, check_selectors, load_shared_options
from ..plugin_utils.variables.resolve import load_entry_point, load_options, resolve_variables


class ActionModule(StepAction):
    _requires_connection = False
    options: ClassVar[Mapping[str, Option]] = {
        "roles": {"type": "list", "elements": "str", "required": True},
        "names": {"type": "list", "elements": "str", "required": True},
    }

    def run_step(self) -> Arguments:
        try:
            return {"variables": self._resolve(), "error": ""}
        except ValidationError as error:
            return {"variables": {}, "error": format_list("Nothing was changed.", error.messages)}

    def _resolve(self) -> Variables:
        """Raises ValidationError."""
        names = self.arguments["names"]
        extra_names = list_extra_names(self)
        of_playbook = {
            name: option for name, option in load_entry_point("cluster", "playbooks").items() if name in names
        }
        options = {**of_playbook, **load_options(self.arguments["roles"])}
        check_selectors(
            extra_names, [name for name in ("ha_node", "ha_resource") if name not in names], "this playbook"
        )
        # pacemaker_maintenance is a variable of the role. With it, the playbook of that name would do the opposite.
        raise_errors(
            f"-e {role}_{name} has no effect on this playbook: did you mean {name}?"
            for role in self.arguments["roles"]
            for name in of_playbook
            if f"{role}_{name}" in extra_names
        )
        check_names(self.task_vars, options, extra_names, read_acceptance(self.task_vars, self._templar.template).names)
        known = {**load_shared_options(), **options}
        variables = resolve_variables({name: known[name] for name in names}, self.task_vars, self._templar.template)
        raise_errors(
            f"{name} has no value. Give it one, or leave it out"
            for name in of_playbook
            if variables.get(name, 0) is None
        )
        return variables
