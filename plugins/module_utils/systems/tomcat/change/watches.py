# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plans the watches of a rolling change. They ask for what has to serve while only some instances have the change."""

from __future__ import annotations

from collections.abc import Sequence
from dataclasses import replace
from typing import Optional

from ....pipeline.plan import Step
from ....pipeline.transaction.interface import plan_watch
from ..config.mod_jk.parser import parse_rendered
from ..config.mod_jk.types import BalancerState, ExpectedBalancer, Page, WorkerUse
from ..config.rollout import Batch, Rollout
from ..types import Expected, InfoArguments, TomcatCluster


def plan_node_watch(step: Step, host: str, arguments: InfoArguments, seconds: float = 0) -> Step:
    """Return the part that one host has in the watch of a step."""
    return replace(plan_watch(step, seconds, expected=arguments), host=host)


class Watches:
    """Follows the model of a change. A host that it has not touched yet is judged by the record of the last run."""

    def __init__(self, cluster: TomcatCluster, rollout: Rollout) -> None:
        self._cluster = cluster
        self._rollout = rollout
        self._is_serving = any(state["answers"] for state in rollout.instances.values())
        #: whether old and new instances share their sessions
        self._shares_sessions = not any(
            rollout.has_new_replication(name) or rollout.list_replaced_versions(name) for name in rollout.targets
        )
        #: balancer -> the index of the files that it has loaded
        self._loaded: dict[str, int] = {}
        self._restarted: set[str] = set()
        self._failing: set[str] = set()

    def note_load(self, balancer: str, files_index: int) -> None:
        """Update the model."""
        self._loaded[balancer] = files_index

    def note_restart(self, batch: Batch, failing: Sequence[str]) -> None:
        """Update the model. ``failing`` are the pages that need not answer."""
        self._restarted.update(batch.start)
        self._failing.update(failing)

    def compute_seconds(self, batch: Batch) -> float:
        """Return how long new timers of these instances need to drop a peer. Ask before they have restarted."""
        rollout = self._rollout
        timeouts = [
            rollout.targets[name]["peer_timeout_ms"]
            for name in batch.start
            if (state := rollout.find_serving_state(name))
            if state["peer_timeout_ms"] != rollout.targets[name]["peer_timeout_ms"] or rollout.has_new_replication(name)
        ]
        return max(timeouts, default=0) / 1000

    def plan(self, step: Step, seconds: float = 0) -> list[Step]:
        """Return the steps that judge the turn of a step. None while a changed host has an instance to repair."""
        hosts = {*self._loaded, *(name.rpartition("/")[0] for name in self._restarted)}
        sick = self._list_sick_instances()
        if any(name.rpartition("/")[0] in hosts for name in sick):
            return []
        watches = []
        for host, node in self._cluster.nodes.items():
            if host in hosts:
                absent = [*node.values["absent"], *sick]
                arguments = InfoArguments(expected=self._build_expected(host), absent=absent)
                watches.append(plan_node_watch(step, host, arguments, seconds))
        return watches

    def plan_last(self, step: Step) -> list[Step]:
        """Return the steps that judge a change of all instances at once."""
        if not self._is_serving:
            return []
        return [
            plan_node_watch(step, host, InfoArguments(expected=node.config["expected"], absent=node.values["absent"]))
            for host, node in self._cluster.nodes.items()
        ]

    def _list_sick_instances(self) -> list[str]:
        instances = self._rollout.instances
        return [name for name, state in instances.items() if state["problems"] and not state["is_stopped_by_hand"]]

    def _list_pending_instances(self) -> list[str]:
        return [name for batch in self._rollout.batches for name in batch.start]

    def _build_expected(self, host: str) -> Expected:
        node = self._cluster.nodes[host]
        expected = node.config["expected"]
        clustered = self._rollout.list_clustered_instances()
        instances = {
            name: {path: [page for page in pages if page not in self._failing] for path, pages in contexts.items()}
            for name, contexts in expected["instances"].items()
            if f"{host}/{name}" not in self._list_pending_instances()
        }
        return {
            **expected,
            "instances": instances,
            "peers": [peer for peer in expected["peers"] if peer["id"] in clustered],
            "closed": [],
            "balancer": self._build_duties(host),
        }

    def _build_duties(self, host: str) -> Optional[ExpectedBalancer]:
        node = self._cluster.nodes[host]
        final = node.config["expected"]["balancer"]
        config = node.config["balancer"]
        if not (final and config and host in self._loaded):
            return None
        loaded = parse_rendered(config["steps"][self._loaded[host]]).workers.workers
        workers: dict[str, WorkerUse] = {
            name: {**use, "activation": loaded[name].activation}
            for name, use in final["workers"].items()
            if name in loaded
        }
        pages = [self._adapt_page(page, workers, node.state["balancer"]) for page in final["pages"]]
        return {**final, "workers": workers, "pages": [page for page in pages if page]}

    def _adapt_page(self, page: Page, workers: dict[str, WorkerUse], state: Optional[BalancerState]) -> Optional[Page]:
        """Return what old and new instances both have to do for a page, or None if it is not asked for yet."""
        path = page["path"]
        if path in self._failing or (state and _has_failed(state, path)):
            return None
        pending = self._list_pending_instances()
        if not any(workers[name]["instance"] in pending for name in page["members"] if name in workers):
            return page
        former = next((other for other in state["pages"] if other["path"] == path), None) if state else None
        if not former:
            return None
        members = [name for name in page["members"] if name in former["members"]]
        has_same_sessions = (former["cookie"], former["session"]) == (page["cookie"], page["session"])
        return (
            {
                **page,
                "members": members,
                "session": page["session"] and has_same_sessions,
                "sticky": page["sticky"] and has_same_sessions,
                "replicated": page["replicated"]
                and former["replicated"]
                and has_same_sessions
                and self._shares_sessions,
                "read": page["read"] if page["read"] == former["read"] else "",
            }
            if members
            else None
        )


def _has_failed(state: BalancerState, path: str) -> bool:
    """Such a page must not hold up the change that may repair it."""
    is_unverified = any(reason.startswith(f"{path}: ") for reason in state["unverified"])
    return is_unverified or any(fault["subject"] == path for fault in state["faults"])
