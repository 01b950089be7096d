# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Orders the restarts, and works out how the balancers speak to each Tomcat between them.

A balancer keeps the old address, route, secret and applications of an instance until that has restarted. The files for
all these steps are rendered and checked before the first change. It is not known yet which instances have to restart,
so the order has all of them, and the plan leaves some out.
"""

from __future__ import annotations

from collections.abc import Mapping, Sequence
from typing import Optional

from ..types import ScheduleEntry, TomcatCluster
from .ajp_settings import hash_secret
from .attributes import list_refused_attributes, list_sent_attributes
from .catalina.types import InstanceState, TomcatInstance
from .mod_jk.types import Backend, BalancerParams, BalancerState, Workers, WorkerUse
from .mod_jk.workers import list_members
from .ports import is_wildcard
from .rollout import Batch, Rollout
from .states import list_gaps, list_stale_instances

#: The instances that restart together -> what answers in their place until then, or None.
Group = dict[str, Optional[InstanceState]]


def order_restarts(
    cluster: TomcatCluster,
    instances: Sequence[TomcatInstance],
    backends: Sequence[Backend],
    declared: Mapping[str, Workers],
) -> list[Group]:
    """Return the instances of this run in the order in which they can restart without an outage."""
    targets = {
        instance["id"]: _predict_state(instance, backend)
        for instance, backend in zip(instances, backends)
        if instance["host"] in cluster.nodes
    }
    uses = {
        host: _list_balancer_members(workers, cluster.nodes[host].state["balancer"])
        for host, workers in declared.items()
    }
    rollout = Rollout(
        {host: cluster.nodes[host].state for host in cluster.members if host in cluster.nodes}, targets, uses, targets
    )
    serving = {name: rollout.find_serving_state(name) for name in targets}

    drained = {backend["host"] for backend in backends if backend["is_stopped"]}
    gaps = list_gaps(cluster.states)
    # An object that is not serializable ends with its Tomcat. Until then, it spoils the start of each other one.
    stale_ids = (
        set(list_stale_instances(cluster.states))
        or {name for name, gap in gaps if gap["kind"] == "lacks"}
        or {name for name, gap in gaps if gap["kind"] == "broken"}
        or {name for name, _gap in gaps}
    )

    def rank_batch(batch: Batch) -> tuple[bool, bool, bool, bool]:
        # What serves least goes first: its restart costs least, and afterwards it can take users.
        has_problems = any(rollout.instances[name]["problems"] for name in batch.ids if name in rollout.instances)
        # One that lacks sessions must get them before it takes the users of another one, or hands its sessions on.
        is_current = stale_ids.isdisjoint(batch.ids)
        return bool(rollout.list_served_paths(batch.ids)), is_current, not has_problems, batch.host not in drained

    rollout.batches.sort(key=rank_batch)
    order = []
    while rollout.batches:
        batch = next(
            (batch for batch in rollout.batches if not rollout.list_unserved_paths(batch.ids)), rollout.batches[0]
        )
        order.append({name: serving[name] for name in batch.start})
        rollout.finish(batch)
    return order


def _predict_state(instance: TomcatInstance, backend: Backend) -> InstanceState:
    ports = instance["ports"]
    opened = [ports["http"], ports["ajp"], ports["shutdown"], ports["cluster"] if backend["cluster_enabled"] else -1]
    return InstanceState(
        running=True,
        is_stopped_by_hand=False,
        answers=True,
        address=backend["address"],
        port=backend["port"],
        route=backend["route"],
        packet_size=backend["packet_size"],
        secret_mark=hash_secret(backend["secret"]),
        ports=[port for port in opened if port > 0],
        attribute_pattern="",
        peer_timeout_ms=0,
        is_asynchronous=False,
        replication=[],
        session_filters=[],
        not_replicated=[],
        receiver="",
        membership=None,
        copies=None,
        applications=instance["applications"],
        paths=backend["paths"],
        serves=backend["paths"],
        failing={},
        problems=[],
        faults=[],
        unverified=[],
    )


def _list_balancer_members(workers: Workers, state: Optional[BalancerState]) -> dict[str, WorkerUse]:
    switched = {name: switch["activation"] for name, switch in state["switched"].items()} if state else {}
    members = [member for name in workers if workers[name]["type"] == "lb" for member in list_members(workers, name)]
    return {
        name: WorkerUse(
            instance=workers[name].get("instance", ""),
            activation=switched.get(name) or workers[name].get("activation", "active"),
            is_direct=False,
        )
        for name in members
    }


def compute_steps(
    cluster: TomcatCluster, params: BalancerParams, backends: Sequence[Backend], order: Sequence[Group]
) -> tuple[list[list[Backend]], list[ScheduleEntry]]:
    """Return a balancer's backends in each distinct step of a rolling change, and the steps for each restart."""
    final = [_keep_secret_if_down(cluster, params, backend) for backend in backends]
    steps = [final]
    schedule = []
    has_serving = any(state["answers"] for host in cluster.states.values() for state in host["instances"].values())
    if not has_serving:
        # All instances start at once.
        return steps, [ScheduleEntry(instances=list(group), before=0, during=0) for group in order]

    def add_step(step: list[Backend]) -> int:
        if step not in steps:
            steps.append(step)
        return steps.index(step)

    stored = [secret for node in cluster.nodes.values() for secret in node.params["stored_secrets"].values()]
    new_secrets = {backend["id"]: backend["secret"] for backend in final}
    for position, group in enumerate(order):
        pending = {name: state for later in order[position:] for name, state in later.items()}
        before = [
            _describe_before_restart(backend, pending[backend["id"]], params, stored)
            if backend["id"] in pending
            else backend
            for backend in final
        ]
        # A reload of Apache ends a drain. If the run broke off after a restart with a new secret, users would get 403.
        has_new_secret = any(
            backend["secret"] != new_secrets[backend["id"]] for backend in before if backend["id"] in group
        )
        during = [
            _mark_stopped(backend) if has_new_secret and backend["id"] in group else backend for backend in before
        ]
        schedule.append(ScheduleEntry(instances=list(group), before=add_step(before), during=add_step(during)))
    return steps, schedule


def _mark_stopped(backend: Backend) -> Backend:
    return {**backend, "is_stopped": True}


def _keep_secret_if_down(cluster: TomcatCluster, params: BalancerParams, backend: Backend) -> Backend:
    """Return the backend, with its present AJP secret if its host is down. It will come back with that secret."""
    has_tomcats = any(node.params["tomcat"] for node in cluster.nodes.values())
    live = [entry["secret"] for entry in params["live_secrets"] if entry["route"] == backend["route"]]
    return {**backend, "secret": live[0]} if live and has_tomcats and backend["host"] not in cluster.nodes else backend


def _describe_before_restart(
    backend: Backend, state: Optional[InstanceState], params: BalancerParams, stored_secrets: Sequence[str]
) -> Backend:
    """Return the backend with the address, route and secret that its Tomcat uses until its restart.

    A state has only a hash of the old secret. If no known secret has that hash, the instance gets no users.
    """
    if state is None:
        return _mark_stopped(backend)
    live = sorted(params["live_secrets"], key=lambda entry: entry["route"] != state["route"])
    candidates = [*(entry["secret"] for entry in live), backend["secret"], *stored_secrets]
    secret = next((secret for secret in candidates if secret and hash_secret(secret) == state["secret_mark"]), "")
    sent = [name for site in params["sites"] for name in list_sent_attributes(site["extra"])]
    return {
        **backend,
        "refused_attributes": list_refused_attributes(state["attribute_pattern"], sent),
        "address": backend["address"] if is_wildcard(state["address"]) else state["address"],
        "port": state["port"],
        "route": state["route"] or backend["route"],
        "packet_size": state["packet_size"],
        "paths": state["paths"],
        "secret": secret or backend["secret"],
        "is_stopped": backend["is_stopped"] or (bool(state["secret_mark"]) and not secret),
    }
