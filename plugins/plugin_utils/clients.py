# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lets the nodes ask the services at the VIPs, for the actions that judge a cluster."""

from __future__ import annotations

from collections.abc import Mapping

from ansible.errors import AnsibleActionFail

from ..module_utils.host.client import Answer, Endpoint
from ..module_utils.pipeline import clients, node_ports, standby_config
from ..module_utils.pipeline.errors import ValidationError
from ..module_utils.pipeline.types import CommonState, Findings
from .results import list_hosts, read_results
from .step import StepAction, StepResult
from .variables import to_builtin


def list_endpoints(action: StepAction, state_variable: str) -> list[Endpoint]:
    """Return what this host has to ask as a client."""
    if not (action.system.list_offers or action.system.list_client_ports):
        return []
    try:
        declared = _read_client_ports(action)
    except ValidationError:
        return []  # The step that judges the answers reports it, once.
    if action.system.list_offers:
        states = to_builtin(read_results(action, state_variable))
        return clients.list_endpoints(action.host, _list_offers(action, states), declared)
    ports = node_ports.read_preceding_ports(
        action.host,
        list_hosts(action),
        lambda host: _list_ports(action, to_builtin(read_results(action, state_variable, [host]))),
    )
    return node_ports.list_endpoints(action.host, ports, declared)


def ask_services(action: StepAction, state_variable: str) -> list[Answer]:
    """Return what this host gets as a client. No module runs if it has nothing to ask."""
    endpoints = list_endpoints(action, state_variable)
    if not endpoints:
        return []
    result = action.run_module("steadfast.ha.cluster_client", {"endpoints": endpoints})
    if result.get("failed"):
        raise AnsibleActionFail(f"cannot ask the services as a client: {result.get('msg')}")
    answers: list[Answer] = to_builtin(result["answers"])
    return answers


def inspect_standby(action: StepAction, state_variable: str) -> StepResult:
    """Return ``config_tests`` and ``sockets`` of the module cluster_client, if this host would take over a service."""
    if not action.system.list_offers:
        return {}
    offers = _list_offers(action, to_builtin(read_results(action, state_variable)))
    units = standby_config.list_units(action.host, offers)
    has_services = any(offer["listeners"] for host, held in offers.items() if host != action.host for offer in held)
    reads_sockets = has_services and action.system.name in standby_config.STARTING_SYSTEMS
    if not units and not reads_sockets:
        return {}
    result = action.run_module("steadfast.ha.cluster_client", {"units": units, "read_sockets": reads_sockets})
    if result.get("failed"):
        raise AnsibleActionFail(f"cannot check whether the services would start: {result.get('msg')}")
    return {"config_tests": to_builtin(result["config_tests"]), "sockets": to_builtin(result["sockets"])}


def check_standbys(action: StepAction, states: Mapping[str, CommonState], answers_variable: str) -> Findings:
    """Judge what ``inspect_standby`` has returned on all hosts."""
    results = to_builtin(read_results(action, answers_variable))
    tests = standby_config.check_config_tests(
        {host: result.get("config_tests", {}) for host, result in results.items()}
    )
    sockets = {host: result.get("sockets", []) for host, result in results.items()}
    ports = standby_config.check_free_ports(_list_offers(action, states), sockets)
    return Findings([*tests.errors, *ports.errors], [*tests.warnings, *ports.warnings])


def check_answers(action: StepAction, states: Mapping[str, CommonState], answers_variable: str) -> Findings:
    """Judge the ``answers`` that the hosts have registered. Raises ValidationError if ``ha_client_ports`` is wrong."""
    if not (action.system.list_offers or action.system.list_client_ports):
        return Findings()
    answers = {host: result["answers"] for host, result in read_results(action, answers_variable).items()}
    if action.system.list_client_ports:
        return node_ports.check_ports(_list_ports(action, states), _read_client_ports(action), answers)
    return clients.check_clients(_list_offers(action, states), _read_client_ports(action), answers)


def is_check_waived(action: StepAction) -> bool:
    """Return whether the user has turned off the client check with an empty list. Raises ValidationError."""
    return _read_client_ports(action) == []


def _read_client_ports(action: StepAction) -> clients.Declared:
    """Return the entries of ``ha_client_ports``. Raises ValidationError."""
    return clients.parse_client_ports(to_builtin(action._templar.template(action.task_vars.get(clients.VARIABLE))))


def _list_offers(action: StepAction, states: Mapping[str, CommonState]) -> clients.Offers:
    list_offers = action.system.list_offers
    return {host: list_offers(state) for host, state in states.items() if list_offers and state["running"]}


def _list_ports(action: StepAction, states: Mapping[str, CommonState]) -> node_ports.Ports:
    """Return the client ports of each running node. Sorted, so that all steps agree on which node asks which."""
    list_ports = action.system.list_client_ports
    return {host: list_ports(states[host]) for host in sorted(states) if list_ports and states[host]["running"]}
