# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the health checks and cloud addresses of this node from the files of their agents."""

from __future__ import annotations

import os
import shlex
from collections.abc import Iterator
from xml.etree.ElementTree import Element

from ....host.files import read_text
from ....host.process import poll
from ....programs.user_commands import ask_status_command
from ..config.cib.elements import Primitive, list_primitives
from ..config.cib.group_agents import CHECK_AGENT, CLOUD_AGENT
from ..config.facts import AgentReport
from ..config.nodes import get_own_name
from ..types import State

STATE_DIR = "/run"
#: for the first call to the provider, just after a start or a move
_PATIENCE_S = 15


def list_agents(cib: Element, *agents: str) -> list[Primitive]:
    """Return the resources with one of these agents."""
    return [entry for entry in list_primitives(cib.findall("configuration/resources/*")) if entry.agent in agents]


def list_programs(primitive: Primitive) -> list[str]:
    """Return the programs that one of our agents runs. Their arguments are never shown."""
    if primitive.agent not in (CHECK_AGENT, CLOUD_AGENT):
        return []
    commands = [value for name, value in primitive.parameters.items() if name.endswith("command")]
    return [word for command in commands for word in shlex.split(command)[:1]]


def read_checks(state: State, cib: Element) -> Iterator[AgentReport]:
    """Yield each check that fails here, although it should pass."""
    running = [local for name, local in state["local"].items() if _runs_here(state, name)]
    for check in list_agents(cib, CHECK_AGENT):
        options = check.parameters
        summary, _newline, error = read_text(f"{STATE_DIR}/{check.name}").strip().partition("\n")
        is_holder = any(options.get("group") in local["containers"] for local in running)
        if not error or summary.startswith("passing") or (options.get("primary_only") == "true" and not is_holder):
            continue
        remedy = "Repair the service, or try the command as that user"
        if "unit" in options and not is_holder:
            if not summary.startswith("failing"):
                continue
            remedy = f"Repair {options['unit']} there, and run crm_resource --refresh --resource {check.name}"
        target = options.get("url", "").partition("?")[0] or "".join(list_programs(check))
        text = f"the health check {check.name} ({target}) fails as the user {options.get('user')}: {error}"
        yield AgentReport(name=check.name, text=text, remedy=remedy, is_holder=is_holder, is_unknown=False)


def read_cloud_addresses(state: State, cib: Element, *, asks_provider: bool) -> Iterator[AgentReport]:
    """Yield each address of this node that is not known to be routed here. Raises OSError."""
    for address in list_agents(cib, CLOUD_AGENT):
        if not _runs_here(state, address.name):
            continue
        error = _read_last_call(f"{STATE_DIR}/{address.name}")
        has_command = "status_command" in address.parameters
        is_unknown = not error and not (has_command and asks_provider)
        if is_unknown:
            error = "only verify runs the status_command" if has_command else "it has no status_command"
        if error := error or _ask_provider(address):
            remedy = f"The commands run as the user root. See journalctl -u {address.name}"
            yield AgentReport(name=address.name, text=error, remedy=remedy, is_holder=True, is_unknown=is_unknown)


def _runs_here(state: State, name: str) -> bool:
    return name in state["resources"] and get_own_name(state) in state["resources"][name]["nodes"]


def _read_last_call(path: str) -> str:
    has_ended = poll(lambda: os.path.exists(path), bool, _PATIENCE_S, 0.5)
    return read_text(path).strip() if has_ended else "assign_command has not ended yet"


def _ask_provider(address: Primitive) -> str:
    options = address.parameters
    return ask_status_command(shlex.split(options["status_command"]), float(options.get("seconds", "30")))
