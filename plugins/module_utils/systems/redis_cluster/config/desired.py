# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The desired topology: the declared instances, and the cluster that they should form."""

from __future__ import annotations

import ipaddress
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, field
from typing import Optional

from ....pipeline.errors import ValidationError
from .module_options import Connection, Goal, NodeArgument

REPAIRS = ("remove", "lose_data", "takeover", "merge_keys", "reset_copy")
"""Repairs that are made only if they are allowed by name."""

MIN_MASTERS = 3
"""A majority of the masters votes on a failover. With two masters, the loss of one leaves no majority."""

MAX_PORT = 65535
BUS_OFFSET = 10000
"""The cluster bus of an instance is at its port plus this."""

DEFAULT_THRESHOLD = 5.0


@dataclass(frozen=True)
class Instance:
    """One declared instance. ``machine`` is its failure domain."""

    name: str
    host: str
    port: int
    machine: str
    weight: float = 1.0
    may_be_master: bool = True
    is_down: bool = False
    """It is known to be down. It stays declared, but no step waits for it or uses it."""
    is_stopped: bool = False
    """Only in a preview: it does not run yet, so it is not asked."""

    @property
    def address(self) -> str:
        """host:port for clients."""
        return f"{self.host}:{self.port}"


@dataclass(frozen=True)
class DesiredTopology:
    """The declared cluster, and what may be done to reach it."""

    instances: tuple[Instance, ...]
    masters: int
    replicas: int = 1
    needs_anti_affinity: bool = True
    threshold: float = DEFAULT_THRESHOLD
    """Percent by which a shard may differ from its share of slots before any slot moves."""
    allowed_repairs: frozenset[str] = field(default_factory=frozenset)
    leaving: frozenset[str] = field(default_factory=frozenset)
    """Addresses of members that may be removed without the repair ``remove``."""
    allow_data_move: bool = False
    """Slots may move, and running members that are not declared may be removed."""

    @property
    def machines(self) -> tuple[str, ...]:
        """All failure domains, in the order of their declaration."""
        return tuple(dict.fromkeys(instance.machine for instance in self.instances))


def build_desired_topology(
    nodes: Sequence[NodeArgument],
    *,
    masters: Optional[int] = None,
    replicas: int = 1,
    needs_anti_affinity: bool = True,
    threshold: float = DEFAULT_THRESHOLD,
    allowed_repairs: Sequence[str] = (),
    leaving: Sequence[str] = (),
    allow_data_move: bool = False,
) -> DesiredTopology:
    """Check the declared nodes and return their topology. Raises ValidationError with all errors."""
    errors: list[str] = []
    instances = [instance for index, node in enumerate(nodes) if (instance := _build_instance(node, index, errors))]
    for relation, values in (
        ("are named", [instance.name for instance in instances]),
        ("have the address", [instance.address for instance in instances]),
    ):
        errors += [f"two instances {relation} {value}" for value, count in sorted(Counter(values).items()) if count > 1]
    if replicas < 0:
        errors.append(f"replicas must not be negative, not {replicas}")
    if errors:
        raise ValidationError(*errors)

    desired = DesiredTopology(
        instances=tuple(instances),
        masters=len(instances) // (replicas + 1) if masters is None else masters,
        replicas=replicas,
        needs_anti_affinity=needs_anti_affinity,
        threshold=threshold,
        allowed_repairs=frozenset(allowed_repairs),
        leaving=frozenset(leaving),
        allow_data_move=allow_data_move,
    )
    errors = _check_counts(desired)
    errors += [
        f"{instance.address} is declared as a node and as leaving. Remove it from one of the two lists"
        for instance in instances
        if instance.address in desired.leaving
    ]
    if not errors and needs_anti_affinity and not _can_separate_replicas(desired):
        counts = Counter(instance.machine for instance in instances)
        machines = ", ".join(f"{machine}: {count}" for machine, count in counts.items())
        errors.append(
            f"{_describe_shared_machines(desired)} ({machines}). Add machines, or set "
            "redis_cluster_anti_affinity: preferred"
        )
    if errors:
        raise ValidationError(*errors)
    return desired


def find_design_warnings(desired: DesiredTopology) -> list[str]:
    """Return the weaknesses of a topology that are not refused."""
    warnings = []
    if desired.masters % 2 == 0:
        warnings.append(
            f"{desired.masters} masters tolerate no more failures than {desired.masters - 1}. Use an odd number"
        )
    if len(desired.machines) < MIN_MASTERS:
        warnings.append(
            f"{len(desired.machines)} machine(s) cannot keep a majority of masters when the wrong one is lost: "
            f"{MIN_MASTERS} are needed"
        )
    if desired.replicas == 0:
        warnings.append("no replicas are declared: the loss of any master is a loss of data and stops the cluster")
    if not desired.needs_anti_affinity and not _can_separate_replicas(desired):
        warnings.append(f"{_describe_shared_machines(desired)}: they fail together")
    return warnings


def _build_instance(node: NodeArgument, index: int, errors: list[str]) -> Optional[Instance]:
    """Return the instance for an entry of the option ``nodes``. If it is invalid, add an error and return None."""
    host = str(node.get("host") or "")
    port = int(node.get("port") or 6379)
    weight = node.get("weight")
    where = f"nodes[{index}]"
    try:
        ipaddress.ip_address(host)
    except ValueError:
        # CLUSTER MEET accepts no host name.
        errors.append(f"{where}: host must be an IP address, not {host!r}")
        return None
    if not 0 < port <= MAX_PORT - BUS_OFFSET:
        errors.append(f"{where}: port {port} leaves no room for the bus port, which is {BUS_OFFSET} higher")
        return None
    if weight is not None and weight <= 0:
        errors.append(
            f"{where}: weight must be above 0, not {weight:g}. For an instance without slots, set role: replica"
        )
        return None
    return Instance(
        name=node.get("name") or f"{host}:{port}",
        host=host,
        port=port,
        machine=node.get("machine") or host,
        weight=1.0 if weight is None else weight,
        may_be_master=node.get("role") != "replica",
        is_down=bool(node.get("is_down")),
    )


def _check_counts(desired: DesiredTopology) -> list[str]:
    errors = []
    count = len(desired.instances)
    needed = desired.masters * (desired.replicas + 1)
    if desired.masters < MIN_MASTERS:
        errors.append(
            f"{count} instances with {desired.replicas} replica(s) for each master make {desired.masters} master(s); "
            f"a cluster needs at least {MIN_MASTERS}"
        )
    elif needed > count:
        errors.append(
            f"{desired.masters} masters with {desired.replicas} replica(s) each need {needed} instances, "
            f"{count} are declared. Add instances"
        )
    candidates = sum(instance.may_be_master for instance in desired.instances)
    if candidates < desired.masters:
        errors.append(
            f"{desired.masters} masters are declared, but only {candidates} instances may be one. Remove 'role: "
            "replica' from more instances"
        )
    return errors


def _can_separate_replicas(desired: DesiredTopology) -> bool:
    """Return whether there are enough machines to keep each master and its replicas on different ones.

    A machine can give each shard one instance. More instances than shards on one machine do not help.
    """
    counts = Counter(instance.machine for instance in desired.instances)
    return sum(min(count, desired.masters) for count in counts.values()) >= desired.masters * (desired.replicas + 1)


def _describe_shared_machines(desired: DesiredTopology) -> str:
    return (
        f"{desired.masters} masters and their {desired.replicas} replica(s) each cannot be kept on different machines"
    )


def parse_desired_topology(
    connection: Connection, goal: Optional[Goal] = None, threshold: float = DEFAULT_THRESHOLD
) -> DesiredTopology:
    """Return the topology that the options declare. Raises ValidationError."""
    return build_desired_topology(
        connection["nodes"],
        masters=connection["masters"],
        replicas=connection["replicas"],
        needs_anti_affinity=connection["anti_affinity"] == "required",
        threshold=threshold,
        allowed_repairs=goal["allowed_repairs"] if goal else (),
        leaving=goal["leaving"] if goal else (),
        allow_data_move=goal["allow_data_move"] if goal else False,
    )
