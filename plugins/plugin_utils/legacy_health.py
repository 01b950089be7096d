# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action cluster_health: judge the states of all nodes by the health.py of their system. For roles and drills.

Like cluster_plan it runs once, and so it never fails. The next task does.
"""

from __future__ import annotations

import ipaddress
import time
from typing import Any

from ansible.plugins.action import ActionBase
from ansible.utils.display import Display
from ansible_collections.steadfast.ha.plugins.module_utils.common.refusal import Refused
from ansible_collections.steadfast.ha.plugins.plugin_utils.cluster import SYSTEMS, cluster, door, listed, plain

#: Nodes are read one after the other, and an address may just be moving: so many tries, with a pause between them.
TRIES, PAUSE_S = 6, 0.5


class ActionModule(ActionBase):
    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: dict[str, Any] | None = None) -> dict[str, Any]:
        result = super().run(tmp, task_vars)
        _validated, given = self.validate_argument_spec(
            argument_spec={
                "system": {"type": "str", "required": True, "choices": SYSTEMS},
                "requests": {"type": "str"},
                "results": {"type": "list", "elements": "dict"},
                "is_partial": {"type": "bool", "default": False},
                "address": {"type": "str", "default": ""},
                "last": {"type": "dict", "default": {}},
            },
            required_one_of=[("requests", "results")],
        )
        try:
            states = self._states(given, task_vars or {})
        except Refused as error:
            return {**result, "verdict": "unhealthy", "msg": listed("Not all nodes could be asked.", error.args)}
        return {**result, "holders": _holders(given, states), **_verdict(given, states)}

    def _states(self, given: dict[str, Any], variables: dict[str, Any]) -> dict[str, Any]:
        """Node -> its state. Raises Refused if members are missing in the play."""
        if given["results"] is not None:
            return {state["item"]: state for state in plain(given["results"])}
        registers = {"request": given["requests"], "state": "__cluster_state"}
        return dict(cluster(given["system"], variables, str(self._task.get_play().strategy), registers).states)


def _holders(given: dict[str, Any], states: dict[str, Any]) -> list[str]:
    held = {node: door(given["system"], "health").addresses_held(state) for node, state in states.items()}
    address = given["address"] and str(ipaddress.ip_interface(given["address"]).ip)
    return [node for node, addresses in held.items() if (address in addresses if address else addresses)]


def _verdict(given: dict[str, Any], states: dict[str, Any]) -> dict[str, Any]:
    system, health = given["system"], door(given["system"], "health")
    problems = [f"{node}: {sentence}" for node, state in states.items() for sentence in state["problems"]]
    complaints = problems if given["is_partial"] else health.complaints(states, list(states))
    if not complaints:
        if not given["is_partial"]:
            Display().display(health.summary(states))
        return {"verdict": "healthy", "msg": health.summary(states)}
    tries = 1 + (int(given["last"]["tries"]) if given["last"].get("verdict") == "again" else 0)
    # a node with problems of its own has had its time already
    if tries < TRIES and not problems:
        time.sleep(PAUSE_S)
        return {"verdict": "again", "tries": tries, "msg": "; ".join(complaints)}
    said = listed(f"The {system} cluster is not healthy.", complaints)
    logs = getattr(health, "LOGS", f"'journalctl -u {system}'")
    return {"verdict": "unhealthy", "msg": f"{said}\nSee {logs} on these nodes."}
