# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the parsed files of all hosts. Each worker is compared with the server.xml of its Tomcat."""

from __future__ import annotations

from collections.abc import Mapping, Sequence

from ...pipeline.errors import ValidationError, group_by_message, raise_errors
from ...pipeline.templates import format_location
from ...pipeline.types import Findings
from .ajp import round_packet_size
from .attributes import list_refused_attributes
from .catalina import rules as catalina
from .catalina import session_rules
from .catalina.rules import ParsedInstance
from .mod_jk import rules as mod_jk
from .mod_jk.failover_rules import SHORTEST_REPLY_TIMEOUT_MS, get_number
from .mod_jk.pages import list_used_workers
from .mod_jk.parser import ParsedBalancer, parse_rendered
from .mod_jk.types import Backend, BalancerConfig
from .mod_jk.workers import LOOPBACK_NAMES, is_host_of
from .mod_jk.workers_parser import Worker
from .ports import is_wildcard
from .types import TomcatCluster


def parse_instances(cluster: TomcatCluster) -> dict[str, ParsedInstance]:
    """Return the instances of this run with their parsed server.xml. Raises ValidationError."""
    instances = {}
    errors = []
    for instance in next(iter(cluster.values.values()))["instances"]:
        config = cluster.configs[instance["host"]]["tomcat"] if instance["host"] in cluster.configs else None
        if config:
            try:
                instances[instance["id"]] = catalina.parse_instance(instance, config["instances"][instance["name"]])
            except ValidationError as error:
                errors += error.messages
    raise_errors(errors)
    return instances


def check_configs(cluster: TomcatCluster) -> Findings:
    """Return the errors and warnings in the rendered files of all hosts. Raises ValidationError."""
    instances = parse_instances(cluster)
    findings = [catalina.check_across_instances(instances), check_same_archives(cluster), check_same_sites(cluster)]
    if len(next(iter(cluster.values.values()))["peers"]) > 1:
        findings += [rule(list(instances.values())) for rule in session_rules.RULES]
    host_errors: dict[str, list[str]] = {host: [] for host in cluster.params}
    host_warnings = {host: list(params["warnings"]) for host, params in cluster.params.items()}
    for host, config in cluster.configs.items():
        tomcat = cluster.params[host]["tomcat"]
        balancer = config["balancer"]
        if tomcat and config["tomcat"]:
            host_errors[host] += catalina.check_host_files(config["tomcat"])
            own = [parsed for parsed in instances.values() if parsed.instance["host"] == host]
            findings += [catalina.check_server(parsed, tomcat["settings"]["cluster_enabled"]) for parsed in own]
        if balancer:
            backends = cluster.values[host]["steps"][0]
            is_adopted = bool(cluster.params[host]["former_units"])
            balancer_findings = _check_balancer(host, balancer, backends, instances, is_adopted)
            host_errors[host] += balancer_findings.errors
            host_warnings[host] += balancer_findings.warnings
    findings.append(Findings(group_by_message(host_errors), group_by_message(host_warnings)))
    return Findings(
        errors=[error for finding in findings for error in finding.errors],
        warnings=[warning for finding in findings for warning in finding.warnings],
    )


def _check_balancer(
    host: str,
    config: BalancerConfig,
    backends: Sequence[Backend],
    instances: Mapping[str, ParsedInstance],
    is_adopted: bool,
) -> Findings:
    files = config["steps"][0]
    parsed = parse_rendered(files)
    own = mod_jk.check_balancer(parsed, format_location(files["conf"]), files["workers"]["path"])
    if own.errors:
        return own
    errors = list[str]()
    warnings = list(own.warnings)
    # What an adopted cluster has run with so far is no reason to refuse it.
    risks = warnings if is_adopted else errors
    used = list_used_workers(parsed, config["instances"])
    for backend in backends:
        workers = [
            parsed.workers.workers[name] for name, instance in config["instances"].items() if instance == backend["id"]
        ]
        used_workers = [worker for worker in workers if worker.name in used]
        if workers and not used_workers:
            warnings.append(f"{backend['id']} gets no users: it is in no balance_workers")
        if (tomcat := instances.get(backend["id"])) is None:
            continue
        if not workers:
            errors += _explain_missing_worker(host, config, parsed, backend, tomcat)
        for worker in used_workers:
            errors += compare_worker(worker, parsed, tomcat) + check_request_attributes(parsed, tomcat)
            risks += check_reply_timeout(worker, tomcat)
            stickiness = check_stickiness(worker, parsed, tomcat)
            risks += stickiness.errors
            warnings += stickiness.warnings
            if worker.name not in config["forwarded"]:
                connection = _check_connection(worker, tomcat, is_host_of(worker.endpoint[0], backend, host))
                errors += connection.errors
                warnings += connection.warnings
    pages = [page for backend in backends for page in backend["pages"]]
    paths = dict.fromkeys(path for backend in backends for path in backend["paths"])
    unmounted = [
        f"users cannot reach the application at {path}/. Add {path}/* to the mounts in mod_jk_sites"
        for path in paths
        if not mod_jk.is_mounted(parsed.sites, path, pages)
    ]
    # Without any mount, the sites are in files of the user.
    if len(unmounted) == len(paths) and any(site.mounts for site in parsed.sites):
        risks += unmounted
    else:
        warnings += unmounted
    return Findings(list(dict.fromkeys(errors)), list(dict.fromkeys(warnings)))


def check_same_archives(cluster: TomcatCluster) -> Findings:
    """Warn if hosts have different archives of one application, so that a failover would change its version."""
    hosts_by_checksum: dict[str, dict[str, str]] = {}
    for host, params in cluster.params.items():
        if params["tomcat"]:
            for name, archive in params["tomcat"]["archives"].items():
                hosts_by_checksum.setdefault(name, {}).setdefault(archive["sha256"], host)
    return Findings(
        warnings=[
            f"{' and '.join(hosts.values())} have different archives of {name}. A failover changes its version"
            for name, hosts in hosts_by_checksum.items()
            if len(hosts) > 1
        ]
    )


def check_same_sites(cluster: TomcatCluster) -> Findings:
    """Warn if the balancers serve different pages. Any of them can get the VIP."""
    hosts_by_pages: dict[frozenset[tuple[int, str, str]], str] = {}
    for host, config in cluster.configs.items():
        if balancer := config["expected"]["balancer"]:
            pages = frozenset(
                (page["port"], name, page["path"]) for page in balancer["pages"] for name in page["names"]
            )
            hosts_by_pages.setdefault(pages, host)
    hosts = " and ".join(hosts_by_pages.values())
    warning = f"{hosts} serve different pages, so some are missing after a failover. Give both the same mod_jk_sites"
    return Findings(warnings=[warning] if len(hosts_by_pages) > 1 else [])


def check_request_attributes(balancer: ParsedBalancer, tomcat: ParsedInstance) -> list[str]:
    """Return an error for each request attribute that Apache sends and Tomcat does not allow."""
    return [
        f"{balancer.request_attributes[name]}: {tomcat.locate(tomcat.server.connector_line)} does not allow the "
        f"attribute {name}, so users would get 403. Add it to allowedRequestAttributesPattern in tomcat_ajp_options"
        for name in list_refused_attributes(tomcat.server.attribute_pattern, balancer.request_attributes)
    ]


def check_reply_timeout(worker: Worker, tomcat: ParsedInstance) -> list[str]:
    """Return an error if a worker's reply_timeout is shorter than a Tomcat's wait for a peer that hangs."""
    if tomcat.server.replication and 0 < get_number(worker, "reply_timeout") < SHORTEST_REPLY_TIMEOUT_MS:
        return [
            f"{worker.locate('reply_timeout')}: with a reply_timeout below {SHORTEST_REPLY_TIMEOUT_MS} milliseconds, "
            "users lose their sessions while one Tomcat hangs. Raise it, or remove it. If you meant seconds, add 000"
        ]
    return []


def check_stickiness(worker: Worker, balancer: ParsedBalancer, tomcat: ParsedInstance) -> Findings:
    """Report a balancer without sticky sessions whose Tomcat does not replicate sessions synchronously."""
    for other in balancer.workers.workers.values():
        if worker.name in other.members and other.members[1:] and other.directives.get("sticky_session") == "false":
            start = f"{other.locate('sticky_session')}: without sticky_session,"
            if not tomcat.server.replication:
                return Findings(warnings=[f"{start} and without a cluster, users lose their sessions. Set it to true"])
            if not session_rules.waits_for_copies(tomcat):
                return Findings(
                    [
                        f"{start} a click can overtake the copy of the last one, and undo it. Set "
                        "tomcat_send_options to 6"
                    ]
                )
    return Findings()


def _explain_missing_worker(
    host: str, config: BalancerConfig, balancer: ParsedBalancer, backend: Backend, tomcat: ParsedInstance
) -> list[str]:
    """Return the errors for a Tomcat that no worker matches. They name a worker with its jvmRoute, if there is one."""
    route = tomcat.server.route
    engine = tomcat.locate(tomcat.server.engine_line)
    for worker in balancer.workers.workers.values():
        if worker.type == "ajp13" and worker.route == route and worker.name not in config["instances"]:
            errors = _check_connection(worker, tomcat, is_host_of(worker.endpoint[0], backend, host)).errors
            return list(errors) or [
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


def compare_worker(worker: Worker, balancer: ParsedBalancer, tomcat: ParsedInstance) -> list[str]:
    """Return where route, secret and packet size of a worker differ from the server.xml of its Tomcat."""
    server = tomcat.server
    errors = []
    connector = tomcat.locate(server.connector_line)
    # Only a balancer looks at routes.
    is_member = any(worker.name in other.members for other in balancer.workers.workers.values() if other.type == "lb")
    if is_member and worker.route != server.route:
        errors.append(
            f"{worker.locate('route')}: no worker has the route {server.route} of {tomcat.locate(server.engine_line)}. "
            f"Its worker {worker.name} has the route {worker.route}, so sessions would not be sticky. Make them equal"
        )
    if server.secret and balancer.workers.get_secret(worker.name) != server.secret:
        errors.append(
            f"{worker.locate('secret')}: worker {worker.name} has another secret than {connector}, so users would get "
            "403. Write the same secret in both files, or use tomcat_ajp_secret and the computed values"
        )
    if worker.packet_size != round_packet_size(server.packet_size):
        errors.append(
            f"{worker.locate('max_packet_size')}: worker {worker.name} has the packet size {worker.packet_size}, but "
            f"{connector} has {server.packet_size}. Make them equal"
        )
    return errors


def _check_connection(worker: Worker, tomcat: ParsedInstance, is_known_host: bool) -> Findings:
    (host, port) = worker.endpoint
    server = tomcat.server
    connector = tomcat.locate(server.connector_line)
    if port != server.port:
        error = (
            f"{worker.locate('port')}: worker {worker.name} has the port {port}, but {connector} has {server.port}. "
            "Make them equal. For a tunnel, set its host and port in mod_jk_worker_overrides too"
        )
        return Findings(errors=[error])
    is_only_address = not is_wildcard(server.address) and server.address not in (host, *LOOPBACK_NAMES)
    if host in LOOPBACK_NAMES and (is_only_address or not is_known_host):
        error = (
            f"{worker.locate('host')}: worker {worker.name} connects to {host}, but {connector} does not listen there"
        )
        return Findings(errors=[f"{error}. Write {tomcat.instance['address']}"])
    if not is_known_host:
        return Findings(
            warnings=[f"{worker.locate('host')}: not checked: whether {host} is the host of {tomcat.instance['id']}"]
        )
    return Findings()
