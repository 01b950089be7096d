# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The part of a system's plan that is about its machines: ports, kernel settings, names, clock and SELinux."""

from __future__ import annotations

import dataclasses
import re
from collections.abc import Mapping, Sequence

from ...module_utils.node import machine, plan, scope
from ...module_utils.node.gates import GATES
from ...module_utils.pipeline.plan import list_rows
from ...module_utils.pipeline.planning.vips import check_node_addresses
from ...module_utils.pipeline.types import AnyCluster
from ..variables.resolve import to_builtin
from .checks import read_validations
from .prerequisites import collect_node_changes, list_gate_findings
from .results import HOST, FilesResult, NodeResult
from .step import StepAction

CONSENTS = [gate.name for gate in GATES if gate.refusal == "consent"]
_LAST_PHASES = (plan.Phase.LAST_TIMER, plan.Phase.LAST)
#: A package such as epel-release may bring those of the system.
_REPOSITORY = re.compile(r"\b(release|repos?|repository|keyring)\b")


def list_pending_chores(action: StepAction) -> dict[str, list[str]]:
    """Return chore -> the hosts whose variables ask for it, and whose record does not show it as done."""
    pending: dict[str, list[str]] = {}
    for host, result in HOST.collect(action.task_vars, action.hosts).items():
        if "node" in result:
            node: NodeResult = to_builtin(result["node"])
            for chore in scope.list_pending_chores(node["params"], node["state"]):
                pending.setdefault(chore, []).append(host)
    return pending


class Settings:
    """The planned settings of one cluster. A verb has none."""

    def __init__(self, action: StepAction) -> None:
        self._action = action
        self.cluster = collect_node_changes(action)
        self.plan = plan.plan_change(self.cluster)
        #: the rows before those of the system, and after them
        self.first_rows = list_rows(step for step in self.plan.config_steps if step.phase not in _LAST_PHASES)
        self.last_rows = list_rows(step for step in self.plan.config_steps if step.phase in _LAST_PHASES)
        self.changing = plan.list_changing(self.cluster)
        self.findings = [*list_gate_findings(self.cluster), *self.plan.findings]
        self.chores = list_pending_chores(action)
        self._pending = list(self.changing)
        # A real run takes the nodes as they are: the role node comes before this one, or not at all.
        if action.is_check_mode:
            self._pending += self.chores
            packages = [
                name for host in self.chores.get("packages", ()) for name in self.cluster.nodes[host].params["packages"]
            ]
            self._pending += ["repositories"] if any(map(_REPOSITORY.search, packages)) else []
        self.errors, self._warnings, self._postponed = read_validations(
            dataclasses.replace(self.cluster, pending_prerequisites=self._pending)
        )

    def apply(self, cluster: AnyCluster, files: Mapping[str, FilesResult]) -> AnyCluster:
        """Return the cluster with each machine as the new files will find it."""
        machines = {}
        for host, node in cluster.validated.items():
            facts = files[host]["machine"] or node.state.get("machine")
            if facts and host in self.cluster.rendered:
                members = self._action.system.list_planned_members(node.params, node.config, node.validation)
                exposures = [exposure for member in members for exposure in member.exposures]
                facts = machine.apply_settings(
                    facts, exposures, self.cluster.nodes[host].state, self.cluster.nodes[host].config
                )
            if facts:
                machines[host] = machine.drop_unknown(facts, self._pending)
        return dataclasses.replace(cluster, machines=machines, pending_prerequisites=self._pending)

    def list_warnings(self, cluster: AnyCluster) -> list[str]:
        """Return what is wrong with the settings, and the chores that were never done."""
        warnings = [*self._warnings, *self.plan.warnings, *self._check_addresses(cluster)]
        if not (self._action.is_check_mode or self._action.is_own_playbook):
            warnings += [
                f"{', '.join(hosts)}: the role node has not done what {' or '.join(scope.VARIABLES[chore])} asks for. "
                f"List steadfast.ha.node before this role, or run the playbook steadfast.ha.{self._action.system.name}"
                for chore, hosts in self.chores.items()
            ]
        return warnings

    def describe_unchecked(self, postponed: Sequence[str]) -> list[str]:
        """Return what check mode cannot know. ``postponed`` is from ``read_validations`` for the system."""
        messages = [f"not checked until the node is prepared: {text}" for text in (*postponed, *self._postponed)]
        if variables := [" or ".join(scope.VARIABLES[chore]) for chore in self.chores]:
            messages.append(f"not checked: what depends on {', '.join(variables)}. The role node has yet to do that")
        return messages

    def _check_addresses(self, cluster: AnyCluster) -> list[str]:
        list_offers = self._action.system.list_offers
        if not list_offers or not any("hosts" in node.values["wanted"] for node in self.cluster.rendered.values()):
            return []
        running = [state for state in cluster.states.values() if state["running"]]
        vips = {vip for state in running for offer in list_offers(state) for vip in offer["addresses"]}
        vips |= {probe["address"] for node in cluster.validated.values() for probe in node.validation["new_addresses"]}
        return check_node_addresses(
            {host: self.cluster.nodes[host].params["addresses"] for host in self.cluster.members}, vips
        )
