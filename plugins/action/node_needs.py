# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action node_needs: collect what the systems of this play need of the role node."""

from __future__ import annotations

import contextlib
import hashlib
import json
import os
from collections.abc import Sequence
from typing import Any

from ansible import constants
from ansible.errors import AnsibleError

from ..module_utils.host.files import write_atomically
from ..module_utils.node.params import PlayInput
from ..module_utils.pipeline.inventory.clusters import ROLES
from ..module_utils.pipeline.types import Arguments
from ..plugin_utils.runtime.ansible_internals import get_raw_variables
from ..plugin_utils.steps.play import PlaySystem, add_role_variables, list_systems
from ..plugin_utils.steps.step import SKIPPED, StepAction
from ..plugin_utils.variables.resolve import explain_failure, to_builtin


class ActionModule(StepAction):
    def run_step(self) -> Arguments:
        if not self.selected_tags:
            return SKIPPED
        facts = self.gather_missing_facts()
        task_variables = self._templar.available_variables
        play: PlayInput = {
            "needs": {},
            "clusters": {},
            "openings": list(self._resolve("__node_openings_of_play")),
            "owners": {},
            "cluster_names": dict(self._resolve("__node_cluster_names")),
            "play_variables": self._list_play_variables(),
            "is_limited": bool(self.task_vars.get("ansible_limit")),
            "client_ports": self._resolve("ha_client_ports") if "ha_client_ports" in task_variables else None,
            "errors": [],
        }
        systems = list_systems(self)
        # For each system the variables that the play gives to it alone, or None if it is not checked first.
        system_variables = []
        for system in systems:
            add_role_variables(self, system.name)
            self._templar.available_variables = {**self._templar.available_variables, **system.entry.variables}
            given = None
            if self._add_system(system, play):
                # A later task may register what one of these variables needs.
                with contextlib.suppress(AnsibleError):
                    given = {variable: self._resolve(variable) for variable in system.entry.variables}
            system_variables.append(given)
            self._templar.available_variables = task_variables
        clusters = list(play["clusters"].values()) or self._find_clusters()
        without_cluster = [self.host] if systems else to_builtin(task_variables["ansible_play_hosts_all"])
        self._templar.available_variables = task_variables
        return {
            **facts,
            "play": play,
            "members": list(dict.fromkeys(host for cluster in clusters for host in cluster)) or without_cluster,
            "system_variables": system_variables,
            "dry_run_file": self._write_dry_run_tasks(systems),
            "_ansible_no_log": self.is_hidden,
        }

    def _add_system(self, system: PlaySystem, play: PlayInput) -> bool:
        """Add the needs of a system, if this host runs it. Return whether it can be checked first."""
        name = system.name
        try:
            if not system.entry.is_included(self._templar):
                return False
            is_certain = True
        except AnsibleError:
            # A later task decides. A member gets the needs, since it must not start behind a closed firewall.
            is_certain = False
        try:
            self._add_needs(name, play)
        except Exception as error:  # A template can raise anything.
            if is_certain:
                play["errors"] += explain_failure(name, error, self._templar)
            return False
        # Also for a host that is no member: the role refuses a play that has none.
        return is_certain and not system.may_get_variables

    def _add_needs(self, system: str, play: PlayInput) -> None:
        members = self._list_members(system)
        if not members:
            return
        play["needs"][system] = self._resolve(f"__{system}_needs")
        play["clusters"][system] = members
        if self.host in self._resolve(f"{system}_members"):
            openings = self._resolve(f"{system}_firewall_openings")
            if service_name := self._resolve(f"{system}_service_name"):
                play["cluster_names"].setdefault(system, []).append(str(service_name))
            play["owners"].update({opening["name"]: system for opening in openings})
            play["openings"] += [opening for opening in openings if opening not in play["openings"]]

    def _list_members(self, system: str) -> list[str]:
        """Return the members of this host's cluster, or none. A balancer does not trust the Tomcats behind it."""
        for role in ROLES[system]:
            members = self._resolve(f"{role}_members")
            members = members.split(",") if isinstance(members, str) else list(members)
            if self.host in members:
                return [*members, *(self._resolve("tomcat_balancers") if role == "tomcat" else ())]
        return []

    def _find_clusters(self) -> list[list[str]]:
        """Return this host's clusters in the inventory, for a play that runs none of their systems."""
        clusters = []
        for system in ROLES:
            add_role_variables(self, system)
            with contextlib.suppress(AnsibleError):
                clusters.append(self._list_members(system))
        return clusters

    def _list_play_variables(self) -> list[str]:
        inventory = get_raw_variables(self.task_vars["hostvars"], self.host)
        return [name for name in ("sysctl", "firewall_openings") if f"node_{name}" not in inventory]

    def _resolve(self, variable: str) -> Any:
        return to_builtin(self._templar.template(self._templar.available_variables.get(variable, {})))

    def _write_dry_run_tasks(self, systems: Sequence[PlaySystem]) -> str:
        """Return the path of a task file that runs each system of the play up to its plan.

        It cannot be a file of the role, because ``vars`` takes no names that are known only at run time. It refers to
        the values, so it contains no secrets. Ansible removes its directory at the end of the run.
        """
        tasks = []
        for number, system in enumerate(systems):
            values = f"__node_needs.system_variables[{number}]"
            variables = {variable: f"{{{{ {values}['{variable}'] }}}}" for variable in system.entry.variables}
            switches = {"__node_is_checking": True, "__node_has_tasks_between": system.has_tasks_between}
            tasks.append(
                {
                    "name": f"Check {system.name} before the first change",
                    "ansible.builtin.include_role": {"name": f"steadfast.ha.{system.name}"},
                    "vars": {**variables, **switches},
                    "when": f"{values} is mapping",
                }
            )
        content = json.dumps(tasks).encode()
        # All hosts have to include the same path, or Ansible would run them apart.
        path = os.path.join(constants.DEFAULT_LOCAL_TMP, f"{hashlib.sha256(content).hexdigest()[:16]}.json")
        write_atomically(path, content)
        return path
