# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_params: check the variables of one host. Errors are returned, and the plan shows them."""

from __future__ import annotations

import base64
import secrets
import shlex
from collections.abc import Mapping
from typing import ClassVar

from ansible.errors import AnsibleActionFail
from ansible.utils.display import Display

from ..module_utils.pipeline.errors import NEEDS_ROOT, ValidationError, explain_missing_sudo, raise_errors
from ..module_utils.pipeline.refusal import list_messages
from ..module_utils.pipeline.types import HostInput, Variables
from ..module_utils.pipeline.variables.options import Option
from ..module_utils.pipeline.variables.other_roles import find_other_variables
from ..plugin_utils.runtime.ansible_internals import hide_output, list_extra_names
from ..plugin_utils.runtime.local_files import check_local_files
from ..plugin_utils.steps.step import SKIPPED, StepAction, StepResult
from ..plugin_utils.variables.acceptance import check_accepted_names, check_removed_switches
from ..plugin_utils.variables.distributions import check_family, list_distribution_options
from ..plugin_utils.variables.resolve import NODE_OPTIONS, find_misspelt, load_options, resolve_variables, to_builtin

_MARK = "steadfast-file-follows"


class ActionModule(StepAction):
    _requires_connection = False
    options: ClassVar[Mapping[str, Option]] = {
        "members": {"type": "list", "elements": "str", "default": []},
        "extra": {"type": "dict", "default": {}},
    }

    def run_step(self) -> StepResult:
        if not self.selected_tags:
            return SKIPPED
        facts = self.gather_missing_facts()
        try:
            if "distribution" in self.system.facts:
                check_family(self._templar.available_variables["ansible_facts"])
            variables = self._resolve_variables()
            unprefixed = {name.removeprefix(f"{self.system.name}_"): value for name, value in variables.items()}
            members = unprefixed["members"] or self._assume_members()
            host_input = HostInput(
                variables={**unprefixed, **self.arguments["extra"], "host": self.host, "members": members},
                group_names=to_builtin(self.task_vars["group_names"]),
                read_node_file=self._read_node_file,
                read_local_file=self._read_local_file,
                request=self.request,
            )
            params = self.system.parse_params(host_input)
        except ValidationError as error:
            return {**facts, "errors": list_messages(error)}
        result: StepResult = {"params": params, "variables": variables, "salt": secrets.token_hex(16), "errors": []}
        return {**facts, **result, "_ansible_no_log": self.is_hidden}

    def _assume_members(self) -> list[str]:
        """Without its group, verify and backup take the hosts of the play. Raises ValidationError with --limit."""
        members: list[str] = self.arguments["members"]
        if self.request.verb == "backup":
            members = to_builtin(self.task_vars["ansible_play_hosts_all"])
        if members and self.system.needs_all_members and self.task_vars.get("ansible_limit"):
            name = self.system.name
            raise ValidationError(
                f"{name}_group: this inventory group has no hosts, so it is unknown which members --limit leaves out. "
                f"Run without --limit, or set {name}_group"
            )
        return members

    def _resolve_variables(self) -> Variables:
        """Return the variables of the system's roles by their full names. Raises ValidationError."""
        roles = [self.system.name, *self.system.other_roles]
        errors = check_removed_switches(roles, self.task_vars, self._templar.template)
        raise_errors([*errors, *check_accepted_names(self.request.acceptance.names)])
        options = load_options(roles)
        for message in find_other_variables(self.system.name, self.task_vars.get, options):
            Display().warning(message)
        names = [name for name in self.task_vars if name.startswith(tuple(f"{role}_" for role in roles))]
        if self.system.misspelt == "ignore":
            names = []
        # What is given with -e is meant for this run.
        refused = names if self.system.misspelt == "error" else list_extra_names(self)
        errors = find_misspelt([name for name in names if name in refused], options)
        raise_errors(f"{error} A variable of your own needs another name" for error in errors)
        for message in find_misspelt(names, options):
            Display().warning(message)
        options = {**NODE_OPTIONS, **list_distribution_options(roles), **options}
        return resolve_variables(options, self.task_vars, self._templar.template)

    def _read_node_file(self, path: str) -> bytes:
        """Read with the shell, as the action raw does. The module slurp would start Python for each file."""
        with hide_output(self):
            result = self._low_level_execute_command(f"echo {_MARK}; LC_ALL=C base64 -- {shlex.quote(path)} 2>&1")
        # A login script or sudo may have printed something before.
        output = result["stdout"].rpartition(_MARK)[2].strip()
        if result["rc"] == 0:
            return base64.b64decode(output)
        if output.endswith("No such file or directory"):
            return b""
        reason = output or result["stderr"].strip()
        raise AnsibleActionFail(f"cannot read {path}: {explain_missing_sudo(reason) or f'{reason}. {NEEDS_ROOT}'}")

    def _read_local_file(self, name: str) -> bytes:
        raise_errors(check_local_files(self, [name]))
        path = self._loader.get_real_file(self._find_needle("files", name))
        with open(path, "rb") as file:
            return file.read()
