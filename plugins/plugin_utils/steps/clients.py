# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the nodes ask the services at the VIPs, for the actions that judge a cluster."""

from __future__ import annotations

from collections.abc import Callable, Mapping, Sequence
from typing import Optional, Union

from ansible.errors import AnsibleActionFail

from ...module_utils.catalogue import clients, node_ports
from ...module_utils.catalogue.facts import Clients
from ...module_utils.host.client import TIMEOUT_S, Answer, Endpoint
from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.types import CommonState
from ...module_utils.pipeline.variables.clients import parse_client_ports
from ..variables.resolve import to_builtin
from .cluster import collect_others
from .results import ClientResult, FilesResult
from .step import StepAction

#: Returns the states of those of these hosts that have one.
ReadStates = Callable[[Sequence[str]], Mapping[str, CommonState]]


def _list_endpoints(action: StepAction, read_states: ReadStates, client: str) -> list[Endpoint]:
    """Return what a host has to ask as a client."""
    try:
        declared = _read_client_ports(action)
    except ValidationError:
        return []  # The step that judges the answers reports it, once.
    hosts = [*action.hosts, *collect_others(action)]
    if action.system.list_offers:
        return clients.list_endpoints(client, _list_offers(action, read_states(hosts)), declared)
    ports = node_ports.read_preceding_ports(client, hosts, lambda host: _list_ports(action, read_states([host])))
    return node_ports.list_endpoints(client, ports, declared)


def list_own_endpoints(action: StepAction, read_states: ReadStates) -> list[Endpoint]:
    """Return what this host has to ask as a client."""
    if not (action.system.list_offers or action.system.list_client_ports):
        return []
    # The first host asks for the members that are not in the batch.
    hosts = [action.host, *action.others] if action.host == action.hosts[0] else [action.host]
    return [endpoint for host in hosts for endpoint in _list_endpoints(action, read_states, host)]


def ask_services(action: StepAction, read_states: ReadStates) -> list[Answer]:
    """Return what this host gets as a client. No module runs if it has nothing to ask."""
    return ask_endpoints(action, list_own_endpoints(action, read_states))


def ask_endpoints(
    action: StepAction, endpoints: Sequence[Endpoint], timeout_s: float = TIMEOUT_S, *, as_new_client: bool = False
) -> list[Answer]:
    """Return what this host gets there. No module runs for an empty list."""
    if not endpoints:
        return []
    arguments = {"endpoints": endpoints, "timeout": timeout_s, "as_new_client": as_new_client}
    result = action.run_module("steadfast.ha.cluster_client", arguments)
    if result.get("failed"):
        raise AnsibleActionFail(f"cannot ask the services as a client: {result.get('msg')}")
    answers: list[Answer] = to_builtin(result["answers"])
    return answers


def collect_clients(
    action: StepAction, states: Mapping[str, CommonState], results: Mapping[str, Union[ClientResult, FilesResult]]
) -> Optional[Clients]:
    """Return the answers in the results of the hosts. Raises ValidationError if ``ha_client_ports`` is wrong."""
    if not (action.system.list_offers or action.system.list_client_ports):
        return None
    answers = {host: to_builtin(result["answers"]) for host, result in results.items() if "answers" in result}
    answers.update(dict.fromkeys(action.others, next(iter(answers.values()), [])))
    return Clients(_read_client_ports(action), answers, _list_offers(action, states), _list_ports(action, states))


def _read_client_ports(action: StepAction) -> clients.Declared:
    """Return the entries of ``ha_client_ports``. Raises ValidationError."""
    return parse_client_ports(action.read_variable(clients.VARIABLE))


def _list_offers(action: StepAction, states: Mapping[str, CommonState]) -> clients.Offers:
    list_offers = action.system.list_offers
    return {host: list_offers(state) for host, state in states.items() if list_offers and state["running"]}


def _list_ports(action: StepAction, states: Mapping[str, CommonState]) -> node_ports.Ports:
    """Return the client ports of each running node. Sorted, so that all steps agree on which node asks which."""
    list_ports = action.system.list_client_ports
    return {host: list_ports(states[host]) for host in sorted(states) if list_ports and states[host]["running"]}
