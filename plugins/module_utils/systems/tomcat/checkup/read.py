# SPDX-FileCopyrightText: 2026 the steadfast.ha authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Reads the Tomcats and the Apache of this node for a check-up. Rules for one file run here: it has secrets."""

from __future__ import annotations

import contextlib
import functools
import ipaddress
import os
import re
import socket
import zipfile
from dataclasses import replace
from typing import Optional, TypedDict

from ....catalogue.facts import Member
from ....checkup.grouping import limit_keys
from ....host.accounts import acting_as
from ....host.files import hash_file
from ....host.includes import describe_unsafe_config
from ....host.inspection import Node, resolve_name
from ....host.listeners import is_listening_at
from ....host.process import read_environment
from ....host.process_table import read_program
from ....host.trust import describe_unsafe_files
from ....pipeline.types import Findings
from .. import ajp
from ..catalina import parser, session_rules
from ..catalina.war import open_archive, to_context_path
from ..discovery.apache import (
    PACKAGED_WORKERS,
    FoundApache,
    find_apache,
    list_host_addresses,
    resolve_worker_host,
)
from ..discovery.tomcats import FoundTomcat, find_tomcats
from ..exposure import list_balancer_exposures, list_tomcat_exposures
from ..mod_jk import failover_rules
from ..mod_jk.pages import list_used_workers
from ..mod_jk.rules import check_mounts, check_worker
from ..ports import is_loopback


class Endpoint(TypedDict):
    """What both ends of AJP have."""

    #: of the machine of the Tomcat
    addresses: list[str]
    port: int
    route: str
    #: a digest, or ''
    secret: str
    packet_size: int
    #: after which an idle connection is closed; 0 for never
    idle_ms: int
    #: a directive of a worker, or an element of server.xml -> ``FILE:LINE``
    locations: dict[str, str]


class TomcatDetails(Endpoint):
    """One Tomcat."""

    ajp_address: str
    #: see ``InstanceState``
    replication: list[str]
    #: the addresses that it tells its peers to send sessions to, and the port
    receiver: list[str]
    receiver_port: int
    #: ``ADDRESS:PORT`` of its static members; None if it finds them in another way
    static_members: Optional[list[str]]
    #: its multicast group, once with each of its networks
    groups: list[str]
    #: context path -> the web.xml that lacks <distributable/>, or ''
    applications: dict[str, str]


class WorkerDetails(Endpoint):
    """One worker that can get users."""

    host: str
    #: those of which it is a member
    balancers: list[str]
    activation: str
    #: whether another worker redirects to it, so that it is disabled on purpose
    is_standby: bool
    #: why it does not answer a ping, or ''
    error: str


class Details(TypedDict):
    """A Tomcat, or an Apache with its workers. A Tomcat whose server.xml cannot be read has neither."""

    tomcat: Optional[TomcatDetails]
    workers: dict[str, WorkerDetails]
    #: for each site: pattern -> worker
    mounts: list[dict[str, str]]
    #: rule -> messages that begin with ``FILE:LINE: ``
    violations: dict[str, list[str]]


def read_members(node: Node) -> list[Member[Details]]:
    """Return the Tomcats and the Apache of this node. Raises OSError."""
    tomcats = find_tomcats(node)
    apache = find_apache(node)
    members = []
    parent = os.path.commonpath([os.path.dirname(tomcat.base) for tomcat in tomcats if not tomcat.unit] or ["/"])
    for tomcat in tomcats:
        if member := node.examine(tomcat.subject, functools.partial(_describe_as_account, node, tomcat)):
            name = tomcat.unit.removesuffix(".service") or os.path.relpath(tomcat.base, parent).replace("/", "-")
            member.instance = name if apache or len(tomcats) > 1 else ""
            members.append(member)
    if apache and (member := node.examine(apache.subject, functools.partial(describe_apache, node, apache))):
        if not node.is_started_by_root(apache.subject):
            member.keys = limit_keys(member.keys, apache.account.name, is_proven=False)
        members.append(member)
    return members


def _describe_as_account(node: Node, tomcat: FoundTomcat) -> Member[Details]:
    with acting_as(tomcat.account):
        member = describe_tomcat(node, tomcat)
    if not tomcat.is_started_by_root:
        member.keys = [*_list_proven_keys(node, tomcat), *limit_keys(member.keys, tomcat.account.name, is_proven=False)]
    return member


def _list_proven_keys(node: Node, tomcat: FoundTomcat) -> list[str]:
    """Return where a balancer arrives at this Tomcat, and at no process of another user."""
    sockets = [entry for entry in node.listeners if entry["protocol"] == "tcp"]
    keys = []
    for entry in sockets:
        if tomcat.pid not in entry["pids"]:
            continue
        rivals = [other for other in sockets if other["port"] == entry["port"] and other["uid"] != entry["uid"]]
        for address in list_host_addresses(node):
            is_taken = any(is_listening_at(rival, address) for rival in rivals)
            if is_listening_at(entry, address) or (entry["address"] in ("127.0.0.1", "::1") and not is_taken):
                keys.append(f"{address}:{entry['port']}")
    return keys


def _list_messages(*findings: Findings) -> list[str]:
    return list(dict.fromkeys(message for own in findings for message in (*own.errors, *own.warnings)))


def describe_tomcat(node: Node, tomcat: FoundTomcat) -> Member[Details]:
    """Return a Tomcat as a member."""
    addresses = list_host_addresses(node)
    open_ports = [own["port"] for own in node.listeners if tomcat.pid in own["pids"]]
    member = Member(
        details=Details(tomcat=None, workers={}, mounts=[], violations={}),
        keys=[f"{address}:{port}" for address in addresses for port in open_ports],
        program="tomcat",
        role="Tomcat",
        pid=tomcat.pid,
        units=[tomcat.unit] if tomcat.unit else [],
        version=_read_version(tomcat.home),
        files=[tomcat.server_file],
    )
    try:
        server = tomcat.server
    except parser.ParseError as error:
        messages = member.config_errors if "well-formed" in str(error) else member.not_checked
        messages.append(f"{tomcat.locate(error.line)}: {str(error).partition('. ')[0]}")
        return member
    member.details["tomcat"] = details = _describe_server(node, tomcat, addresses)
    member.details["violations"] = {
        "asynchronous-replication": _list_messages(session_rules.check_send_options([tomcat])),
        "default-multicast-group": _list_messages(session_rules.check_multicast_group([tomcat])),
        "no-route-binder": list(session_rules.check_valves([tomcat]).warnings),
        "replication-loses-sessions": [
            error
            for rule in (
                session_rules.check_valves,
                session_rules.check_expiry_on_shutdown,
                session_rules.check_state_transfer,
                session_rules.check_request_filter,
            )
            for error in rule([tomcat]).errors
        ],
    }
    listeners = [own for own, _line in server.listeners if own.kind in ("ajp", "cluster")]
    member.keys += [f"{address}:{own.port}" for address in addresses for own in listeners]
    member.keys += [peer for peer in details["static_members"] or () if not is_loopback(peer)]
    member.keys += [f"{group} {path}/" for group in details["groups"] for path in details["applications"]]
    member.ports = [f"tcp/{own.port}" for own in listeners if not is_loopback(own.address)]
    member.ports += [f"udp/{group.split()[0].rpartition(':')[2]}" for group in details["groups"][:1]]
    member.exposures = list_tomcat_exposures(server, " ".join(tomcat.options))
    member.peers = {
        peer.attrib["host"]: tomcat.locate(server.document.lines[peer])
        for peer in server.document.root.iterfind(".//Member[@host]")
        if not is_loopback(peer.attrib["host"])
    }
    member.shared = {
        f"{own.name}.war": node.digest(hash_file(own.archive)) for own in tomcat.applications if own.archive
    }
    member.role = f"Tomcat {server.route}".strip()
    member.is_serving = server.port in open_ports
    return member


def _read_version(home: str) -> str:
    with contextlib.suppress(OSError, KeyError, zipfile.BadZipFile), open_archive(f"{home}/lib/catalina.jar") as jar:
        text = jar.read("org/apache/catalina/util/ServerInfo.properties").decode(errors="replace")
        return "".join(re.findall(r"server\.number=(\S+)", text))
    return ""


def _describe_server(node: Node, tomcat: FoundTomcat, addresses: list[str]) -> TomcatDetails:
    server = tomcat.server
    root = server.document.root
    lines = server.document.lines
    receiver = server.receiver
    connector = next(filter(parser.is_ajp, root.iter("Connector")))
    idle_ms = connector.get("keepAliveTimeout", connector.get("connectionTimeout", ""))
    groups = list(filter(None, (session_rules.find_multicast_group(tomcat, own) for own in root.iter("Cluster"))))
    networks = {
        str(ipaddress.ip_interface(f"{entry['address']}/{entry['prefix']}").network)
        for entries in node.interfaces.values()
        for entry in entries
        if entry["address"] in addresses
    }
    peers = [
        f"{address}:{own.get('port')}" for own in root.iter("Member") for address in resolve_name(own.get("host", ""))
    ]
    # Before 2020, a connector without an address listened on all.
    bound = [own["address"] for own in node.listeners if tomcat.pid in own["pids"] and own["port"] == server.port]
    locations = {"Connector": tomcat.locate(server.connector_line)}
    line = server.engine_line
    for tag in ("Engine", "Cluster", "Membership", "Receiver"):
        line = next((lines[element] for element in root.iter(tag)), line)
        locations[tag] = tomcat.locate(line)
    return TomcatDetails(
        addresses=addresses,
        port=server.port,
        route=server.route,
        secret=node.hide(server.secret),
        packet_size=ajp.round_packet_size(server.packet_size),
        idle_ms=int(idle_ms) if idle_ms.isdecimal() else 0,
        locations=locations,
        ajp_address=next(iter(bound), server.address),
        replication=[
            re.sub(r"(?<=key=)\w+", lambda mark: node.digest(str(mark[0])), own) for own in server.replication
        ],
        receiver=_resolve_receiver(receiver.address) if receiver else [],
        receiver_port=receiver.port if receiver else 0,
        static_members=peers if peers and not groups else None,
        groups=[f"{group} in {network}" for group in groups for network in sorted(networks)],
        applications={
            to_context_path(own.name): "" if own.is_distributable else own.descriptor
            for own in tomcat.applications
            if own.has_sessions
        },
    )


def _resolve_receiver(address: str) -> list[str]:
    """For "auto", Java takes the first address of the host's name."""
    try:
        return resolve_name(address or socket.gethostbyname(socket.gethostname()))
    except OSError:
        return []


def describe_apache(node: Node, apache: FoundApache) -> Member[Details]:
    """Return an Apache as a member."""
    parsed = apache.parsed
    file = apache.parsed.workers
    url, members = apache.read_members()
    workers = _describe_workers(node, apache, {member.name: member.activation for member in members})
    sites = [
        replace(site, mounts=[own for own in site.mounts if own.worker not in PACKAGED_WORKERS])
        for site in parsed.sites
    ]
    violations = {
        "no-probing": _list_messages(failover_rules.check_probing(file)),
        "slow-page-fails-over": _list_messages(failover_rules.check_slow_pages(file)),
        "forced-stickiness": _list_messages(failover_rules.check_forced_stickiness(file)),
        "mount-without-worker": [] if file.errors else [error for site in sites for error in check_mounts(site, file)],
        "not-sticky": [
            f"{own.locate('sticky_session')}: {own.name} has sticky_session=false"
            for own in file.workers.values()
            if own.directives.get("sticky_session") == "false" and own.members[1:]
        ],
    }
    settings = sorted(
        (name, sorted({**own.directives, "host": "", "distance": ""}.items())) for name, own in file.workers.items()
    )
    missing_test = _explain_missing_test(apache) if apache.pid else ""
    version, errors = _test_apache(node, apache) if apache.pid and not missing_test else ("", [])
    errors += [error for name in file.listed if not file.errors for error in check_worker(file.workers[name], file)]
    unread = [*parsed.errors, *(warning for warning in parsed.warnings if "not checked" in warning)]
    if missing_test:
        unread.append(missing_test)
    if apache.pid and not url:
        unread.append("whether a worker was stopped by hand, because no status worker answers")
    return Member(
        details=Details(tomcat=None, workers=workers, mounts=[site.rules for site in sites], violations=violations),
        keys=[f"{address}:{own['port']}" for own in workers.values() for address in own["addresses"] or [own["host"]]],
        program="mod_jk",
        role="balancer",
        is_serving=bool(apache.pid),
        pid=apache.pid,
        units=[apache.unit] if apache.unit else [],
        version=version,
        peers={own["host"]: own["locations"]["host"] for own in workers.values() if not is_loopback(own["host"])},
        ports=sorted({f"tcp/{site.host.port}" for site in sites if site.mounts and not is_loopback(site.host.address)}),
        exposures=list_balancer_exposures(parsed),
        files=sorted(
            filter(
                os.path.isfile,
                {apache.workers_file, *(own.where.rpartition(":")[0] for own in apache.list_directives())},
            )
        ),
        reloaded_at=_read_reload_time(apache),
        shared={
            "workers.properties": node.digest(repr(settings)),
            "JkMount": node.digest(
                repr(sorted({(site.host.port, *rule) for site in sites for rule in site.rules.items()}))
            ),
        },
        certificates=sorted(
            {
                path
                for site in sites
                if site.mounts and (path := site.host.scope.get("sslcertificatefile")).startswith("/")
            }
        ),
        config_errors=errors,
        not_checked=unread,
    )


def _read_reload_time(apache: FoundApache) -> float:
    """Apache writes its PID file at each reload, also at one that systemd does not know of."""
    path = apache.parsed.main.get("pidfile")
    return os.path.getmtime(path) if os.path.isabs(path) and os.path.isfile(path) else 0.0


def _explain_missing_test(apache: FoundApache) -> str:
    """Return why the test of a running Apache must not run, or ''. It runs the code that its files name."""
    if apache.account.uid != 0:
        return f"Apache's own test was not run for the user {apache.account.name}"
    reason = describe_unsafe_files([read_program(apache.pid)])
    reason = reason or describe_unsafe_config(apache.main_file, apache.root, read_environment(apache.pid))
    return reason and f"Apache tests its files as root, and {reason}"


def _test_apache(node: Node, apache: FoundApache) -> tuple[str, list[str]]:
    """Return the version of a running Apache, and where its own test finds an error."""
    program = read_program(apache.pid)
    script = '[ ! -e "${1%/*}/envvars" ] || . "${1%/*}/envvars"; "$0" -v; exec "$0" -t -f "$1" -d "$2"'
    code, output, error_output = node.run(["sh", "-c", script, program, apache.main_file, apache.root])
    # The rest of the message may quote a secret.
    places = re.findall(r"Syntax error on line \d+ of [^\s:]+", error_output)[-1:] or [f"'{program} -t' fails"]
    return "".join(re.findall(r"Apache/(\S+)", output)), places if code else []


def _describe_workers(node: Node, apache: FoundApache, activations: dict[str, str]) -> dict[str, WorkerDetails]:
    file = apache.parsed.workers
    used = {name: file.workers[name] for name in list_used_workers(apache.parsed, {})}
    errors = ajp.find_unreachable_ports({name: worker.endpoint for name, worker in used.items()}, 3)
    directives = ("host", "route", "secret", "max_packet_size", "activation", "connection_pool_timeout")
    return {
        name: WorkerDetails(
            addresses=resolve_worker_host(node, worker.endpoint[0]),
            port=worker.endpoint[1],
            route=worker.route,
            secret=node.hide(file.get_secret(name)),
            packet_size=worker.packet_size,
            idle_ms=1000 * failover_rules.get_number(worker, "connection_pool_timeout"),
            locations={directive: worker.locate(directive) for directive in directives},
            host=worker.endpoint[0],
            balancers=[own.name for own in file.workers.values() if own.type == "lb" and name in own.members],
            activation=activations.get(name, "active") if worker.activation == "active" else worker.activation,
            is_standby=any(own.directives.get("redirect") == worker.route for own in used.values()),
            error=errors.get(name, ""),
        )
        for name, worker in used.items()
    }
