# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The state of each service on each node: ours as the host reports it, those of peers from their heartbeats.

A service is known by its name and not by its group, so these facts survive a reload that regroups or renames.
"""

from __future__ import annotations

from collections.abc import Iterable, Mapping
from typing import TypedDict

from ..config.model import Group
from ..protocol.events import ServiceState
from ..protocol.labels import make_service_id

#: The daemon has started or adopted the service, and no stop has succeeded since.
OWNED = frozenset(ServiceState) - {
    ServiceState.STOPPED,
    ServiceState.UNCHECKED,
    ServiceState.UNANSWERED,
    ServiceState.ABSENT,
    ServiceState.STRAY,
    ServiceState.WAITING,
}
#: The service serves clients.
SERVING = frozenset({ServiceState.RUNNING, ServiceState.KEPT, ServiceState.STRAY})
#: A stop has failed, and the service has been running ever since.
UNSTOPPABLE = frozenset({ServiceState.STUCK, ServiceState.KEPT})
#: The last status call found the service running, or a start or stop of it has not ended.
PRESENT = SERVING | {ServiceState.STUCK, ServiceState.CHANGING}
_BROKEN = frozenset({ServiceState.DEAD, ServiceState.ABSENT})


class GroupCondition(TypedDict):
    """``unstoppable``: a stop of a service of the group has failed. ``broken``: one of them is dead or absent."""

    unstoppable: bool
    broken: bool


class ServiceTable:
    """``here``: label -> state. ``peers``: peer -> service id -> state, kept when the peer falls silent."""

    def __init__(self, groups: Iterable[Group], here: Mapping[str, ServiceState]) -> None:
        self.here = dict(here)
        self.peers: dict[str, Mapping[str, ServiceState]] = {}
        #: Counts ``hbctl pause`` and ``hbctl resume`` in the cluster. The greatest count is in force; odd: paused.
        self.pause_count = 0
        #: label -> keys of the groups that have the service
        self.groups: dict[str, list[str]] = {}
        self._shared: frozenset[str] = frozenset()
        self.configure(groups)

    def configure(self, groups: Iterable[Group]) -> None:
        """Use these groups from now on."""
        self.groups = {}
        for group in groups:
            for label in dict.fromkeys(service.label() for service in group.services()):
                self.groups.setdefault(label, []).append(group.key)
        self._shared = frozenset(label for label, keys in self.groups.items() if len(keys) > 1)

    def is_paused(self) -> bool:
        """Return whether an operator has paused the recovery of services."""
        return self.pause_count % 2 == 1

    def is_shared(self, label: str) -> bool:
        """Return whether the service is in several groups. It may then run on several nodes."""
        return label in self._shared

    def list_exclusive(self, group: Group) -> list[str]:
        """Return the labels of the group's services that may run on only one node."""
        return [service.label() for service in group.services() if service.label() not in self._shared]

    def get_peer_state(self, peer: str, label: str) -> ServiceState | None:
        """Return the state that a peer last reported. None: it reports no services (a C daemon)."""
        states = self.peers.get(peer)
        return None if states is None else states.get(make_service_id(label), ServiceState.STOPPED)

    def forget_replaced(self, peer: str, live_peers: Iterable[str]) -> bool:
        """Discard a dead peer's states of the services that live nodes now run. Return True if they run all."""
        tables = [self.encode(), *(self.peers.get(name, {}) for name in live_peers)]
        replaced = {service for table in tables for service, state in table.items() if state in OWNED}
        if peer in self.peers:
            self.peers[peer] = {name: state for name, state in self.peers[peer].items() if name not in replaced}
        return replaced.issuperset(map(make_service_id, self.groups))

    def list_waiting(self) -> list[str]:
        """Return the labels of the local services that wait for permission to start."""
        return [label for label, state in self.here.items() if state is ServiceState.WAITING]

    def get_group_condition(self, group: Group, peer: str | None = None) -> GroupCondition:
        """Return the condition of a group's services on this node, or on ``peer``."""
        labels = [service.label() for service in group.services()] if self.here else []
        states = {self.here.get(label) if peer is None else self.get_peer_state(peer, label) for label in labels}
        return {"unstoppable": bool(states & UNSTOPPABLE), "broken": bool(states & _BROKEN)}

    def encode(self) -> dict[str, ServiceState]:
        """Return service id -> state for our heartbeats, without stopped services."""
        owned_last = sorted(self.here.items(), key=lambda item: item[1] in OWNED or item[1] is ServiceState.WAITING)
        return {make_service_id(label): state for label, state in owned_last if state is not ServiceState.STOPPED}
