# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action node_needs: collect what the systems of this play need of the role node."""

from __future__ import annotations

import hashlib
import json
import os
from typing import Any

from ansible import constants

from ..module_utils.host.files import write_atomically
from ..module_utils.pipeline.types import Arguments
from ..module_utils.systems.node.params import PlayInput
from ..plugin_utils.play import list_systems
from ..plugin_utils.step import SKIPPED, StepAction
from ..plugin_utils.variables import explain_failure, to_builtin


class ActionModule(StepAction):
    def run_step(self) -> Arguments:
        if not self.selected_tags:
            return SKIPPED
        facts = self.gather_missing_facts()
        task_variables = self._templar.available_variables
        play: PlayInput = {
            "needs": {},
            "openings": list(self._resolve("__node_openings_of_play")),
            "is_limited": bool(self.task_vars.get("ansible_limit")),
            "client_ports": self._resolve("ha_client_ports") if "ha_client_ports" in task_variables else None,
            "errors": [],
        }
        # For each system the variables that the play gives to it alone, or None if it does not run on this host.
        system_variables = []
        for name, role in list_systems(self):
            self._templar.available_variables = {**task_variables, **role.variables}
            try:
                is_included = role.is_included(self._templar)
                given = {variable: self._resolve(variable) for variable in role.variables} if is_included else None
                system_variables.append(given)
                if is_included:
                    play["needs"][name] = self._resolve(f"__{name}_needs")
                if is_included and self.host in self._resolve(f"{name}_members"):
                    play["openings"] += self._resolve(f"{name}_firewall_openings")
            except Exception as error:  # A template can raise anything.
                play["errors"] += explain_failure(
                    name, error, self._templar.available_variables, self._templar.template
                )
        self._templar.available_variables = task_variables
        result = {"play": play, "system_variables": system_variables, "dry_run_file": self._write_dry_run_tasks()}
        return {**facts, **result, "_ansible_no_log": self.is_hidden}

    def _resolve(self, variable: str) -> Any:
        return to_builtin(self._templar.template(self._templar.available_variables.get(variable, {})))

    def _write_dry_run_tasks(self) -> str:
        """Return the path of a task file that runs each system of the play up to its plan.

        It cannot be a file of the role, because ``vars`` takes no names that are known only at run time. It refers to
        the values, so it contains no secrets. Ansible removes its directory at the end of the run.
        """
        tasks = []
        for number, (name, role) in enumerate(list_systems(self)):
            values = f"__node_needs.system_variables[{number}]"
            variables = {variable: f"{{{{ {values}['{variable}'] }}}}" for variable in role.variables}
            tasks.append(
                {
                    "name": f"Check {name} before the first change",
                    "ansible.builtin.include_role": {"name": role.name},
                    "vars": {**variables, "__node_is_checking": True},
                    "when": f"{values} is mapping",
                }
            )
        content = json.dumps(tasks).encode()
        # All hosts have to include the same path, or Ansible would run them apart.
        path = os.path.join(constants.DEFAULT_LOCAL_TMP, f"{hashlib.sha256(content).hexdigest()[:16]}.json")
        write_atomically(path, content)
        return path
