# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_read: the steps params and state of one host. Errors are returned, and the plan shows them."""

from __future__ import annotations

import dataclasses
import functools
from collections.abc import Callable, Mapping
from functools import cached_property
from typing import Any, ClassVar, Optional

from ansible.errors import AnsibleError

from ..module_utils.checkpoint.types import Difference
from ..module_utils.node.addresses import list_ipv6_sources, list_other_sources
from ..module_utils.node.host_firewall import MANAGERS
from ..module_utils.node.params import PlayInput
from ..module_utils.node.request import list_requested
from ..module_utils.node.scope import SETTINGS
from ..module_utils.pipeline.errors import ValidationError, raise_errors
from ..module_utils.pipeline.refusal import list_messages
from ..module_utils.pipeline.types import HostInput, Variables
from ..module_utils.pipeline.variables.options import Option
from ..module_utils.pipeline.variables.other_roles import find_other_variables
from ..plugin_utils.runtime.local_files import check_local_files
from ..plugin_utils.runtime.no_log import Result
from ..plugin_utils.runtime.node_files import read_node_file
from ..plugin_utils.runtime.output import print_warning
from ..plugin_utils.steps import health_command, prerequisites
from ..plugin_utils.steps.checks import NodeChecker
from ..plugin_utils.steps.footprints import build_footprint
from ..plugin_utils.steps.lock import find_lock_error, look_at_lock
from ..plugin_utils.steps.results import HostResult, NodeResult
from ..plugin_utils.steps.state import USUAL_PARTS, read_state
from ..plugin_utils.steps.step import StepAction, explain_failure
from ..plugin_utils.steps.transaction import name_checkpoint
from ..plugin_utils.variables.distributions import check_family, list_distribution_options
from ..plugin_utils.variables.resolve import NODE_OPTIONS, load_options, resolve_variables, to_builtin


class ActionModule(StepAction):
    options: ClassVar[Mapping[str, Option]] = {
        "extra": {"type": "dict", "default": {}},
        "parts": {"type": "list", "elements": "str", "default": list(USUAL_PARTS)},
        "expected": {"type": "dict", "default": {}},
    }

    def run_step(self) -> HostResult:
        if self._task.delegate_to in self.others:
            return self._read_other(str(self._task.delegate_to))
        if find_lock_error(self):
            return {"skipped": True}
        looked = look_at_lock(self)
        if looked.get("errors"):
            return looked
        # A verb and verify change no settings, and neither does a repair or a migration.
        is_run = not self.is_verifying and {"__cluster_verb", "__cluster_keeps_settings"}.isdisjoint(self.task_vars)
        return {**looked, **self._read_host(has_settings=is_run)}

    def _read_other(self, host: str) -> HostResult:
        """Read a member that is not in the batch, with its own variables. It may be down, so this never fails."""
        self.task_vars = {
            **self.own_vars["ansible_delegated_vars"][host],
            "inventory_hostname": host,
            "hostvars": self.own_vars["hostvars"],
        }
        self._templar = self._templar.copy_with_new_env(available_variables=self.task_vars)
        try:
            result = self._read_host(has_settings=False)
        except AnsibleError as error:
            return {"skipped": True, "msg": str(error)}
        result.pop("ansible_facts", None)
        return {"skipped": True} if result.get("failed") or result.get("errors") else result

    def _read_host(self, *, has_settings: bool) -> HostResult:
        facts = self.gather_missing_facts(prerequisites.FACTS if has_settings else self.system.facts)
        prerequisites.add_node_defaults(self)
        result: HostResult = {"errors": [], "_ansible_no_log": self.is_hidden}
        try:
            result["other_variables"] = self.check_names([*self._roles, "node"])
            result["variables"] = self._variables
            result["accepted"] = list(self.request.acceptance.names)
            if has_settings:
                result.update(self._read_with_settings())
            else:
                result["params"] = self._parse_params(opens_ports=False)
        except ValidationError as error:
            return {**facts, "errors": list_messages(error)}
        if self.arguments["parts"] and not has_settings:
            result["state"] = self._read_state(result)
        if "state" in result and result["state"].get("failed"):
            return {**facts, **result["state"]}
        if has_settings and (difference := self._compare_with_checkpoint(result)):
            result["checkpoint"] = difference
        return {**facts, **result}

    def _read_with_settings(self) -> HostResult:
        """Read the system and the prerequisites in one call. Raises ValidationError."""
        # First, because the system's own checks have the better words for its variables.
        params = self._parse_params(opens_ports=False)
        node_variables = prerequisites.resolve_node_variables(self)
        node_params = prerequisites.parse_node_params(self, node_variables, self._describe_needs())
        command = health_command.build_query(self, self._variables)
        requested = list_requested(node_params, self.stage["names"] if self.stage else ())
        query = {"requested": requested, "system": self.system.name, "health_command": command}
        state = read_state(self, params, self.arguments["parts"], {"prerequisites": query}, wait=0)
        if state.get("failed"):
            return {"state": {**state, "msg": explain_failure(state)}}
        answer = state.pop("prerequisites")
        started, ended = state["read_between"]
        if "machine" in state:
            # They were read first. The time that the rest has taken would hide a wrong clock.
            ended = answer["now"] - state["machine"]["clock"][1]
        node_state = prerequisites.parse_node_state(answer, started, ended)
        node = NodeResult(variables=node_variables, params=node_params, state=node_state)
        if _opens_ports_for_first_start(node):
            params = self._parse_params(opens_ports=True)
        result = HostResult(params=params, state=state, node=node)
        if installed := to_builtin(answer.get("health_command")):
            result["health_command"] = health_command.describe_host(self, command, installed, params)
        return result

    @cached_property
    def _variables(self) -> Variables:
        """The variables of the system's roles by their full names. Raises ValidationError."""
        if "distribution" in self.system.facts:
            check_family(self.task_vars["ansible_facts"])
        options = load_options(self._roles)
        for message in find_other_variables(self.system.name, self.task_vars.get, options):
            print_warning(message)
        options = {**NODE_OPTIONS, **list_distribution_options(self._roles), **options}
        return resolve_variables(options, self.task_vars, self._templar.template)

    @property
    def _roles(self) -> list[str]:
        return [self.system.name, *self.system.other_roles]

    @cached_property
    def _read_node_file(self) -> Callable[[str], bytes]:
        return functools.cache(functools.partial(read_node_file, self))

    def _parse_params(self, opens_ports: bool) -> Any:
        """Raises ValidationError."""
        unprefixed = {name.removeprefix(f"{self.system.name}_"): value for name, value in self._variables.items()}
        host_input = HostInput(
            variables={
                **unprefixed,
                **self.arguments["extra"],
                "host": self.host,
                "members": unprefixed["members"] or self._assume_members(),
                "opens_ports_for_first_start": opens_ports,
            },
            group_names=to_builtin(self.task_vars["group_names"]),
            read_node_file=self._read_node_file,
            read_local_file=self._read_local_file,
            request=self.request,
        )
        return self.system.parse_params(host_input)

    def _assume_members(self) -> list[str]:
        """Without its group, verify and backup take the hosts of the play. Raises ValidationError with --limit."""
        # Tomcat asks its nodes instead.
        is_verifying = self.is_verifying and "play_hosts" not in self.arguments["extra"]
        if not (is_verifying or self.request.verb == "backup"):
            return []
        if self.task_vars.get("ansible_limit"):
            name = self.system.name
            raise ValidationError(
                f"{name}_group: this inventory group has no hosts, so it is unknown which members --limit leaves out. "
                f"Run without --limit, or set {name}_group"
            )
        return list(map(str, self.task_vars["ansible_play_hosts_all"]))

    def _describe_needs(self) -> PlayInput:
        """Return what the system needs of this host. Raises ValidationError."""
        name = self.system.name
        play = prerequisites.describe_play(self, SETTINGS)
        try:
            needs = self.read_variable(f"__{name}_needs")
            sources = list_other_sources(self.task_vars["ansible_facts"], needs.get("targets", ()))
            sources += list_ipv6_sources(self.task_vars["ansible_facts"], needs.get("vips", ()))
            names = self.read_variable(f"__{name}_names", [])
            play["needs"][name] = {**needs, "names": names, "sources": sources}
        except Exception as error:  # A template can raise anything.
            raise ValidationError(f"a variable of the role {name} is invalid: {error}") from None
        if self.host in self._variables[f"{name}_members"]:
            play["openings"] += self.read_variable(f"{name}_firewall_openings") or []
            if service_name := self._variables.get(f"{name}_service_name"):
                play["cluster_names"] = {name: [service_name]}
        return play

    def _read_state(self, checked: HostResult) -> Result:
        if self.request.verb != "uninstall":
            return read_state(self, checked["params"], self.arguments["parts"], self.arguments["expected"], wait=0)
        # Ask the record of the node, and not the cluster: that may be broken, or half removed.
        footprint = to_builtin(dataclasses.asdict(build_footprint(self.system, checked)))
        arguments = {"system": self.system.name, "footprint": footprint, "delete_data": self.request.delete_data}
        state = self.run_module("steadfast.ha.cluster_uninstall", {**arguments, "step": "read"})
        return {**state, "footprint": footprint}

    def _compare_with_checkpoint(self, checked: HostResult) -> Optional[Difference]:
        """No module runs unless the state shows a checkpoint."""
        name = name_checkpoint(self.system.name, checked["params"])
        if name not in checked["state"].get("machine", {}).get("checkpoints", ()):
            return None
        difference: Optional[Difference] = NodeChecker(self).run("cluster_checkpoint", name=name, step="compare")[
            "difference"
        ]
        return difference

    def _read_local_file(self, name: str) -> bytes:
        raise_errors(check_local_files(self, [name]))
        path = self._loader.get_real_file(self._find_needle("files", name))
        with open(path, "rb") as file:
            return file.read()


def _opens_ports_for_first_start(node: NodeResult) -> bool:
    """Then a system refuses a port in its files that its openings lack. A running daemon has shown that it is open."""
    state = node["state"]
    is_default = node["params"]["manage_firewall"] is None
    return is_default and state["host_firewall"]["name"] in MANAGERS and not state["daemons"]
