# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action node_request: cluster_request for the role node, with the needs of the systems and the state of the node."""

from __future__ import annotations

from typing import Any

from ansible_collections.steadfast.ha.plugins.action import cluster_request
from ansible_collections.steadfast.ha.plugins.action.node_info import read_state
from ansible_collections.steadfast.ha.plugins.module_utils.node.request import asked
from ansible_collections.steadfast.ha.plugins.plugin_utils.cluster import plain
from ansible_collections.steadfast.ha.plugins.plugin_utils.node import systems_of


class ActionModule(cluster_request.ActionModule):
    _requires_connection = True

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        self._task.args.update(system="node", facts=["distribution", "network", "platform"])
        result = super().run(tmp, task_vars)
        if result["refusals"]:
            return result
        told = read_state(self, {"asked": asked(result["request"])}, task_vars)
        return told if told.get("failed") else {**told, **result}

    def _request(
        self, system: str, known: dict[str, Any], more: dict[str, Any], members: list[str]
    ) -> tuple[dict[str, Any], list[str]]:
        def value(variable: str) -> Any:
            return plain(self._templar.template(known.get(variable, {})))

        needs, systems = {}, systems_of(self._task.get_play())
        openings = list(value("__node_openings_of_play"))
        for name in (name for name, is_visible in systems.items() if is_visible):
            try:
                needs[name] = value(f"__{name}_needs")
                if known["inventory_hostname"] in value(f"{name}_members"):
                    openings += value(f"{name}_firewall_openings")
            except Exception as error:  # whatever a template ends in
                return {}, [f"a variable of the role {name} is invalid: {error}"]
        # node_ is a common prefix: the variables of node_exporter are not ours
        ours = self._defaults()
        seen = {name: "" if name.startswith("node_") and name not in ours else known[name] for name in known}
        told = {**more, "needs": needs, "system_openings": openings, "systems": sorted(systems)}
        return super()._request(system, seen, told, members)
