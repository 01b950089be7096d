# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A model of a rolling change: which instance serves what at each moment, and which others can take its users."""

from __future__ import annotations

from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from typing import Optional

from ..types import State
from .catalina.names import is_found_unit
from .catalina.types import InstanceState
from .catalina.war import to_context_path
from .mod_jk.types import WorkerState, WorkerUse
from .states import collect_instances

#: A pseudo context path that every instance in service has.
ANY_PATH = "*"


@dataclass(frozen=True)
class Batch:
    """Instances of one host that restart together. There are several if one needs a port that another has now."""

    host: str
    start: list[str]
    remove: list[str]

    @property
    def ids(self) -> list[str]:
        """``HOST/NAME`` of all instances that this batch stops."""
        return self.start + self.remove


class Rollout:
    """The instances after the batches so far, and the batches that are still to come."""

    def __init__(
        self,
        states: Mapping[str, State],
        targets: Mapping[str, InstanceState],
        workers: Mapping[str, Mapping[str, WorkerUse]],
        changing: Collection[str],
    ) -> None:
        """``targets``: each instance as it is at the end. ``workers``: those of each balancer at the end."""
        self.instances = collect_instances(states)
        self.targets = targets
        self.workers = workers
        self.live_workers: list[WorkerState] = [
            worker for state in states.values() if state["balancer"] for worker in state["balancer"]["workers"].values()
        ]
        self._restarted: set[str] = set()
        self.batches = [batch for host in states for batch in self._group_into_batches(host, changing)]

    def _group_into_batches(self, host: str, changing: Collection[str]) -> list[Batch]:
        """Return one batch for each changing instance of a host, or one for all if they need each other's ports."""
        start = [name for name in self.targets if name in changing and name.rpartition("/")[0] == host]
        blocking = [
            other
            for other, state in self.instances.items()
            if other.rpartition("/")[0] == host
            if any(name != other and set(self.targets[name]["ports"]) & set(state["ports"]) for name in start)
        ]
        replaced = {
            name: [
                other for other in blocking if set(self.targets[name]["ports"]) & set(self.instances[other]["ports"])
            ]
            for name in start
        }
        # In an adoption, each instance needs only the ports of the Tomcat that it replaces.
        if all(map(is_found_unit, blocking)) and sum(map(len, replaced.values())) == len(blocking):
            return [Batch(host, [name], others) for name, others in replaced.items()]
        return [Batch(host, start, [name for name in blocking if name not in self.targets])]

    def finish(self, batch: Batch) -> None:
        """Update the model: the instances of this batch have restarted with their new settings."""
        self.batches.remove(batch)
        self.instances.update({name: self.targets[name] for name in batch.start})
        self._restarted.update(batch.start)

    def find_serving_state(self, name: str) -> Optional[InstanceState]:
        """Return the present state of an instance, also under its former name, or None if it does not answer."""
        former_names = {
            new: old
            for batch in self.batches
            for new, old in zip((name for name in batch.start if name not in self.instances), batch.remove)
        }
        state = self.instances.get(former_names.get(name, name))
        return state if state and state["answers"] else None

    def has_new_replication(self, name: str) -> bool:
        """Return whether an instance will get other settings for session replication."""
        state = self.find_serving_state(name)
        target = self.targets[name]
        return state is not None and (state["replication"], state["receiver"]) != (
            target["replication"],
            target["receiver"],
        )

    def list_replaced_versions(self, name: str) -> list[str]:
        """Return the applications that an instance loses for another version, unless they have no sessions.

        Sessions belong to the name with its version, not to the path.
        """
        state = self.find_serving_state(name)
        if state is None:
            return []
        target = self.targets[name]
        counts = state["copies"]["session_counts"] if state["copies"] else {}
        return [
            application
            for application in state["applications"]
            if application not in target["applications"] and to_context_path(application) in target["paths"]
            if counts.get(application) != 0
        ]

    def list_asynchronous_instances(self) -> list[str]:
        """Return the instances that copy a session only after the answer."""
        return [name for name, state in self.instances.items() if state["is_asynchronous"]]

    def list_clustered_instances(self) -> list[str]:
        """Return the instances that run now, and that have the settings with which all will share sessions."""
        return [
            name
            for name in dict.fromkeys([*self.instances, *self.list_successors()])
            if name in self.targets and (state := self.find_serving_state(name))
            if state["replication"] and not self.has_new_replication(name)
        ]

    def list_successors(self) -> list[str]:
        """Return the instances that have yet to take the place of a Tomcat that the role has not made."""
        return [name for batch in self.batches if any(map(is_found_unit, batch.remove)) for name in batch.start]

    def reports_members(self, name: str) -> bool:
        """Return whether an instance reports its members now. One that the role has not made does not."""
        return name in self._restarted or (name in self.instances and self.instances[name]["membership"] is not None)

    def find_workers(self, balancer: str, ids: Collection[str]) -> dict[str, WorkerUse]:
        """Return the workers of a balancer for these instances."""
        return {name: use for name, use in self.workers[balancer].items() if use["instance"] in ids}

    def list_served_paths(self, ids: Sequence[str]) -> set[str]:
        """Return the context paths that these instances serve now, with ``ANY_PATH`` if they are in service."""
        states = [self.instances[name] for name in ids if name in self.instances]
        in_service = [state for state in states if state["answers"] and (state["serves"] or not state["paths"])]
        return {path for state in in_service for path in (ANY_PATH, *state["serves"])}

    def list_spare_instances(self, ids: Sequence[str], path: str) -> list[str]:
        """Return the other instances that serve a path, and that each balancer reaches and sends new users to."""
        balancers = [host for host in self.workers if self.find_workers(host, ids)] or list(self.workers)
        unreachable = [(worker["address"], worker["port"]) for worker in self.live_workers if not worker["answers"]]
        spares = []
        for name in self.targets:
            state = self.find_serving_state(name)
            if name in ids or state is None or path not in (ANY_PATH, *state["serves"]):
                continue
            is_reached = name in self._restarted or (state["address"], state["port"]) not in unreachable
            uses = [self.find_workers(host, [name]).values() for host in balancers]
            if is_reached and all(any(use["activation"] == "active" for use in host_uses) for host_uses in uses):
                spares.append(name)
        return spares

    def list_unserved_paths(self, ids: Sequence[str]) -> list[str]:
        """Return the paths that end when these instances stop, although the inventory has other instances for them."""
        elsewhere = {
            ANY_PATH,
            *(path for name in self.targets if name not in ids for path in self.targets[name]["paths"]),
        }
        return sorted(
            path for path in self.list_served_paths(ids) & elsewhere if not self.list_spare_instances(ids, path)
        )
