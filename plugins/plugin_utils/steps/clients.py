# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the nodes ask the services at the VIPs, for the actions that judge a cluster."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Optional

from ansible.errors import AnsibleActionFail

from ...module_utils.catalogue import clients, node_ports
from ...module_utils.catalogue.facts import Clients
from ...module_utils.host.client import Answer, Endpoint
from ...module_utils.pipeline.errors import ValidationError
from ...module_utils.pipeline.types import CommonState
from ...module_utils.pipeline.variables.clients import parse_client_ports
from ..variables.resolve import to_builtin
from .results import list_hosts, read_results
from .step import StepAction


def list_endpoints(action: StepAction, state_variable: str, client: str) -> list[Endpoint]:
    """Return what a host has to ask as a client."""
    if not (action.system.list_offers or action.system.list_client_ports):
        return []
    try:
        declared = _read_client_ports(action)
    except ValidationError:
        return []  # The step that judges the answers reports it, once.
    if action.system.list_offers:
        states = to_builtin(read_results(action, state_variable))
        return clients.list_endpoints(client, _list_offers(action, states), declared)
    ports = node_ports.read_preceding_ports(
        client,
        list_hosts(action),
        lambda host: _list_ports(action, to_builtin(read_results(action, state_variable, [host]))),
    )
    return node_ports.list_endpoints(client, ports, declared)


def ask_services(action: StepAction, state_variable: str) -> list[Answer]:
    """Return what this host gets as a client. No module runs if it has nothing to ask."""
    # The first host asks for the members that are not in the batch.
    hosts = [action.host, *action.others] if action.others and action.host == list_hosts(action)[0] else [action.host]
    endpoints = [endpoint for host in hosts for endpoint in list_endpoints(action, state_variable, host)]
    if not endpoints:
        return []
    result = action.run_module("steadfast.ha.cluster_client", {"endpoints": endpoints})
    if result.get("failed"):
        raise AnsibleActionFail(f"cannot ask the services as a client: {result.get('msg')}")
    answers: list[Answer] = to_builtin(result["answers"])
    return answers


def collect_clients(action: StepAction, states: Mapping[str, CommonState], answers_variable: str) -> Optional[Clients]:
    """Return the ``answers`` that the hosts have registered. Raises ValidationError if ``ha_client_ports`` is wrong."""
    if not (action.system.list_offers or action.system.list_client_ports):
        return None
    answers = {host: result["answers"] for host, result in read_results(action, answers_variable).items()}
    answers.update(dict.fromkeys(action.others, next(iter(answers.values()), [])))
    return Clients(_read_client_ports(action), answers, _list_offers(action, states), _list_ports(action, states))


def _read_client_ports(action: StepAction) -> clients.Declared:
    """Return the entries of ``ha_client_ports``. Raises ValidationError."""
    return parse_client_ports(to_builtin(action._templar.template(action.task_vars.get(clients.VARIABLE))))


def _list_offers(action: StepAction, states: Mapping[str, CommonState]) -> clients.Offers:
    list_offers = action.system.list_offers
    return {host: list_offers(state) for host, state in states.items() if list_offers and state["running"]}


def _list_ports(action: StepAction, states: Mapping[str, CommonState]) -> node_ports.Ports:
    """Return the client ports of each running node. Sorted, so that all steps agree on which node asks which."""
    list_ports = action.system.list_client_ports
    return {host: list_ports(states[host]) for host in sorted(states) if list_ports and states[host]["running"]}
