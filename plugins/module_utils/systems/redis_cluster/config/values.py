# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out what depends on several hosts: the password, the list of all instances, and who changes the topology."""

from __future__ import annotations

import ipaddress
import time

from ....pipeline.errors import ValidationError, raise_errors
from ..types import Params, RedisCluster, Values
from .backups import DATE_FORMAT
from .desired import REPAIRS, parse_desired_topology
from .hosts import check_foreign, list_drained
from .memory import LACKS_MEMORY
from .module_options import Connection, Goal, NodeArgument, TlsArgument
from .params import get_client_port
from .passwords import choose_passwords
from .targets import select_failovers

#: The module redis_cluster has one option for both. The plan asks for each by itself.
_DATA_MOVE_GATES = ("data-move", "member-removal")


def compute_values(cluster: RedisCluster) -> dict[str, Values]:
    """Return for each host the password, the list of all instances and the coordinator. Raises ValidationError."""
    raise_errors(_check_shared_variables(cluster))
    password, rotation = choose_passwords(cluster)
    date = time.strftime("%Y%m%dT%H%M%S")
    backup_date = time.strftime(DATE_FORMAT, time.gmtime())
    # The variables do not describe a cluster that is not adopted. It is compared with the members that it knows.
    is_declared = not check_foreign(cluster)
    if is_declared:
        raise_errors(_check_strangers(cluster))
    is_cluster = cluster.shared_params["mode"] == "cluster" and is_declared
    nodes = []
    goal = _build_goal(cluster)
    if is_cluster:
        nodes = [node for member in cluster.members for node in _list_nodes(cluster, member)]
        try:
            parse_desired_topology(_build_connection(cluster.shared_params, nodes), goal)
        except ValidationError as error:
            raise ValidationError(*(f"redis_cluster_instances: {message}" for message in error.messages)) from None

    instances = {
        f"{host}:{port}": instance
        for host, state in cluster.states.items()
        for port, instance in state["instances"].items()
    }
    # The playbooks for a running cluster leave the instances alone, unless a repair needs them.
    operation = cluster.shared_params["state"]
    left_stopped = [f"{host}:{port}" for host in cluster.nodes for port in _list_ports_left_stopped(cluster, host)]
    has_unlinked = not all(instance["is_linked"] or name in left_stopped for name, instance in instances.items())
    is_applying = not operation and cluster.request.verb in ("", "restart", "rotate")
    needs_repair = operation == "present" and has_unlinked
    coordinator = _choose_coordinator(cluster)
    has_drained = bool(list_drained(cluster.states))
    stopped = [name for name, instance in instances.items() if instance["stopped"]]
    return {
        host: Values(
            password=password,
            rotation=rotation,
            has_drained=has_drained,
            connection={
                **_build_connection(node.params, nodes if host == coordinator else []),
                "service_users": _list_service_users(cluster, host),
            },
            goal=goal,
            coordinator=coordinator,
            stopped=stopped if host == coordinator else [],
            left_stopped=_list_ports_left_stopped(cluster, host),
            counts_keys=has_unlinked,
            manages_instances=is_declared and (is_applying or needs_repair),
            rollback_dir=f"{node.params['data_dir']}/before-{date}",
            backup_date=backup_date,
        )
        for host, node in cluster.nodes.items()
    }


def _check_strangers(cluster: RedisCluster) -> list[str]:
    """Other nodes log in at these ports, and cannot see who has them."""
    return [
        f"{host}: port {port} belongs to the user {instance['user']}, who must not get the password. Stop that "
        f"process (ss -ltnp sport = :{port}). If it is your Redis, set redis_cluster_service_user"
        for host, state in cluster.states.items()
        for port, instance in state["instances"].items()
        if instance["is_stranger"]
    ]


def _list_service_users(cluster: RedisCluster, host: str) -> list[str]:
    """Until its restart, an instance may run as the former service user."""
    node = cluster.nodes[host]
    state = node.state
    instances = [*state["instances"].values(), *state["other_instances"].values()]
    users = {instance["user"] for instance in instances if instance["user"] and not instance["is_stranger"]}
    return sorted({node.params["service_user"], *users})


def _list_ports_left_stopped(cluster: RedisCluster, host: str) -> list[int]:
    """Return the ports of a host whose instances an operator has stopped, and that this run must not start."""
    if "start_stopped" in cluster.shared_params["allowed_repairs"]:
        return []
    return [
        int(port) for port, instance in cluster.nodes[host].state["instances"].items() if instance["is_stopped_by_hand"]
    ]


def _check_shared_variables(cluster: RedisCluster) -> list[str]:
    first = _get_shared_variables(cluster.shared_params)
    return [
        f"redis_cluster_{name} differs between the members. Set it for the whole group"
        for node in cluster.nodes.values()
        for name, value in _get_shared_variables(node.params).items()
        if value != first[name]
    ]


def _get_shared_variables(params: Params) -> dict[str, str]:
    """Return the variables that must be equal on all members."""
    return {
        "mode": params["mode"],
        "tls_enabled": str(params["tls_enabled"]),
        "keep_clear_port": str(params["keep_clear_port"]),
        "password_enabled": str(params["password_enabled"]),
        "password": params["password"],
        "replicas": str(params["replicas"]),
        "masters": str(params["masters"]),
        "anti_affinity": params["anti_affinity"],
    }


def _choose_coordinator(cluster: RedisCluster) -> str:
    """Return the host that changes the topology.

    Prefer a host with a running instance: the firewalls of the members may not let a new host in yet.
    """
    hosts = [host for host, node in cluster.nodes.items() if node.params["instances"]] or list(cluster.nodes)
    return next((host for host in hosts if cluster.nodes[host].state["running"]), hosts[0])


def _is_ip_address(text: str) -> bool:
    try:
        ipaddress.ip_address(text)
    except ValueError:
        return False
    return True


def _list_nodes(cluster: RedisCluster, member: str) -> list[NodeArgument]:
    """Return the instances of a member. For an absent member they come from the inventory."""
    params = cluster.nodes[member].params if member in cluster.nodes else cluster.shared_params
    address = params["address"]
    machine = params["machine"]
    instances = params["instances"]
    if member not in cluster.nodes:
        variables = cluster.inventory.get(member, {})
        address = variables.get("address") or variables.get("ansible_host", "")
        machine = variables.get("machine", member)
        instances = variables.get("instances", instances)
        address = address if _is_ip_address(address) else ""
    if not address:
        raise ValidationError(
            f"Ansible cannot read the address of {member}, which is down. Set redis_cluster_address for it"
        )
    return [
        NodeArgument(
            name=f"{member}:{instance['port']}",
            host=address,
            port=get_client_port(params, int(instance["port"])),
            machine=str(instance.get("machine") or machine or member),
            weight=float(instance.get("weight", 1)),
            role=instance.get("role", "any"),
            is_down=member not in cluster.nodes or int(instance["port"]) in _list_ports_left_stopped(cluster, member),
        )
        for instance in instances
    ]


def _build_goal(cluster: RedisCluster) -> Goal:
    """Return the options of the module redis_cluster that select the operation and allow repairs."""
    shared = cluster.shared_params
    leaving = [
        f"{node.params['address']}:{get_client_port(node.params, port)}"
        for node in cluster.nodes.values()
        for port in node.params["leaving_ports"]
    ]
    state, targets = select_failovers(cluster)
    acceptance = cluster.request.acceptance
    return Goal(
        state=state or shared["state"] or "present",
        targets=targets,
        target_role="replica" if cluster.request.verb == "drain" else "master",
        allowed_repairs=[word for word in shared["allowed_repairs"] if word in REPAIRS],
        allow_data_move=any(name.partition(":")[0] in _DATA_MOVE_GATES for name in acceptance.names),
        check_memory=not (acceptance.is_extra and LACKS_MEMORY in acceptance.names),
        leaving=[*leaving, *shared["failed_nodes"]],
    )


def _build_connection(params: Params, nodes: list[NodeArgument]) -> Connection:
    """Return the module options that list the instances and give the login."""
    tls = TlsArgument(ca_file=params["tls_ca_file"], cert_file=params["tls_cert_file"], key_file=params["tls_key_file"])
    return Connection(
        nodes=nodes,
        masters=params["masters"] or None,
        replicas=params["replicas"],
        anti_affinity=params["anti_affinity"],
        password_file=f"{params['config_dir']}/password",
        tls=tls if params["tls_enabled"] else None,
        timeout=params["settle_timeout"],
    )
