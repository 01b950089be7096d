# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``ResourceManager``: it answers questions. It starts and stops nothing, because the daemon would not know of it."""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Sequence

from ....trust.commands import describe_unsafe_command
from ...config.load import load_directory
from ...config.model import Address, Group, Resource
from ...config.this_machine import ThisMachine
from ...host.process.worker import Outcome
from ...host.resources.agents import AgentNotFoundError, AgentPaths, Status, read_status
from .call import Call, Result

_LISTS = ("listkeys", "allkeys", "ourkeys", "otherkeys")
_STATES = ("status", "statgroup", "verifyallidle")
_MOVES = {"takegroup": "takeover", "givegroup": "standby"}


def run(call: Call) -> Result:
    """Answer a ResourceManager query from haresources and from this machine. The daemon need not run."""
    verb, argument = [*call.arguments, "", ""][:2]
    if verb in _MOVES:
        replacement = f"hbctl {_MOVES[verb]} {argument or 'GROUP'}"
        return Result(
            1, message=f"ResourceManager {verb} is not available: only the daemon moves groups. Use '{replacement}'"
        )
    if verb not in (*_LISTS, *_STATES):
        return Result(1, message=f"usage: ResourceManager {' | '.join((*_LISTS, *_STATES))} [NODE or RESOURCE]")
    groups = load_directory(call.config_directory).groups
    if verb in _STATES:
        return _query_state(
            groups, verb, argument, AgentPaths(ThisMachine(call.config_directory), call.config_directory)
        )
    try:
        return Result(0, _list_groups(groups, verb, argument))
    except re.error as error:
        return Result(1, message=f"invalid pattern '{argument}': {error}")


def _list_groups(groups: Sequence[Group], verb: str, pattern: str) -> tuple[str, ...]:
    if verb in ("listkeys", "allkeys"):
        nodes = re.compile(pattern if verb == "listkeys" else ".*", re.IGNORECASE)
        return tuple(group.key for group in groups if nodes.fullmatch(group.preferred))
    local_node = os.environ.get("HA_CURHOST", "").lower()
    selected = (group for group in groups if (group.preferred == local_node) == (verb == "ourkeys"))
    return tuple("".join(f"{resource.text} " for resource in group.resources) for group in selected)


def _query_state(groups: Sequence[Group], verb: str, argument: str, agent_paths: AgentPaths) -> Result:
    if verb == "verifyallidle":
        active = [group.key for group in groups if group.resources and _is_running(group.resources[0], agent_paths)]
        return Result(min(len(active), 255), message="\n".join(f"Resource {key} is active" for key in active))
    matches = [(group, resource) for group in groups for resource in group.resources if _has_name(resource, argument)]
    if not matches:
        return Result(3, message=f"'{argument}' is not in haresources")
    group, resource = matches[0]
    if verb == "status":
        return Result(0 if _is_running(resource, agent_paths) else 3)
    running = [_is_running(resource, agent_paths) for resource in group.resources]
    return Result(0, message="ALL" if all(running) else "SOME" if any(running) else "NONE")


def _has_name(resource: Resource, argument: str) -> bool:
    ip = re.sub(r"^IP\w+::|/.*", "", argument)
    return resource.text == argument or (isinstance(resource, Address) and resource.ip == ip)


def _is_running(resource: Resource, agent_paths: AgentPaths) -> bool:
    if isinstance(resource, Address):
        return agent_paths.machine.find_vip_label(resource) is not None
    try:
        agent = agent_paths.find_agent(resource)
        task = agent_paths.build_task(agent, "status", 0)
        if describe_unsafe_command(task.argv):
            return False
        process = subprocess.run(  # noqa: S603 - root's configuration names it
            task.argv, env=dict(task.env), timeout=task.timeout_s, capture_output=True, check=False
        )
    except (AgentNotFoundError, subprocess.TimeoutExpired):
        return False
    return read_status(agent, Outcome(process.returncode, process.stdout.decode(errors="replace"))) is Status.RUNNING
