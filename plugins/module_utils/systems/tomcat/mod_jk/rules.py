# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rules for the parsed files of one balancer. Each message starts with file and line."""

from __future__ import annotations

from collections.abc import Sequence
from fnmatch import fnmatchcase

from ....pipeline.errors import suggest
from ....pipeline.types import Findings
from ..ports import is_wildcard
from . import failover_rules
from .apache_parser import VirtualHost
from .mounts import find_worker
from .parser import ParsedBalancer, ParsedSite
from .workers_parser import Worker, WorkersFile

#: Timeouts in milliseconds, and the value below which the user has probably meant seconds.
_SHORTEST_MS = {
    "reply_timeout": 1000,
    "ping_timeout": 100,
    "connect_timeout": 100,
    "prepost_timeout": 100,
    "socket_connect_timeout": 100,
}


def check_balancer(parsed: ParsedBalancer, conf_where: str, workers_path: str) -> Findings:
    """Return what would stop Apache, or keep users or the role from a worker. ``conf_where`` names jk.conf."""
    if parsed.errors:
        return Findings(parsed.errors, parsed.warnings)
    errors = []
    warnings = list(parsed.warnings)
    for worker in parsed.workers.workers.values():
        errors += check_worker(worker, parsed.workers)
        warnings += _check_timeouts(worker)
    warnings += [warning for rule in failover_rules.RULES for warning in rule(parsed.workers).warnings]
    if parsed.main.get("jkworkersfile") != workers_path:
        where = next((directive.where for directive in parsed.main.find("jkworkersfile")), conf_where)
        errors.append(f"{where}: Apache would not read the role's workers. Write JkWorkersFile {workers_path}")
    if parsed.status_site is None:
        errors.append(
            f"{conf_where}: no <VirtualHost> mounts a status worker that is not read-only. The role needs one to drain "
            "Tomcats. Define it in workers.properties, and mount it here"
        )
    for position, site in enumerate(parsed.all_sites):
        errors += check_mounts(site, parsed.workers)
        warnings += _check_site(site)
        for earlier in parsed.all_sites[:position]:
            if earlier is parsed.status_site and earlier.host.port == site.host.port:
                errors.append(f"{site.host.where}: port {site.host.port} is that of mod_jk_status. Choose another one")
            else:
                errors += _check_shadowed_site(earlier.host, site.host)
    return Findings(list(dict.fromkeys(errors)), list(dict.fromkeys(warnings)))


def check_worker(worker: Worker, file: WorkersFile) -> list[str]:
    """Return the errors in the host of a worker, or in the members of a balancer.

    Most of these errors would end Apache at a reload. Source: validate() in jk_lb_worker.c.
    """
    if worker.type == "ajp13" and is_wildcard(worker.endpoint[0]):
        return [f"{worker.locate('host')}: host must be the address of one Tomcat, not {worker.endpoint[0]}"]
    if worker.type != "lb":
        return []
    where = f"{worker.locate('balance_workers')}: worker {worker.name}"
    if not worker.members:
        return [f"{where}: a balancer needs balance_workers"]
    errors = []
    route_owners = dict[str, str]()
    for name in worker.members:
        member = file.workers.get(name)
        if member is None:
            errors.append(f"{where}: balance_workers names the unknown worker {suggest(name, file.workers)}")
        elif member.type != "ajp13":
            errors.append(f"{where}: its member {name} has the type {member.type}. Members must be ajp13")
        elif route_owners.setdefault(member.route, name) != name:
            errors.append(
                f"{where}: its members {route_owners[member.route]} and {name} have the same route. Remove one"
            )
    return errors


def _check_timeouts(worker: Worker) -> list[str]:
    return [
        f"{worker.locate(name)}: {name} is in milliseconds, so {value} is very short. For seconds, write {value}000"
        for name, value in worker.directives.items()
        if name in _SHORTEST_MS and value.isdigit() and 0 < int(value) < _SHORTEST_MS[name]
    ]


def check_mounts(site: ParsedSite, file: WorkersFile) -> list[str]:
    """Return an error for each mount whose worker is unknown, or not listed."""
    errors = []
    for pattern, worker, where in site.mounts:
        if worker == "*" and pattern.startswith("!"):
            continue
        if worker not in file.workers:
            errors.append(f"{where}: there is no worker {suggest(worker, file.workers)}")
        elif worker not in file.listed:
            errors.append(f"{where}: the worker {worker} is not in worker.list of workers.properties. Add it there")
    return errors


def _check_shadowed_site(earlier: VirtualHost, host: VirtualHost) -> list[str]:
    """Return errors if an earlier virtual host on the same address and port takes the requests of this one.

    Apache answers from the first virtual host that has the name, or else from the first one on that port.
    """
    if (earlier.address, earlier.port) != (host.address, host.port):
        return []
    both = f"{host.where}: this site and that in {earlier.where}"
    if earlier.is_tls != host.is_tls:
        return [f"{both} share port {host.port}, but only one has TLS. Give one another port"]
    if not host.names:
        return [f"{both} share port {host.port}, and this one would get no requests. Set its server_name"]
    return [
        f"{both} both answer for {name} on port {host.port}. Remove the name from one"
        for name in host.names
        if any(fnmatchcase(name, pattern) for pattern in earlier.names)
    ]


def _check_site(site: ParsedSite) -> list[str]:
    """Return warnings about what is valid, but most likely not meant."""
    host = site.host
    warnings = []
    directory = host.scope.get("documentroot")
    if directory and not directory.startswith(("/var/www", "/usr/share")) and not host.access_rules:
        warnings.append(
            f"{host.where}: Apache denies {directory} by default. Add a <Directory> with 'Require' to extra"
        )
    if host.port == 443 and not host.is_tls:
        warnings.append(f"{host.where}: port 443 speaks plain HTTP. Add tls")
    return warnings + [
        f"{where}: {path} mounts this one page only. For all below it, write {path}*"
        for path, _worker, where in site.mounts
        if path.startswith("/") and path.endswith("/") and not find_worker(site.rules, f"{path}a.jsp")
    ]


def is_mounted(sites: Sequence[ParsedSite], context_path: str, pages: Sequence[str]) -> bool:
    """Return whether any site sends any page of an application to a worker."""
    prefix = f"{context_path}/"
    patterns = [mount.pattern for site in sites for mount in site.mounts]
    candidates = [prefix, *(page for page in (*pages, *patterns) if page.startswith(prefix))]
    return any(find_worker(site.rules, page) for site in sites for page in candidates)
