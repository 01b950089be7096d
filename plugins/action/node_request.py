# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action node_request: cluster_request for the role node, with the needs of the systems and the state of the node."""

from __future__ import annotations

from typing import Any

from ansible_collections.steadfast.ha.plugins.action import cluster_request
from ansible_collections.steadfast.ha.plugins.action.node_info import read_state
from ansible_collections.steadfast.ha.plugins.module_utils.node.request import asked
from ansible_collections.steadfast.ha.plugins.plugin_utils.cluster import plain
from ansible_collections.steadfast.ha.plugins.plugin_utils.node import own_variables, systems_of


class ActionModule(cluster_request.ActionModule):
    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        self._task.args.update(system="node", facts=["distribution", "network", "platform"])
        self._system_variables: list[dict[str, Any] | None] = []
        result = super().run(tmp, task_vars)
        if result["refusals"]:
            return result
        told = read_state(self, {"asked": asked(result["request"])}, task_vars)
        return told if told.get("failed") else {**told, **result, "system_variables": self._system_variables}

    def _request(
        self, system: str, known: dict[str, Any], more: dict[str, Any], members: list[str]
    ) -> tuple[dict[str, Any], list[str]]:
        needs, common = {}, self._templar.available_variables
        openings = list(self._value("__node_openings_of_play"))
        for name, role in systems_of(self._task.get_play()):
            self._templar.available_variables = {**common, **own_variables(role)}
            try:
                given = {one: self._value(one) for one in own_variables(role)} if self._runs(role) else None
                self._system_variables.append(given)
                if given is None:
                    continue
                needs[name] = self._value(f"__{name}_needs")
                if known["inventory_hostname"] in self._value(f"{name}_members"):
                    openings += self._value(f"{name}_firewall_openings")
            except Exception as error:  # whatever a template ends in
                advice = "If another role sets the value, list that role before steadfast.ha.node"
                return {}, [f"a variable of the role {name} is invalid: {error}. {advice}"]
        self._templar.available_variables = common
        # node_ is a common prefix: the variables of node_exporter are not ours
        ours = self._defaults()
        seen = {name: "" if name.startswith("node_") and name not in ours else known[name] for name in known}
        told = {**more, "needs": needs, "system_openings": openings, "systems": sorted(needs)}
        told["is_limited"] = bool(known.get("ansible_limit"))
        return super()._request(system, seen, told, members)

    def _value(self, variable: str) -> Any:
        return plain(self._templar.template(self._templar.available_variables.get(variable, {})))

    def _runs(self, role: Any) -> bool:
        """Whether the ``when`` of a role holds for this host."""
        if hasattr(self._templar, "evaluate_conditional"):
            return all(map(self._templar.evaluate_conditional, role.when))
        return bool(role.evaluate_conditional(self._templar, self._templar.available_variables))  # before 2.19
