# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Finds the ports without a login in the parsed files of Tomcat and Apache."""

from __future__ import annotations

import re
from fnmatch import fnmatchcase

from ....catalogue.exposure import Exposure
from ..config.catalina import encryption
from ..config.catalina.parser import Server
from ..config.mod_jk.apache_parser import Directive
from ..config.mod_jk.parser import ParsedBalancer, ParsedSite
from ..config.ports import is_loopback, is_wildcard
from ..rules.exposure import CONTROL, REPLICATION, STATUS

_FOR_ALL = re.compile(r"require all granted|allow from all|.*/0\b")


def list_tomcat_exposures(server: Server, java_options: str) -> list[Exposure]:
    """Return the exposures of one Tomcat. AJP without a secret has a rule of its own, and HTTP is the user's site."""
    root = server.document.root
    is_encrypted = encryption.is_encrypted(server.replication)
    exposures = []
    for listener, _line in server.listeners:
        addresses = ["*" if listener.address and is_wildcard(listener.address) else listener.address]
        if listener.kind == "cluster" and not is_encrypted:
            exposures += REPLICATION.expose(f"tcp/{listener.port}", addresses)
        if listener.kind == "shutdown" and root.get("shutdown", "SHUTDOWN") == "SHUTDOWN":
            exposures += CONTROL.expose(f"tcp/{listener.port}", addresses)
    if not is_encrypted:
        exposures += _list_multicast_exposures(server)
    jmx = dict(re.findall(r"-Dcom\.sun\.management\.jmxremote\.([\w.]+)=(\S+)", java_options))
    has_login = jmx.get("authenticate") != "false" or jmx.get("ssl.need.client.auth") == "true"
    if jmx.get("port", "").isdecimal() and not has_login:
        exposures += CONTROL.expose(f"tcp/{jmx['port']}", [jmx.get("host", "*")])
    return exposures


def _list_multicast_exposures(server: Server) -> list[Exposure]:
    """Whoever announces itself to the group gets the sessions. A domain is no secret: it is sent to the group."""
    exposures = []
    for cluster in server.document.root.iter("Cluster"):
        options = next((membership.attrib for membership in cluster.iter("Membership")), {})
        is_multicast = options.get("className", ".McastService").endswith(".McastService")
        is_started = is_multicast and cluster.get("channelStartOptions") != "3"
        port = options.get("port", "45564")
        if is_started and port.isdecimal() and not is_loopback(options.get("bind", "")):
            exposures += REPLICATION.expose(f"udp/{port}", [options.get("address", "228.0.0.4")])
    return exposures


def list_balancer_exposures(balancer: ParsedBalancer) -> list[Exposure]:
    """Return the exposure of each site in which a status worker answers all clients."""
    workers = balancer.workers.workers
    names = [name for name, worker in workers.items() if worker.type == "status" and not worker.directives.get("user")]
    exposures = []
    for site in balancer.all_sites:
        paths = [mount.pattern for mount in site.mounts if mount.worker in names and not mount.pattern.startswith("!")]
        directives = [*balancer.main.directives, *site.host.scope.directives]
        if not all(_is_restricted(path, directives) for path in paths):
            exposures += STATUS.expose(f"tcp/{site.host.port}", _list_site_addresses(balancer, site))
    return exposures


def _is_restricted(path: str, directives: list[Directive]) -> bool:
    """Return whether the last <Location> with rules for a path admits only some clients."""
    sections: dict[str, list[str]] = {}
    for directive in directives:
        section = directive.location
        if section and directive.name in ("require", "allow", "deny") and _covers_path(section, path):
            sections.setdefault(section.where, []).append(" ".join([directive.name, *directive.arguments]).lower())
    return bool(sections) and not any(map(_FOR_ALL.match, list(sections.values())[-1]))


def _covers_path(section: Directive, path: str) -> bool:
    pattern = "".join(section.arguments[-1:])
    if section.name == "location" and "~" not in section.arguments:
        return fnmatchcase(path, f"{pattern}*")
    try:
        return bool(re.search(pattern, path))
    except re.error:
        return False


def _list_site_addresses(balancer: ParsedBalancer, site: ParsedSite) -> list[str]:
    if not is_wildcard(site.host.address):
        return [site.host.address]
    endpoints = [directive.arguments[0].rpartition(":") for directive in balancer.main.find("listen")]
    return [address or "*" for address, _colon, port in endpoints if port == str(site.host.port)] or ["*"]
