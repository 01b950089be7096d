# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The steps for the prerequisites of a node. The role of a system runs them for its settings, and node for chores."""

from __future__ import annotations

import dataclasses
import time
from collections.abc import Mapping, Sequence
from pathlib import Path

from ansible.errors import AnsibleActionFail

from ...module_utils.catalogue.finding import Finding
from ...module_utils.node.config import render_config
from ...module_utils.node.params import PlayInput, parse_params
from ...module_utils.node.plan import list_packages
from ...module_utils.node.request import list_requested
from ...module_utils.node.types import NodeCluster, Params, State
from ...module_utils.pipeline.errors import raise_errors
from ...module_utils.pipeline.types import Cluster, CommonValidation, Host, HostInput, Variables, build_nodes
from ..runtime.ansible_internals import get_raw_variables, load_yaml_file
from ..runtime.no_log import Result
from ..variables.distributions import check_family, list_distribution_options
from ..variables.resolve import ROLES, load_options, resolve_variables, to_builtin
from .checks import NodeChecker
from .results import FILES, HOST, MEMBER, VALUES, NodeFiles, NodeResult
from .step import StepAction, explain_failure

#: the subsets of facts that the defaults of the ``node_*`` variables use
FACTS = ("distribution", "network", "platform")
_ROLE = ROLES / "node"


def add_node_defaults(action: StepAction) -> None:
    """Let the ``node_*`` variables work without the role node."""
    defaults, variables = (load_yaml_file(action, str(_ROLE / name / "main.yml")) for name in ("defaults", "vars"))
    action.add_defaults({**defaults, **variables})


def resolve_node_variables(action: StepAction) -> Variables:
    """Return the ``node_*`` variables by their full names. Raises ValidationError."""
    check_family(action.task_vars["ansible_facts"])
    options = {**list_distribution_options(["node"]), **load_options(["node"])}
    return resolve_variables(options, action.task_vars, action._templar.template)


def describe_play(action: StepAction, scope: Sequence[str]) -> PlayInput:
    """Return the input of a role that has no needs of its own."""
    inventory = get_raw_variables(action.task_vars["hostvars"], action.host)
    return PlayInput(
        scope=list(scope),
        needs={},
        clusters=to_builtin(MEMBER.get(action.task_vars)["clusters"]),
        # A playbook of the collection may need more ports, as for qnetd.
        openings=action.read_variable("__node_openings_of_play", []),
        cluster_names=action.read_variable("__node_cluster_names", {}),
        play_variables=[name for name in ("sysctl", "firewall_openings") if f"node_{name}" not in inventory],
        is_limited=bool(action.task_vars.get("ansible_limit")),
        client_ports=action.read_variable("ha_client_ports"),
    )


def parse_node_params(action: StepAction, variables: Variables, play: PlayInput) -> Params:
    """Check the variables. Raises ValidationError."""
    unprefixed = {name.removeprefix("node_"): value for name, value in variables.items()}
    host_input = HostInput(
        variables={**unprefixed, "host": action.host, "play": play},
        group_names=[],
        read_node_file=lambda _path: b"",
        read_local_file=lambda name: Path(_ROLE, "files", name).read_bytes(),
    )
    return parse_params(host_input)


def read_node(action: StepAction, variables: Variables, play: PlayInput) -> NodeResult:
    """For the role node: check the variables, and read the node. Raises ValidationError and AnsibleActionFail."""
    params = parse_node_params(action, variables, play)
    return NodeResult(variables=variables, params=params, state=read_node_state(action, list_requested(params, ()), ""))


def read_node_state(action: StepAction, requested: Mapping[str, Sequence[str]], system: str | None = None) -> State:
    """Run the module node_info. Raises AnsibleActionFail, and ValidationError if ``system`` must not be changed."""
    started = time.time()
    result = action.run_module("steadfast.ha.node_info", {"requested": requested, "system": system})
    if result.get("failed"):
        raise AnsibleActionFail(explain_failure(result))
    return parse_node_state(result, started, time.time())


def parse_node_state(result: Result, started: float, ended: float) -> State:
    """Return the state in a result of node_info, which was read between these times. Raises ValidationError."""
    raise_errors(result.get("refusals", ()))
    state: State = to_builtin({key: value for key, value in result.items() if key != "health_command"})
    # With this, the clocks of the nodes can be compared.
    state["read_between"] = [started, ended]
    return state


def collect_nodes(action: StepAction) -> NodeCluster:
    """Return the hosts of this task. Params and states also have their members that earlier plays have read."""
    results = HOST.collect(action.own_vars, action.hosts)
    batch = {host: result["node"] for host, result in results.items() if "node" in result}
    others = {member for node in batch.values() for member in node["params"]["members"]} - set(batch)
    earlier = HOST.collect(action.own_vars, sorted(others))
    nodes = {**{host: result["node"] for host, result in earlier.items() if "node" in result}, **batch}
    params = {host: to_builtin(node["params"]) for host, node in nodes.items()}
    return Cluster(list(batch), build_nodes(params, {host: to_builtin(node["state"]) for host, node in nodes.items()}))


def render_node(action: StepAction, checker: NodeChecker) -> NodeFiles:
    """Return the changes of this node, with its packages checked. Raises ValidationError."""
    node: NodeResult = to_builtin(HOST.get(action.task_vars)["node"])
    values = to_builtin(VALUES.get(action.task_vars)["node"][action.host])
    config = render_config(Host(node["params"], node["state"], values))
    validation = CommonValidation(
        errors=[],
        findings=list(config["findings"]),
        unmet=[],
        warnings=[],
        is_pending=bool(config["changes"]),
        diffs=config["diffs"],
    )
    checker.check_packages(list_packages(node["params"], config), validation)
    return NodeFiles(config=config, validation=validation)


def collect_node_changes(action: StepAction) -> NodeCluster:
    """Return ``collect_nodes`` with the results of all steps before the plan."""
    results = FILES.collect(action.own_vars, action.hosts)
    files = {host: to_builtin(result["node"]) for host, result in results.items() if "node" in result}
    cluster = collect_nodes(action).add_results(
        values=to_builtin(VALUES.get(action.own_vars).get("node", {})),
        config={host: entry["config"] for host, entry in files.items()},
        validation={host: entry["validation"] for host, entry in files.items()},
    )
    return dataclasses.replace(cluster, members=[host for host in cluster.members if host in files])


def list_gate_findings(cluster: NodeCluster) -> list[Finding]:
    """Return what the gates have found in the changes of single nodes."""
    return [Finding(**data) for node in cluster.validated.values() for data in node.validation["findings"]]
