# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Says what the instances of all hosts are: drained, stopped by hand, or made without the role."""

from __future__ import annotations

from collections.abc import Mapping

from ....pipeline.errors import ValidationError
from ..types import RedisCluster, State

UNKNOWN_START = (
    "it has no systemd unit, and its program or its files are not as at its start, so nothing could start it again. "
    "Restart it from a redis.conf with absolute paths. If it runs as root, only root may be able to change these files"
)


def describe_stopped_by_hand(name: str, *, is_member: bool = True) -> str:
    """Return the warning for an instance that an operator has stopped, with the playbook that starts it safely."""
    playbook = "redis_cluster_fix" if is_member else "redis_cluster"
    return (
        f"{name} was stopped by hand and stays stopped. To start it, run the playbook {playbook} with "
        "redis_cluster_allowed_repairs: [start_stopped]"
    )


def find_stopped_members(states: Mapping[str, State]) -> dict[str, str]:
    """Return name -> node id of the cluster members that an operator has stopped.

    A standalone instance has no replica, so its node reports it as a problem.
    """
    return {
        f"{node}:{port}": instance["id"]
        for node, state in states.items()
        for port, instance in state["instances"].items()
        if instance["is_stopped_by_hand"] and not instance["stop_reason"]
    }


def list_foreign(states: Mapping[str, State]) -> list[str]:
    """Return HOST:PORT of the instances that the role did not make, and has not taken over."""
    return [
        f"{host}:{port}"
        for host, state in states.items()
        for port, instance in state["instances"].items()
        if instance["is_foreign"]
    ]


def check_foreign(cluster: RedisCluster) -> list[str]:
    """Return an error if there are instances that the role did not make, unless this run may take them over."""
    names = list_foreign(cluster.states)
    params = cluster.shared_params
    declared = {f"{host}:{entry['port']}" for host, node in cluster.nodes.items() for entry in node.params["instances"]}
    if not names or (
        params["replace_config"] and declared >= set(names) and not (params["state"] or cluster.request.verb)
    ):
        return []
    return [
        f"A Redis Cluster runs here that this role did not make: {', '.join(names)}. To take it over, run "
        "steadfast.ha.adopt, and then steadfast.ha.redis_cluster with the variables that it writes"
    ]


def require_cluster(cluster: RedisCluster, *, allows_standalone: bool = False) -> None:
    """Raise ValidationError unless there is something for a verb to work on."""
    if errors := check_foreign(cluster):
        if cluster.request.verb != "backup":
            raise ValidationError(*errors)
    elif not any(
        node.params["stored_password"] or not node.params["password_enabled"] for node in cluster.nodes.values()
    ):
        raise ValidationError("Redis is not set up on these nodes. Run steadfast.ha.redis_cluster first")
    if not any(state["running"] for state in cluster.states.values()):
        raise ValidationError("No instance runs. Run steadfast.ha.redis_cluster first")
    if cluster.shared_params["mode"] != "cluster" and not allows_standalone:
        raise ValidationError(f"redis_cluster_mode is standalone, but {cluster.request.verb} is for a cluster")


def advise_undrain(node: str) -> str:
    """Return the sentence with the command that ends a drain."""
    return f"To end that, run steadfast.ha.redis_cluster_undrain -e ha_node={node}"


def list_drained(states: Mapping[str, State]) -> list[str]:
    """Return the hosts that have drained instances, and no master."""
    return [
        node
        for node, state in states.items()
        if any(instance["is_drained"] for instance in state["instances"].values())
        and not any(instance["slots"] for instance in state["instances"].values())
    ]


def list_served(state: State) -> list[str]:
    """Return the port of the master of slot 0, if this node has it. A drill breaks that node."""
    return [port for port, instance in state["instances"].items() if instance["has_slot_0"]]


def describe_cluster(states: Mapping[str, State]) -> str:
    """Return one sentence with the slots, the masters and the number of replicas."""
    slots = {
        f"{node}:{port}": instance["slots"]
        for node, state in states.items()
        for port, instance in state["instances"].items()
        if instance["running"]
    }
    masters = [name for name, count in slots.items() if count]
    if not masters:
        return f"Running: {', '.join(slots)}."
    return f"{sum(slots.values())} slots on the masters {', '.join(masters)}; {len(slots) - len(masters)} replicas."
