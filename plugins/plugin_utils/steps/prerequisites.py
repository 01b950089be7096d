# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the pipeline of a system has to know about the role node in the same play."""

from __future__ import annotations

import math
from collections.abc import Sequence
from typing import Any, get_args

from ...module_utils.catalogue.facts import Machine, Member
from ...module_utils.node.member_ports import judge_exposure
from ...module_utils.node.plan import Details
from ...module_utils.node.prerequisites.networks import predict_interfaces
from ...module_utils.pipeline.inventory.clusters import list_clusters
from ...module_utils.pipeline.operations.maintenance import Members
from ...module_utils.pipeline.types import AnyCluster, Prerequisite, Variables
from ..runtime.ansible_internals import get_play_id
from ..runtime.inventory import open_inventory
from ..variables.resolve import to_builtin
from .results import read_results
from .step import StepAction


def is_dry_run(task_vars: Variables) -> bool:
    """Return whether the role node runs the system up to its plan, to find refusals before the first change."""
    return bool(task_vars.get("__node_is_checking"))


def _get_node_plan(action: StepAction) -> Variables:
    return {} if action.system.name == "node" else action.task_vars.get("__node_plan") or {}


def _is_applied(action: StepAction) -> bool:
    """Return whether the role node has carried out its plan."""
    return not is_dry_run(action.task_vars) and not action._task.check_mode and "config" in action.selected_tags


def _get_pending(action: StepAction) -> Details:
    nothing: Details = {"pending": [], "new_networks": {}, "lacks_user_packages": False}
    return nothing if _is_applied(action) else to_builtin(_get_node_plan(action).get("details", nothing))


def list_pending(action: StepAction) -> list[str]:
    """Return the prerequisites that may still be provided before the system is changed."""
    if action.system.name == "node":
        # It installs its own packages after a change of the network.
        configs = [result["config"] for result in read_results(action, "__node_render").values()]
        return ["network"] if any("network" in config["changes"] for config in configs) else []
    if is_dry_run(action.task_vars) and _has_tasks_between(action):
        return list(get_args(Prerequisite))
    return _get_pending(action)["pending"]


def can_install_first(action: StepAction) -> bool:
    """Return whether a dry run may install the system's packages, so that the program tests the files before a change.

    The program may need ``node_packages``, such as a repository or Java, or what other roles do before.
    """
    return not (action._task.check_mode or _get_pending(action)["lacks_user_packages"] or _has_tasks_between(action))


def _has_tasks_between(action: StepAction) -> bool:
    """Return whether other tasks run between node and this system. They may provide anything that is missing now."""
    return bool(action.task_vars.get("__node_has_tasks_between"))


def list_touched_clusters(action: StepAction, nodes: AnyCluster) -> list[Members]:
    """Return the clusters of the hosts that the role node is going to change, each with its hosts in this run."""
    changing = {host for host, validation in nodes.validations.items() if validation["is_pending"]}
    return [
        Members(system=cluster.system, hosts=[host for host in cluster.nodes if host in nodes.members])
        for cluster in list_clusters(open_inventory(action.task_vars))
        if not changing.isdisjoint(cluster.nodes)
    ]


def writes_hosts_file(action: StepAction) -> bool:
    """Return whether the role node keeps the members in /etc/hosts on any host."""
    values = action.task_vars.get("__node_values", {}).get("by_host", {})
    return any("hosts" in entry["wanted"] for entry in values.values())


def predict_state(action: StepAction, host: str, state: Any) -> Any:
    """Return a system's state with the interfaces that the role node is going to configure."""
    networks = _get_pending(action)["new_networks"].get(host)
    if networks is None:
        return state
    interfaces, default_interface = predict_interfaces(state.get("interfaces") or {}, networks)
    return {
        **state,
        "interfaces": interfaces,
        **({"default_interface": default_interface} if default_interface else {}),
    }


def check_role_in_play(action: StepAction) -> list[str]:
    """Return a warning if the system needs settings from the role node, and that role does not see the system."""
    name = action.system.name
    results = read_results(action, "__node_needs").values()
    if name == "node" or any(name in result["play"]["needs"] for result in results):
        return []
    if action.task_vars.get("__node_membership", {}).get("play") == get_play_id(action):
        return [
            f"steadfast.ha.node could not see that {name} follows, so it has not opened its ports or made its "
            "settings. Name both roles in one file, after the tasks that set their variables and conditions"
        ]
    needs = to_builtin(action._templar.template(action.task_vars.get(f"__{name}_needs", {})))
    settings = [
        setting
        for setting, value in needs.items()
        if value and setting not in ("addresses", "firewall", "names", "own_name")
    ]
    if not settings:
        return []
    return [
        f"{name} needs settings that this play does not make: {', '.join(settings)}. "
        f"List steadfast.ha.node and then steadfast.ha.{name} in this play, or make these settings yourself"
    ]


def predict_machine(action: StepAction, host: str, machine: Machine, members: Sequence[Member[Any, Any]]) -> Machine:
    """Return a machine as the role node is going to leave it. What cannot be predicted is left out, as not known."""
    pending = set(list_pending(action))
    predicted = machine.copy()
    predicted["interfaces"] = predict_state(action, host, machine)["interfaces"]
    if not pending.isdisjoint(["network", "hostname", "hosts"]):
        predicted["addresses"] = {}
    if not pending.isdisjoint(["network", "firewall", "last"]):
        predicted["closed_ports"] = {}
    if "sysctl" in pending:
        predicted["sysctl"] = {}
    if "updates" in pending:
        predicted["update_time"] = ""
    if "time" in pending:
        predicted["clock"] = [math.inf, -math.inf]
    state = read_results(action, "__node_state", [host]).get(host)
    config = read_results(action, "__node_render", [host]).get(host, {}).get("config")
    if state and config:
        predicted["exposures"] = {
            f"{exposure['rule']} {exposure['port']}": judge_exposure(exposure, to_builtin(state), config)
            for member in members
            for exposure in member.exposures
        }
    return predicted
