# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Checks what the role relies on in the rendered files of all hosts. The rules judge the rest."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ....pipeline.errors import ValidationError, group_by_message, raise_errors
from ....pipeline.rendered_files import format_location
from ..config.catalina.encryption import is_encrypted
from ..config.mod_jk.pages import list_used_workers
from ..config.mod_jk.parser import ParsedBalancer, find_worker, parse_rendered
from ..config.mod_jk.types import Backend, BalancerConfig
from ..config.mod_jk.workers import LOOPBACK_NAMES, is_host_of
from ..config.mod_jk.workers_parser import Worker
from ..config.ports import is_wildcard
from ..config.replication_key import get_switch
from ..read.cluster import describe_rendered_balancer
from ..rules.connections import is_mounted
from ..types import TomcatCluster
from .catalina import check as catalina
from .catalina.check import ParsedInstance
from .mod_jk import check as mod_jk


def parse_instances(cluster: TomcatCluster) -> dict[str, ParsedInstance]:
    """Return the instances of this run with their parsed server.xml. Raises ValidationError."""
    instances = {}
    errors = []
    for instance in next(iter(cluster.nodes.values())).values["instances"]:
        config = cluster.nodes[instance["host"]].config["tomcat"] if instance["host"] in cluster.nodes else None
        if config:
            try:
                instances[instance["id"]] = catalina.parse_instance(instance, config["instances"][instance["name"]])
            except ValidationError as error:
                errors += error.messages
    raise_errors(errors)
    return instances


def check_configs(cluster: TomcatCluster) -> list[str]:
    """Return the warnings about the variables and the rendered files of all hosts. Raises ValidationError."""
    instances = parse_instances(cluster)
    errors = catalina.check_across_instances(instances)
    warnings = []
    has_peers = len(next(iter(cluster.nodes.values())).values["peers"]) > 1
    for parsed in instances.values():
        tomcat = cluster.nodes[parsed.instance["host"]].params["tomcat"]
        errors += catalina.check_server(parsed, bool(tomcat and tomcat["settings"]["cluster_enabled"]))
        if has_peers:
            warnings += catalina.check_start_order(parsed)
    errors += _check_encryption(cluster, instances)
    host_errors: dict[str, list[str]] = {host: [] for host in cluster.nodes}
    host_warnings = {host: list(node.params["warnings"]) for host, node in cluster.nodes.items()}
    for host, node in cluster.nodes.items():
        config = node.config
        if config["tomcat"]:
            host_errors[host] += catalina.check_host_files(config["tomcat"])
        if config["balancer"]:
            balancer_errors, balancer_warnings = _check_balancer(cluster, host, config["balancer"], instances)
            host_errors[host] += dict.fromkeys(balancer_errors)
            host_warnings[host] += dict.fromkeys(balancer_warnings)
    raise_errors([*errors, *group_by_message(host_errors)])
    return [*warnings, *group_by_message(host_warnings)]


def _check_encryption(cluster: TomcatCluster, instances: Mapping[str, ParsedInstance]) -> list[str]:
    """Return an error if a template of the user does not encrypt the sessions, although the inventory asks for that."""
    if not get_switch(cluster):
        return []
    return [
        f"{name}: tomcat_encryption_enabled is true, but its server.xml has no EncryptInterceptor. Add one to your "
        "tomcat_config_template, as the role's template has it, with the key computed.replication_key"
        for name, parsed in instances.items()
        if parsed.server.replication and not is_encrypted(parsed.server.replication)
    ]


def _check_balancer(
    cluster: TomcatCluster, host: str, config: BalancerConfig, instances: Mapping[str, ParsedInstance]
) -> tuple[list[str], list[str]]:
    """Return the errors and the warnings of a balancer."""
    parsed = parse_rendered(config["steps"][0])
    errors = mod_jk.check_balancer(parsed, config["steps"][0])
    warnings = mod_jk.check_document_roots(parsed)
    node = cluster.nodes[host]
    backends = node.values["steps"][0]
    used = list_used_workers(parsed, config["instances"])
    workers: dict[str, list[Worker]] = {}
    for name, instance in config["instances"].items():
        workers.setdefault(instance, []).append(parsed.workers.workers[name])
    for backend in backends:
        if (tomcat := instances.get(backend["id"])) is None:
            continue
        if backend["id"] not in workers:
            errors += _explain_missing_worker(host, config, parsed, backend, tomcat)
        for worker in workers.get(backend["id"], ()):
            if worker.name not in used or worker.name in config["forwarded"]:
                continue
            is_known_host = is_host_of(worker.endpoint[0], backend, host)
            if connection_errors := _check_connection(worker, tomcat, is_known_host):
                errors += connection_errors
            elif not is_known_host:
                reason = f"whether {worker.endpoint[0]} is the host of {backend['id']}"
                warnings.append(f"{worker.locate('host')}: not checked: {reason}")
    # What an adopted cluster has run with so far is no reason to refuse it.
    if not node.params["former_units"]:
        errors += _check_pages(config, parsed, backends)
    return errors, warnings


def _check_pages(config: BalancerConfig, parsed: ParsedBalancer, backends: Sequence[Backend]) -> list[str]:
    """Return an error if a site mounts pages of an application, but none that the health check could ask for."""
    prefixes = tuple(f"{path}/" for backend in backends for path in backend["paths"])
    patterns = [mount.pattern for site in parsed.sites for mount in site.mounts]
    pages = {*prefixes, *patterns, *(page for backend in backends for page in backend["pages"])}
    if any(find_worker(site.rules, page) for site in parsed.sites for page in pages if page.startswith(prefixes)):
        return []
    facts = describe_rendered_balancer(config["steps"][0], config["instances"])
    return [
        f"no page of the application at {prefix} in tomcat_applications is mounted, so the role cannot check it. Name "
        f"one that is, or add {prefix}* to the mounts in mod_jk_sites"
        for prefix in prefixes
        if is_mounted(facts, prefix.removesuffix("/"))
    ]


def _explain_missing_worker(
    host: str, config: BalancerConfig, balancer: ParsedBalancer, backend: Backend, tomcat: ParsedInstance
) -> list[str]:
    """Return the errors for a Tomcat that no worker matches. They name a worker with its jvmRoute, if there is one."""
    route = tomcat.server.route
    engine = tomcat.locate(tomcat.server.engine_line)
    for worker in balancer.workers.workers.values():
        if worker.type == "ajp13" and worker.route == route and worker.name not in config["instances"]:
            errors = _check_connection(worker, tomcat, is_host_of(worker.endpoint[0], backend, host))
            return errors or [
                f"{worker.locate('host')}: the role cannot tell whether worker {worker.name} connects to {engine}, and "
                f"could not drain it. Write the host {backend['address']}, or set route: {route} in tomcat_instances"
            ]
        if worker.type == "ajp13" and worker.route == route:
            return [
                f"{worker.locate('host')}: worker {worker.name} has the route of {engine}, but the host and port of "
                f"{config['instances'][worker.name]}. Write the host {backend['address']} and port {tomcat.server.port}"
            ]
    where = format_location(config["steps"][0]["workers"])
    return [f"{where}: no worker has the route {route} of {engine}. Add a worker for this Tomcat"]


def _check_connection(worker: Worker, tomcat: ParsedInstance, is_known_host: bool) -> list[str]:
    host, port = worker.endpoint
    server = tomcat.server
    connector = tomcat.locate(server.connector_line)
    if port != server.port:
        error = (
            f"{worker.locate('port')}: worker {worker.name} has the port {port}, but {connector} has {server.port}. "
            "Make them equal. For a tunnel, set its host and port in mod_jk_worker_overrides too"
        )
        return [error]
    is_only_address = not is_wildcard(server.address) and server.address not in (host, *LOOPBACK_NAMES)
    if host in LOOPBACK_NAMES and (is_only_address or not is_known_host):
        error = (
            f"{worker.locate('host')}: worker {worker.name} connects to {host}, but {connector} does not listen there"
        )
        return [f"{error}. Write {tomcat.instance['address']}"]
    return []
