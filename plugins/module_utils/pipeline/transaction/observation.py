# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Notes what serves before a change."""

from __future__ import annotations

from collections.abc import Collection, Iterator, Mapping, Sequence
from typing import Optional, TypedDict

from ...catalogue import clients as vip_clients
from ...catalogue.facts import Clients
from ...catalogue.finding import Finding
from ...host.client import Answer, Endpoint
from ..planning.baseline import identify_finding
from ..types import CommonState

#: These say that the service behind a VIP does not work.
_SERVICE_DOWN = ("clients-not-served", "check-fails-everywhere", "service-down", "resource-unhealthy")


class Request(TypedDict):
    """What a node has asked as a client, and was served."""

    client: str
    #: at a VIP: the unit or resource that answers. Otherwise ''.
    service: str
    endpoint: Endpoint


class Observation(TypedDict):
    """What a cluster does for its clients."""

    requests: list[Request]
    #: What verify would fail for, by ``identify_finding``. Without any, the cluster could lose a node.
    errors: list[str]
    #: See ``Plan.new_members``. They do not run before their step, or after a way back. The last check judges them.
    new_members: list[str]
    #: running host -> its problems
    problems: dict[str, list[str]]
    #: whether no client is served, so that a change can do no harm
    is_down: bool


def observe(
    states: Mapping[str, CommonState],
    clients: Optional[Clients],
    errors: Sequence[Finding],
    new_members: Sequence[str] = (),
    *,
    has_holder: bool = False,
) -> Observation:
    """Return the observation. ``errors`` are those that verify would report. ``has_holder``: whether a VIP is up."""
    requests = list(_list_served_requests(clients or Clients()))
    running = {host: state for host, state in states.items() if state["running"]}
    # Another VIP may be down, while one without a port to ask serves.
    has_outage = any(finding.rule in _SERVICE_DOWN if has_holder else finding.is_outage_now for finding in errors)
    return Observation(
        requests=requests,
        errors=[identify_finding(finding) for finding in errors],
        new_members=list(new_members),
        problems={host: list(state["problems"]) for host, state in running.items()},
        is_down=not running or (not requests and has_outage),
    )


def _list_served_requests(clients: Clients) -> Iterator[Request]:
    """A port that one node does not reach is left out for all: after a move, the holder asks from outside."""
    failing = [get_endpoint(answer) for answers in clients.answers.values() for answer in answers if answer["error"]]
    for client, answers in clients.answers.items():
        for endpoint in map(get_endpoint, answers):
            if endpoint not in failing:
                service = vip_clients.find_service(clients.offers, endpoint)
                yield Request(client=client, service=service, endpoint=endpoint)


def get_endpoint(answer: Answer) -> Endpoint:
    """Return what was asked."""
    endpoint = Endpoint(address=answer["address"], port=answer["port"])
    return {**endpoint, "url": answer["url"]} if "url" in answer else endpoint


def leave_out_ending(observation: Observation, ending: Collection[str]) -> Observation:
    """Return the observation without the requests to what the inventory has removed. See ``Plan.ending``."""
    names = set(map(_shorten_name, ending))

    def is_ending(request: Request) -> bool:
        address, port = request["endpoint"]["address"], request["endpoint"]["port"]
        return not names.isdisjoint((_shorten_name(request["service"]), address, f"{address}:{port}", f":{port}"))

    return {**observation, "requests": [request for request in observation["requests"] if not is_ending(request)]}


def _shorten_name(name: str) -> str:
    """A unit has several spellings, and an address may have its prefix length."""
    return name.removeprefix("systemd:").removesuffix(".service").partition("/")[0]
