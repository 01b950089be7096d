# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Works out what Tomcats and balancers must agree on: addresses, routes, the secret and the packet size."""

from __future__ import annotations

import secrets
from collections.abc import Collection, Mapping, Sequence

from ....pipeline.errors import ErrorMessage, ValidationError, raise_errors
from ....pipeline.operations.verbs import select_secrets
from ....pipeline.types import Request
from ..types import KnownTomcat, TomcatCluster, Values
from . import attributes
from .ajp_settings import DEFAULT_PACKET_SIZE, MAX_PACKET_SIZE, round_packet_size
from .catalina.instances import check_unique_instances, list_instances
from .catalina.params import parse_settings
from .catalina.types import HostSettings, Peer, TomcatInstance
from .catalina.war import to_context_path
from .mod_jk.schema import parse_text
from .mod_jk.types import Backend, Workers
from .mod_jk.workers import declare_workers, list_members
from .ports import is_wildcard
from .replication_key import choose_replication_key
from .schedule import compute_steps, order_restarts
from .states import collect_instances, list_saved_drains, list_stopped_by_hand

#: Each place of the inventory that can set a value -> that value, or ''.
Sources = dict[str, str]


def compute_values(cluster: TomcatCluster) -> dict[str, Values]:
    """Return the values of each host. Raises ValidationError."""
    _check_hosts(cluster)
    settings = {host: _get_settings(cluster, host) for host in cluster.shared_params["tomcats"]}
    instances = [instance for host in settings for instance in list_instances(host, settings[host])]
    check_unique_instances(instances)
    backends = [_describe_backend(cluster, instance, settings[instance["host"]]) for instance in instances]
    declared = {
        host: declare_workers(node.params["balancer"], backends)
        for host, node in cluster.nodes.items()
        if node.params["balancer"]
    }
    ids = [instance["id"] for instance in instances]
    secret = _choose_secret(cluster, _find_in_workers(declared, "secret", ids))
    replication_key = choose_replication_key(cluster)
    packet_size = _choose_packet_size(settings, _find_in_workers(declared, "max_packet_size", ids))
    request = cluster.request
    switched = request.node if request.verb in ("drain", "undrain") else ""
    saved = list_saved_drains(cluster.states)
    drained = [host for host in settings if (request.verb == "drain" if host == switched else host in saved)]
    for instance, backend in zip(instances, backends):
        own_port = {f"the port of {instance['id']}": str(backend["port"])}
        _require_same_value("the AJP port", {**own_port, **_find_in_workers(declared, "port", [instance["id"]])})
        instance["route"] = _choose_route(instance, settings[instance["host"]], declared)
        backend["is_stopped"] = instance["host"] in drained
        backend.update({"route": instance["route"], "secret": secret, "packet_size": packet_size})
    check_unique_instances(instances)

    known = {
        backend["id"]: KnownTomcat(
            host=backend["host"],
            ansible_host=settings[backend["host"]]["connection_host"],
            route=backend["route"],
            address=backend["address"],
            port=backend["port"],
        )
        for backend in backends
    }
    peers = [
        Peer(id=instance["id"], address=instance["cluster_address"], port=instance["ports"]["cluster"])
        for instance in instances
        if settings[instance["host"]]["cluster_enabled"]
    ]
    request_attributes = _list_request_attributes(cluster)
    order = order_restarts(cluster, instances, backends, declared)
    absent = [member for member in cluster.members if member not in cluster.nodes]
    absent += list_stopped_by_hand(cluster.states)
    recorded = {entry["host"] for state in cluster.states.values() for entry in state["tomcats"].values()}
    former_hosts = sorted(recorded.intersection(cluster.inventory).difference(cluster.members))
    values = {}
    for host, node in cluster.nodes.items():
        steps, schedule = (
            compute_steps(cluster, node.params["balancer"], backends, order) if node.params["balancer"] else ([], [])
        )
        values[host] = Values(
            secret=secret,
            replication_key=replication_key,
            packet_size=packet_size,
            request_attributes=request_attributes,
            instances=instances,
            known_tomcats=known,
            peers=peers,
            absent=absent,
            former_hosts=former_hosts,
            drained=drained,
            switched_instances=[instance["id"] for instance in instances if instance["host"] == switched],
            order=[name for group in order for name in group],
            steps=steps,
            schedule=schedule,
        )
    return values


def list_rotated(request: Request) -> Sequence[str]:
    """Return the names of the secrets that this run rotates. Raises ValidationError."""
    shared = ["ajp", "replication"]
    return select_secrets(request, [*shared, "certificate"], shared) if request.verb == "rotate" else []


def _check_hosts(cluster: TomcatCluster) -> None:
    tomcats = {host: node.params["tomcats"] for host, node in cluster.nodes.items()}
    balancers = {host: node.params["balancers"] for host, node in cluster.nodes.items()}
    errors = _check_same_members("tomcats", "tomcat", tomcats) + _check_same_members("balancers", "mod_jk", balancers)
    for host, node in cluster.nodes.items():
        state = node.state
        tomcat = node.params["tomcat"]
        errors += [
            f"{host}: {name} was {before} in the last run, and the instances still use that. Set it back. To change "
            f"it, stop and disable the instances of this host, and remove {tomcat['base_dir']} and "
            f"{node.params['record_file']}"
            for name, before in state["fixed_variables"].items()
            if tomcat and tomcat["fixed_variables"].get(name) != before
        ]
    raise_errors(errors)


def _list_request_attributes(cluster: TomcatCluster) -> list[str]:
    """Return the names of the request attributes (JkEnvVar) that the Tomcats have to allow.

    The sites of a balancer that is down are not known. So what the Tomcats allow now stays allowed.
    """
    balancers = [node.params["balancer"] for node in cluster.nodes.values() if node.params["balancer"]]
    names = {
        name
        for balancer in balancers
        for site in balancer["sites"]
        for name in attributes.list_sent_attributes(site["extra"])
    }
    if len(balancers) < len(cluster.shared_params["balancers"]):
        patterns = [state["attribute_pattern"] for state in collect_instances(cluster.states).values()]
        names.update(name for pattern in patterns for name in attributes.list_plain_names(pattern))
    return sorted(names)


def _check_same_members(what: str, role: str, members_by_host: Mapping[str, Sequence[str]]) -> list[str]:
    views = {", ".join(sorted(members)) or "none": host for host, members in members_by_host.items()}
    if len(views) == 1:
        return []
    details = "; ".join(f"{host} has {members}" for members, host in views.items())
    return [f"the hosts disagree on the {what}: {details}. Set {role}_group or {role}_members for all hosts"]


def _get_settings(cluster: TomcatCluster, host: str) -> HostSettings:
    """Return the settings of a Tomcat host. One that is down has the address that the other nodes remember."""
    tomcat = cluster.nodes[host].params["tomcat"] if host in cluster.nodes else None
    if tomcat:
        address = tomcat["settings"]["address"] or cluster.nodes[host].state["address"]
        if tomcat["ajp_address"] != address and not is_wildcard(tomcat["ajp_address"]):
            raise ValidationError(
                f"{host}: tomcat_ajp_options: address {tomcat['ajp_address']} is not where balancers connect. "
                "Set tomcat_address instead"
            )
        return {**tomcat["settings"], "address": address}
    variables = cluster.inventory.get(host, {})
    settings = parse_settings(variables)
    known = [entry for state in cluster.states.values() for entry in state["tomcats"].values() if entry["host"] == host]
    settings["address"] = settings["address"] or (known[0]["address"] if known else "")
    settings["connection_host"] = variables.get("ansible_host") or (known[0]["ansible_host"] if known else host)
    return settings


def _describe_backend(cluster: TomcatCluster, instance: TomcatInstance, settings: HostSettings) -> Backend:
    """Return what balancers know of an instance, as yet without the values that all hosts must agree on."""
    host = instance["host"]
    is_present = instance["host"] in cluster.nodes
    applications = [entry for entry in settings["applications"] if entry["name"] in instance["applications"]]
    # The archives of a host that is down are not read. It must not switch off the check of the others.
    pages = {
        page: bool(entry["is_distributable"]) or not is_present for entry in applications for page in entry["pages"]
    }
    paths = sorted({to_context_path(entry["name"]) for entry in applications})
    pages.update({path: False for path in paths if path and f"{path}/" in pages})
    names = [host, settings["connection_host"], *(cluster.nodes[host].state["names"] if is_present else ())]
    return Backend(
        id=instance["id"],
        host=host,
        aliases=[name.lower() for name in names],
        worker=instance["route"],
        address=instance["address"],
        port=instance["ports"]["ajp"],
        route=instance["route"],
        secret="",
        packet_size=DEFAULT_PACKET_SIZE,
        paths=paths,
        pages=pages,
        cluster_enabled=settings["cluster_enabled"],
        is_stopped=False,
        refused_attributes=[],
    )


def _find_in_workers(declared: Mapping[str, Workers], directive: str, ids: Collection[str]) -> Sources:
    """Return where the variables of balancers set a directive for these instances."""
    return {
        f"{directive} of worker {name} on {host}": directives[directive]
        for host, workers in declared.items()
        for name, directives in workers.items()
        # A worker with its own host goes through a tunnel, which has its own port.
        if directive in directives and not (directive == "port" and "host" in directives)
        if any(workers[member].get("instance") in ids for member in list_members(workers, name))
    }


def _require_same_value(what: str, sources: Sources, advice: str = "Set it in one place; the others follow") -> str:
    """Return the one value that all sources set, or '' if none does. The error does not show the values."""
    places = {value: place for place, value in reversed(sources.items()) if value}
    if len(places) > 1:
        raise ValidationError(f"{what} differs: {' and '.join(sorted(places.values()))}. {advice}")
    return next(iter(places), "")


def _choose_route(instance: TomcatInstance, settings: HostSettings, declared: Mapping[str, Workers]) -> str:
    [entry] = [entry for entry in settings["instances"] if entry["name"] == instance["name"]]
    sources = {f"route of {instance['id']} in tomcat_instances": str(entry.get("route") or "")}
    return (
        _require_same_value("the route", {**sources, **_find_in_workers(declared, "route", [instance["id"]])})
        or instance["route"]
    )


def _choose_secret(cluster: TomcatCluster, in_workers: Sources) -> str:
    """Return the secret of the inventory, or else the one that the nodes have, or else a new one."""
    declared = dict(in_workers)
    on_tomcats = Sources()
    on_balancers = Sources()
    for host, node in cluster.nodes.items():
        declared.update({f"{variable} on {host}": value for variable, value in node.params["declared_secrets"].items()})
        stored = on_tomcats if node.params["tomcat"] else on_balancers
        stored.update({f"{path} on {host}": value for path, value in node.params["stored_secrets"].items()})
    secret = _require_same_value("the AJP secret", declared)
    if not secret and on_tomcats and "ajp" in list_rotated(cluster.request):
        # Also after an interruption. The balancers speak to each Tomcat with the secret that it has.
        secret = secrets.token_hex(24)
    advice = "If steadfast.ha.tomcat_rotate was interrupted, run it again. Otherwise set that variable"
    secret = secret or _require_same_value(
        "tomcat_ajp_secret is not set, and the AJP secret", on_tomcats or on_balancers, advice
    )
    if not secret and cluster.shared_params["tomcats"] and not on_tomcats:
        raise ValidationError("no Tomcat host is in this run, so the AJP secret is not known. Set mod_jk_secret")
    try:
        if "${" in secret or not secret.isascii():
            raise ValueError("the value must be ASCII and without ${, which Tomcat and mod_jk would read differently")
        return parse_text(secret or secrets.token_hex(24))
    except ValueError as error:
        raise ValidationError(
            ErrorMessage(f"tomcat_ajp_secret, mod_jk_secret: invalid secret: {error}", "bad-character")
        ) from None


def _choose_packet_size(settings: Mapping[str, HostSettings], in_workers: Sources) -> int:
    sources = {f"packetSize in tomcat_ajp_options on {host}": entry["packet_size"] for host, entry in settings.items()}
    size = _require_same_value("the AJP packet size", {**sources, **in_workers}) or str(DEFAULT_PACKET_SIZE)
    if not size.isdigit() or not DEFAULT_PACKET_SIZE <= int(size) <= MAX_PACKET_SIZE:
        raise ValidationError(
            ErrorMessage(f"tomcat_ajp_options: packetSize must be from 8192 to 65536, not {size}", "out-of-range")
        )
    return round_packet_size(int(size))
