# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks the prerequisites of the nodes: after a change those of that run, and in verify all."""

from __future__ import annotations

import contextlib

from ansible.errors import AnsibleError

from ...module_utils.host.process import poll
from ...module_utils.node import health
from ...module_utils.node.request import list_requested
from ...module_utils.node.types import Params, State
from ...module_utils.pipeline.errors import format_list
from ..runtime.output import print_section, print_warning
from ..variables.resolve import to_builtin
from .prerequisites import read_node_state
from .results import HEALTH, HOST, NODE_STATE, TaskResult
from .step import StepAction


class NodeHealth(TaskResult):
    """The verdict about all nodes."""

    error: str
    summary: str
    hosts: list[str]


def wait_for_node(action: StepAction, *, is_strict: bool) -> State:
    """Return the state of this node when it has no problems, or when the time is up. Raises AnsibleActionFail."""
    if is_strict:
        seconds = float(action.read_variable("__maintain_wait", 0))
        return poll(lambda: read_node_state(action, {}), _is_healthy, seconds, 1)
    params: Params = to_builtin(HOST.get(action.task_vars)["node"]["params"])

    def read_state() -> State:
        return health.restrict(read_node_state(action, list_requested(params, ())), params["scope"])

    return poll(read_state, _is_healthy, params["settle_timeout"], 1)


def _is_healthy(state: State) -> bool:
    return not health.find_node_problems(state)


def judge_nodes(action: StepAction, *, is_strict: bool) -> NodeHealth:
    """Runs once, and therefore it never fails. ``is_strict``: each problem is an error."""
    if action.current_pass and HEALTH.get(action.task_vars).get("verdict") == "unhealthy":
        return {"error": "", "summary": "", "hosts": []}  # A rescue keeps its hosts in the play.
    states: dict[str, State] = to_builtin(NODE_STATE.collect(action.task_vars, action.hosts))
    results = HOST.collect(action.task_vars, states)
    params = {host: to_builtin(result["node"]["params"]) for host, result in results.items() if "node" in result}
    problems = health.find_problems(states, params)
    if is_strict:
        for host, state in states.items():
            # A value may need facts or variables that only the provisioning play has.
            with contextlib.suppress(AnsibleError):
                missing = health.find_never_applied(action.task_vars["hostvars"][host], state)
                problems += [f"{host}: {problem}" for problem in missing]
    fatal = problems if is_strict else health.find_fatal_problems(states)
    summary = health.summarize(states)
    is_verdict = is_strict and not action.stage and not fatal
    if "__maintain_node" not in action.task_vars and not is_verdict:
        print_section("Nodes", summary)
    for problem in problems:
        if problem not in fatal:
            print_warning(problem)
    error = format_list("The nodes are not healthy.", fatal) if fatal else ""
    return {"error": error, "summary": summary, "hosts": action.hosts}
