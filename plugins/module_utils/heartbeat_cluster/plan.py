# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the change of the whole cluster from what its nodes told: who does what, and when."""

from __future__ import annotations

from typing import Any

from ..common import vips
from ..common.change import brief, collected, emptied, order, unserved
from ..common.cluster import Cluster, Plan, Step
from ..common.refusal import Refused
from . import health, migration
from .draft import refuse_foreign


def plan(cluster: Cluster) -> Plan:
    """Return what the run does. Raises Refused with every reason against it."""
    if migration.is_due(cluster):
        return migration.plan(cluster)
    refuse_foreign(cluster, {node: trial["foreign"] for node, trial in cluster.trials.items()})
    is_unsafe = bool(next(iter(cluster.requests.values()))["allow_unsafe_change"])
    actions = {node: str(trial["action"]) for node, trial in cluster.trials.items()}
    refusals = _objections(cluster) + vips.refusals(cluster, "heartbeat_vip_groups")
    if not is_unsafe:
        refusals += _unsafe(cluster, actions)
        refusals += emptied(cluster, "heartbeat", "vip_groups", "haresources_content", "keep_config")
    if refusals:
        raise Refused(*refusals)
    running = [node for node, trial in cluster.trials.items() if trial["is_running"]]
    is_together, in_order = is_unsafe or not running, order(cluster, actions)
    departed = _departed(cluster)
    steps = [
        Step(one["name"], "stop heartbeat", "it is no member any more", _notices(_held(cluster, one["name"]), []))
        for one in departed
    ]
    steps += [
        Step(node, "prepare", brief(trial["prepare"])) for node, trial in cluster.trials.items() if trial["prepare"]
    ]
    steps += [_step(cluster, node, actions[node], is_together) for node in in_order]
    steps += [
        Step(node, "change metrics", brief(trial["metrics"]))
        for node, trial in cluster.trials.items()
        if trial["metrics"]
    ]
    tasks = {
        "departed": bool(departed),
        "prepare": any(trial["prepare"] for trial in cluster.trials.values()),
        "act" if is_together else "in_turn": bool(in_order),
        "metrics": any(trial["metrics"] for trial in cluster.trials.values()),
        "health": bool(steps or health.complaints(cluster.states, list(cluster.requests))),
    }
    details = {
        "order": in_order,
        "departed": departed,
        "gates": {node: _gate(cluster, node) for node in in_order},
        "hooks": {"drain": "drain.yml"},
        # a daemon that starts waits for its peers
        "starts_in_order": False,
    }
    warnings = collected(cluster, "warnings_found") + vips.warnings(cluster, "heartbeat_vip_groups")
    return Plan(steps, [name for name, is_needed in tasks.items() if is_needed], warnings, details)


def _objections(cluster: Cluster) -> list[str]:
    """What the daemon's checker says. It names lines of files, so add the variables that these come from."""
    found = [f"{node}: {said}" for node, trial in cluster.trials.items() for said in trial["objections"]]
    request = next(iter(cluster.requests.values()))
    sources = {
        "haresources": "heartbeat_haresources_content" if request["haresources_content"] else "heartbeat_vip_groups",
        "ha.cf": "heartbeat_ha_cf_content" if request["ha_cf_content"] else "your heartbeat_* variables",
    }
    return found + [
        f"The role writes {file} from {source}. Correct it there, not on the nodes"
        for file, source in sources.items()
        if not request["keep_config"] and any(f"/{file}:" in said for said in found)
    ]


def _gate(cluster: Cluster, node: str) -> dict[str, Any]:
    """What is expected of a node after its turn. New nodes and new groups come up only when all nodes know them."""
    held = {key for state in cluster.states.values() for key, holder in state.get("holders", {}).items() if holder}
    starting = [host for host, trial in cluster.trials.items() if not trial["is_running"]]
    return {
        "absent": [cluster.requests[host]["node_name"] for host in starting],
        "groups": sorted(held),
        "configuration_hash": cluster.trials[node]["configuration_hash"],
    }


def _departed(cluster: Cluster) -> list[dict[str, str]]:
    """Nodes that the daemons know and the new configuration does not: name, state, and host of the inventory."""
    seen: dict[str, str] = {}
    for trial in cluster.trials.values():
        for name, state in trial["departed"].items():
            seen[name] = "active" if "active" in (state, seen.get(name)) else state
    hosts = next(iter(cluster.drafts.values()))["hosts"]
    return [{"name": name, "state": state, "host": hosts.get(name, name)} for name, state in seen.items()]


def _unsafe(cluster: Cluster, actions: dict[str, str]) -> list[str]:
    """Changes that interrupt the service, or have two holders for a time."""
    hazards = collected(cluster, "hazards")
    if hazards:
        return [
            "While this change goes through the nodes one at a time, they do not hear each other, and two take the "
            f"same address: {'; '.join(hazards)}. To change all nodes at once, with a short interruption, set "
            "heartbeat_allow_unsafe_change=true"
        ]
    # A node on which a group has failed cannot take it, unless this run changes that node first.
    ready = [
        node
        for node, state in cluster.states.items()
        if state.get("state") == "active"
        and (actions[node] != "none" or all(group["state"] != "failed" for group in state["status"]["groups"]))
    ]
    return unserved(cluster, actions, ready, "heartbeat_allow_unsafe_change")


def _held(cluster: Cluster, name: str) -> list[str]:
    """What clients know of the groups that the node of this name holds, by the word of all nodes."""
    groups = [group for state in cluster.states.values() if state["running"] for group in state["status"]["groups"]]
    held = [group for group in groups if group.get("holder") == name]
    return list(dict.fromkeys(served for group in held for served in health.served(group)))


def _notices(moved: list[str], ended: list[str], how: str = "handed over") -> str:
    """What clients will notice."""
    moved = [name for name in moved if name not in ended]
    parts = [f"{', '.join(names)} {word}" for names, word in ((moved, how), (ended, "ends")) if names]
    return "; ".join(parts) or "nothing"


def _step(cluster: Cluster, node: str, action: str, is_together: bool) -> Step:
    state, trial = cluster.states[node], cluster.trials[node]
    moved = _held(cluster, state["node"]) if action == "restart" and state["running"] else []
    clients = _notices(moved, trial["ends"], "interrupted" if is_together else "handed over")
    does = f"{action}, all at once" if is_together and action != "start" else action
    return Step(node, does, brief(trial["reasons"]), clients)
