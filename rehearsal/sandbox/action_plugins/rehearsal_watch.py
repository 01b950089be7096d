# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Action: writes down the probes that a drill has just planned, and what a planned change may cost them."""

from __future__ import annotations

import base64
import json
from pathlib import Path
from typing import Any

from ansible.plugins.action import ActionBase
from ansible_collections.steadfast.ha.plugins.module_utils.drill.analysis.measures import EVERY_PROBE
from ansible_collections.steadfast.ha.plugins.module_utils.drill.engine.client import list_probes
from ansible_collections.steadfast.ha.plugins.module_utils.drill.engine.state import Machine
from ansible_collections.steadfast.ha.plugins.module_utils.drill.engine.steps import plan_steps
from ansible_collections.steadfast.ha.plugins.module_utils.drill.profile import NO_OUTAGE, Effect, Profile
from ansible_collections.steadfast.ha.plugins.plugin_utils.drill.store import load_machine

#: A change takes minutes, and the probes share the processors with it.
_SHORTEST_INTERVAL_MS = 50


class ActionModule(ActionBase):
    """Without arguments, it returns the ``files_to_read``. Then ``files`` has the results of slurp for them."""

    _requires_connection = False

    def run(self, tmp: str | None = None, task_vars: Any = None) -> dict[str, object]:
        """Write what ``watch.py`` needs to the file ``dest``."""
        machine = load_machine()
        profile = machine.cluster.profile
        files = profile.files if profile and not machine.settings.probes else {}
        if "dest" not in self._task.args:
            paths = [{"name": name, "node": file.node, "path": file.path} for name, file in files.items() if file.path]
            return {"files_to_read": paths}
        texts = {name: file.text for name, file in files.items()}
        for result in self._task.args["files"]:
            name = result["item"]["name"]
            texts[name] = files[name].extract(base64.b64decode(result["content"]).decode())
        client = {
            "files": texts,
            "probes": [
                {**probe, "interval_ms": max(probe.get("interval_ms", 0), _SHORTEST_INTERVAL_MS)}
                for probe in list_probes(machine)
            ],
            "budgets": _compute_budgets(machine),
            "budget_for_all": machine.settings.budgets.get(EVERY_PROBE),
            "without_own_budget": [
                probe["name"]
                for probe in list_probes(machine)
                if machine.settings.budgets.keys().isdisjoint([probe["name"], probe["kind"]])
            ],
            "steady_ms": machine.settings.steady_ms,
        }
        Path(self._task.args["dest"]).write_text(json.dumps(client), encoding="utf-8")
        return {}


def _compute_budgets(machine: Machine) -> dict[str, object]:
    """Return the budgets of a drill that stops the serving node. Those from timers grow for a whole change."""
    [stop] = plan_steps(
        machine.settings, machine.cluster, [{"fault": "service_stop", "target": "holder"}], list_probes(machine), ""
    )
    profile = machine.cluster.profile
    if not (profile and stop.bound):
        return dict(stop.budgets)
    outage_ms = _sum_outages(profile) * machine.settings.budget_factor
    derived = {"outage_ms": outage_ms, "blind_ms": outage_ms}
    return {
        name: {**budget, **derived} if isinstance(budget, dict) and "blind_ms" in budget else budget
        for name, budget in stop.budgets.items()
    }


def _sum_outages(profile: Profile) -> float:
    """A VIP leaves its holder once, and may return. In another cluster, clients may notice the restart of each node."""
    nodes = [profile.holder] if profile.vips and not profile.balancer else list(profile.bounds)
    bounds = [profile.bounds.get(node, {}) for node in nodes]
    return sum(bound.get(effect, NO_OUTAGE).outage_ms for bound in bounds for effect in (Effect.STOP, Effect.RETURN))
