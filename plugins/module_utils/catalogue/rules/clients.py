# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The rule that the client is the judge."""

from __future__ import annotations

from collections.abc import Iterator
from typing import Any

from ..clients import VARIABLE, check_clients
from ..facts import AnyFacts
from ..finding import Outcome
from ..node_ports import check_ports
from ..rule import Rule


def _check_answers(facts: AnyFacts) -> Iterator[Outcome]:
    clients = facts.clients
    if clients.offers:
        yield from check_clients(clients.offers, clients.declared, clients.answers)
    yield from check_ports(clients.ports, clients.declared, clients.answers)


#: for systems with ``System.list_offers`` or ``System.list_client_ports``
CLIENTS_NOT_SERVED: Rule[Any, Any] = Rule(
    "clients-not-served",
    "high",
    "service",
    needs=["runtime", "clients"],
    check=_check_answers,
    title="A node that asks as a client gets no answer",
    consequence="Clients are not served",
    remedy=f"Look at the service and at the firewall. If clients use other ports, name them in {VARIABLE}",
    source="a request from another node",
)
