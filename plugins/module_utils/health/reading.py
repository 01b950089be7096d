# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads one cluster on this node, as root."""

from __future__ import annotations

import glob
import importlib
import secrets
import subprocess
from collections.abc import Sequence
from typing import Any

from ..catalogue.clients import list_endpoints
from ..catalogue.facts import Clients, Member
from ..catalogue.machine import build_query, read_machine
from ..catalogue.monitor import Monitor
from ..host.client import ask_services
from ..host.inspection import Inspector
from ..host.process import HostError
from ..parsing.text import decode_text
from ..pipeline.errors import ValidationError
from ..pipeline.operations import lock
from ..trust.commands import describe_unsafe_command
from .judge import Judgement, Reading, judge_node
from .settings import Settings


def load_monitor(system: str) -> Monitor[Any]:
    """Only this system is imported, because that takes most of the time of a run."""
    monitor: Monitor[Any] = importlib.import_module(f"..systems.{system}.read.monitor", __package__).MONITOR
    return monitor


def is_changing() -> bool:
    """Return whether a run or a drill has a lock here. That of another system counts: one may carry the other."""
    return any(map(lock.is_held, glob.glob(lock.Lock("*", "", "").path)))


def check_cluster(settings: Settings) -> Judgement:
    """Read this node, and judge it. Raises HostError. Neither that nor the result has a secret."""
    node = Inspector.for_module(_run_command, secrets.token_hex(16))
    try:
        monitor = load_monitor(settings["system"])
        was_changing = is_changing()
        state = monitor.read_state(node, settings["arguments"])
        members = monitor.list_members(state)
        machine = read_machine(node, build_query(members))
        clients = _ask_as_client(settings, members)
        reading = Reading(members, monitor.list_services(state), machine, clients, was_changing or is_changing())
        judgement = judge_node(monitor, settings, reading)
    except ValidationError as error:
        raise HostError(node.mask(str(error))) from None
    except Exception as error:  # A daemon can answer anything.
        raise HostError(node.describe_error(error)) from None
    for finding in judgement.verdict["findings"]:
        finding["message"] = node.mask(finding["message"])
    judgement.verdict["not_checked"] = [node.mask(text) for text in judgement.verdict["not_checked"]]
    return judgement._replace(error=node.mask(judgement.error))


def _ask_as_client(settings: Settings, members: Sequence[Member[Any, Any]]) -> Clients:
    """A holder asks the services at its own VIPs."""
    held = [offer for member in members for offer in member.offers]
    if not held:
        return Clients()
    node = settings["node"]
    declared = settings["client_ports"]
    if declared:
        addresses = {"", *(address for offer in held for address in offer["addresses"])}
        declared = [endpoint for endpoint in declared if endpoint["address"] in addresses]
    offers = {node: held}
    return Clients(declared, {node: ask_services(list_endpoints(node, offers, declared))}, offers)


def _run_command(command: Sequence[str]) -> tuple[int, str, str]:
    """The same as ``NodeModule.run_command``."""
    if reason := describe_unsafe_command(command, search_path=""):
        return 126, "", f"it is not run as root, because {reason}"
    result = subprocess.run(  # noqa: S603 - the rule has judged the command
        command, stdin=subprocess.DEVNULL, capture_output=True, check=False
    )
    return result.returncode, decode_text(result.stdout), decode_text(result.stderr)
