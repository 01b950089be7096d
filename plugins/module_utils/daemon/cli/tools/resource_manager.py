# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""``ResourceManager``: it answers questions. It starts and stops nothing, because the daemon would not know of it."""

from __future__ import annotations

import os
import re
import subprocess
from collections.abc import Sequence

from ...config.load import load_directory
from ...config.model import Address, Group, Resource
from ...config.this_machine import ThisMachine
from ...host.process.worker import Outcome
from ...host.resources.agents import AgentNotFoundError, Status, Toolbox, read_status
from .call import Call, Result

_LISTS = ("listkeys", "allkeys", "ourkeys", "otherkeys")
_STATES = ("status", "statgroup", "verifyallidle")
_MOVES = {"takegroup": "takeover", "givegroup": "standby"}


def run(call: Call) -> Result:
    """From haresources and from this machine: the daemon need not run."""
    verb, word = [*call.arguments, "", ""][:2]
    if verb in _MOVES:
        use = f"hbctl {_MOVES[verb]} {word or 'GROUP'}"
        return Result(1, message=f"ResourceManager {verb} is not available: only the daemon moves groups. Use '{use}'")
    if verb not in (*_LISTS, *_STATES):
        return Result(1, message=f"usage: ResourceManager {' | '.join((*_LISTS, *_STATES))} [NODE or RESOURCE]")
    groups = load_directory(call.config_directory).groups
    if verb in _STATES:
        return _state(groups, verb, word, Toolbox(ThisMachine(call.config_directory), call.config_directory))
    try:
        return Result(0, _listed(groups, verb, word))
    except re.error as error:
        return Result(1, message=f"invalid pattern '{word}': {error}")


def _listed(groups: Sequence[Group], verb: str, pattern: str) -> tuple[str, ...]:
    if verb in ("listkeys", "allkeys"):
        nodes = re.compile(pattern if verb == "listkeys" else ".*", re.IGNORECASE)
        return tuple(group.key for group in groups if nodes.fullmatch(group.preferred))
    here = os.environ.get("HA_CURHOST", "").lower()
    chosen = (group for group in groups if (group.preferred == here) == (verb == "ourkeys"))
    return tuple("".join(f"{resource.text} " for resource in group.resources) for group in chosen)


def _state(groups: Sequence[Group], verb: str, word: str, tools: Toolbox) -> Result:
    if verb == "verifyallidle":
        active = [group.key for group in groups if _runs(group.resources[0], tools)]
        return Result(min(len(active), 255), message="\n".join(f"Resource {key} is active" for key in active))
    named = [(group, resource) for group in groups for resource in group.resources if _is_called(resource, word)]
    if not named:
        return Result(3, message=f"'{word}' is not in haresources")
    group, resource = named[0]
    if verb == "status":
        return Result(0 if _runs(resource, tools) else 3)
    found = [_runs(resource, tools) for resource in group.resources]
    return Result(0, message="ALL" if all(found) else "SOME" if any(found) else "NONE")


def _is_called(resource: Resource, word: str) -> bool:
    ip = re.sub(r"^IP\w+::|/.*", "", word)
    return resource.text == word or (isinstance(resource, Address) and resource.ip == ip)


def _runs(resource: Resource, tools: Toolbox) -> bool:
    if isinstance(resource, Address):
        return tools.machine.label_of(resource) is not None
    try:
        agent = tools.find(resource)
        task = tools.task(agent, "status", 0)
        done = subprocess.run(task.argv, env=dict(task.env), timeout=task.timeout_s, capture_output=True, check=False)
    except (AgentNotFoundError, subprocess.TimeoutExpired):
        return False
    return read_status(agent, Outcome(done.returncode, done.stdout.decode(errors="replace"))) is Status.RUNNING
